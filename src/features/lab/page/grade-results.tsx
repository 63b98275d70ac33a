/** Shows which tests a script passes, the open one, and the protocol's figures. */

import { usePage } from '../../../app/page.ts'
import type { RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import type { Figures, Grade } from '../grading/grade.ts'
import { BackButton } from './back-button.tsx'
import { FailureStory } from './failure-story.tsx'
import { LabHint, LabLessons } from './lab-help.tsx'
import { changeResults } from './lab-state.ts'
import type { ScriptTests } from './use-script-tests.ts'

const MARKS = { passed: '✓', failed: '✗', skipped: '–', pending: '…' }

interface Props extends RunProps {
  readonly grade: Grade
  readonly tests: ScriptTests
}

export function GradeResults({ run, grade, tests }: Props) {
  const page = usePage()
  const { ownText, lab } = useMessages()
  const { grading } = ownText
  const open =
    grade.tests.find(({ name }) => name === tests.selected) ?? grade.tests.find(({ failure }) => failure)
  // A task has a hint of its own, and a test's hint would lead away from an error in the code.
  const hasHelp = grade.tests[0]?.name !== 'symptom' && open?.failure && open.failure.finding.code !== 'error'
  const helped = hasHelp && open.name !== 'symptom' ? open.name : null
  const goal = open && <p>{open.name === 'symptom' ? lab.symptomGoal : lab.tests[open.name].goal}</p>
  // On a laptop there is no room for the goal above a story.
  const hasStory = Boolean(open?.failure?.story)
  return (
    <>
      <ul className="script-tests" data-out-of-date={tests.isOutOfDate || undefined}>
        {grade.tests.map(({ name, status }) => (
          <li key={name} data-status={status}>
            <button
              type="button"
              className="script-test"
              title={grading.tests[name]}
              aria-current={name === open?.name}
              onClick={() => changeResults(page, tests.bench, { selected: name })}
            >
              <span role="img" aria-label={grading.status[status]}>
                {MARKS[status]}
              </span>{' '}
              {lab.names[name]}
            </button>
          </li>
        ))}
      </ul>
      {open && (
        <div key={open.name} className="own-text-shown script-case" data-status={open.status}>
          {!hasStory && goal}
          {open.failure && (
            <FailureStory run={run} tests={tests} name={open.name} failure={open.failure}>
              {helped && <LabHint test={helped} />}
            </FailureStory>
          )}
          {hasStory && goal}
          {helped && <LabLessons test={helped} />}
        </div>
      )}
      {!open?.failure && <BackButton tests={tests} />}
    </>
  )
}

export function FigureTable({ figures }: { readonly figures: Figures }) {
  const { format, ownText } = useMessages()
  const row = (name: keyof Figures, write: (value: number) => string) => (
    <tr>
      <th scope="row">{ownText.grading.figures[name]}</th>
      <td>{figures[name] === null ? MARKS.skipped : write(figures[name])}</td>
    </tr>
  )
  return (
    <table className="script-figures">
      <caption className="note">{ownText.grading.measured}</caption>
      <tbody>
        {row('detectionMs', format.seconds)}
        {row('messagesPerNodePerSecond', format.tenths)}
        {row('falsePositives', format.number)}
        {row('falsePositivesWithLoss', format.number)}
        {row('falsePositivesWithWrongClock', format.number)}
      </tbody>
    </table>
  )
}
