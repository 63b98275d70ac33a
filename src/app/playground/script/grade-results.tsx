/** Shows which tests a script passes, one failing case, and the protocol's figures. */
import type { Figures, Grade } from '../../../experiments/grading/grade.ts'
import { describeFailingCase } from '../../../formats/describe-grade.ts'
import { useMessages } from '../../../ui/messages.ts'
import { InlineCode } from '../../../views/code/inline-code.tsx'
import { bringIntoView } from '../../lessons/in-sight.tsx'
import type { CounterexampleState } from './use-script-tests.ts'

const MARKS = { passed: '✓', failed: '✗', skipped: '–' }

interface Props {
  readonly grade: Grade
  readonly example: CounterexampleState
}

export function GradeResults({ grade: { tests, figures }, example }: Props) {
  const t = useMessages()
  const { grading, show } = t.ownText
  const firstFailure = tests.find(({ failure }) => failure)?.failure
  return (
    <>
      <ul className="script-tests">
        {tests.map(({ name, status, failure }) => (
          <li key={name} data-status={status}>
            <span role="img" aria-label={grading.status[status]}>
              {MARKS[status]}
            </span>
            {grading.tests[name]}
            {failure && failure === firstFailure && (
              <div className="own-text-shown" ref={bringIntoView}>
                <p>
                  <InlineCode>{describeFailingCase(failure, t)}</InlineCode>
                </p>
                {example.name === null && (
                  <button type="button" onClick={() => void example.showCase(name, failure)}>
                    {show}
                  </button>
                )}
              </div>
            )}
          </li>
        ))}
      </ul>
      {figures && <FigureTable figures={figures} />}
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
