/** Shows which tests a script passes, one failing case, and the protocol's figures. */
import { type ReactNode, useState } from 'react'
import type { Figures, Grade } from '../../../experiments/grading/grade.ts'
import { describeFailingCase } from '../../../formats/describe-grade.ts'
import { useMessages } from '../../../ui/messages.ts'
import { InlineCode } from '../../../views/code/inline-code.tsx'
import { bringIntoView } from '../../lessons/in-sight.tsx'
import { LabGoal, LabHelp } from './lab-help.tsx'
import type { CounterexampleState } from './use-script-tests.ts'

const MARKS = { passed: '✓', failed: '✗', skipped: '–', pending: '…' }

interface Props {
  readonly grade: Grade
  readonly isOutOfDate: boolean
  readonly example: CounterexampleState
  /** Follows the failing case. */
  readonly children: ReactNode
}

export function GradeResults({ grade: { tests, figures }, isOutOfDate, example, children }: Props) {
  const t = useMessages()
  const { grading, show } = t.ownText
  const [selected, select] = useState<string | null>(null)
  const failed = tests.filter(({ failure }) => failure)
  const open = failed.find(({ name }) => name === selected) ?? failed[0]
  const openFailure = open?.failure
  // A task has a hint of its own.
  const labTest = tests[0]?.name !== 'symptom' && open?.name !== 'symptom' && open?.name
  return (
    <>
      {openFailure && (
        <div key={open.name} className="own-text-shown script-case" ref={bringIntoView}>
          {labTest && <LabGoal test={labTest} />}
          <p className="script-failure">
            <InlineCode>{describeFailingCase(openFailure, t)}</InlineCode>
          </p>
          {/* The failing run has the old script, which would replace the new one. */}
          {example.name !== open.name && !isOutOfDate && (
            <button type="button" onClick={() => void example.showCase(open.name, openFailure)}>
              {show}
            </button>
          )}
          {/* The test's hint would lead away from an error in the code. */}
          {labTest && openFailure.finding.code !== 'error' && <LabHelp test={labTest} />}
        </div>
      )}
      {children}
      <ul className="script-tests" data-out-of-date={isOutOfDate || undefined}>
        {tests.map(({ name, status, failure }) => (
          <li key={name} data-status={status}>
            <span role="img" aria-label={grading.status[status]}>
              {MARKS[status]}
            </span>
            {failure && failed.length > 1 ? (
              <button
                type="button"
                className="bare"
                aria-current={name === open?.name}
                onClick={() => select(name)}
              >
                {grading.tests[name]}
              </button>
            ) : (
              grading.tests[name]
            )}
          </li>
        ))}
      </ul>
      {figures && !isOutOfDate && <FigureTable figures={figures} />}
    </>
  )
}

function FigureTable({ figures }: { readonly figures: Figures }) {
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
