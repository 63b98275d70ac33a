import type { FollowedInvocation } from '../../../code/follow.ts'
import type { LineStep } from '../../../code/recording.ts'
import { nodeName } from '../../../locales/node-name.ts'
import type { Call } from '../../../trace/questions/calls.ts'
import { useWords } from '../../../ui/words.ts'
import { WithCode } from '../with-code.tsx'
import { callInWords } from './call-words.ts'
import { valueInWords } from './value-words.ts'
import { outcomeOf } from './walk.ts'

interface StepSummaryProps {
  readonly text: string
  readonly followed: FollowedInvocation
  readonly at: number
  /** The next call, if known. */
  readonly next: Call | null
}

/** Describes the effects of the current line, in a live region. */
export function ThisLine({ text, followed, at, next }: StepSummaryProps) {
  const words = useWords()
  const { codeView } = words
  const { steps, complaint, isWhole } = followed
  const step = steps[at] as LineStep
  const caller = steps[step.caller]
  const { named, kept, dice, sent, calls, ends } = outcomeOf(followed, at)
  const assigned = [...named, ...kept]
  const effects = [
    ...(step.answer === undefined ? [] : [codeView.answered(valueInWords(step.answer, '', words))]),
    ...dice.map(({ result, sides }) => codeView.threw(result, sides)),
    ...(sent.length > 0 ? [codeView.sends(words.format.list(sent.map(({ to }) => nodeName(to))))] : []),
    ...(calls === null ? [] : [codeView.thenCalls(calls)]),
    ...(ends && step.routine !== '' ? [codeView.ends(step.routine)] : []),
  ]
  const isLast = at === steps.length - 1
  return (
    <div className="code-now" aria-live="polite">
      <h2>{codeView.lineOf(step.line, step.routine)}</h2>
      <code className="unseen">{text.slice(step.start, step.end)}</code>
      <ul>
        {assigned.map(({ path, value }) => (
          <li key={path}>
            <code>
              {path} = <b>{valueInWords(value, path, words)}</b>
            </code>
          </li>
        ))}
        {effects.map((one) => (
          <li key={one}>{one}</li>
        ))}
        {assigned.length + effects.length === 0 && <li className="note">{codeView.nothing}</li>}
      </ul>
      {isLast && complaint && (
        <p className="refused">
          <WithCode>{words.code.complaint(complaint)}</WithCode>
        </p>
      )}
      {isLast && !isWhole && <p className="note">{codeView.cut(steps.length)}</p>}
      <p className="note">
        {caller ? codeView.calledFrom(caller.line, caller.routine) : codeView.calledOutside}
      </p>
      {isLast && next && <p className="note">{codeView.next(callInWords(next, words))}</p>}
    </div>
  )
}
