import type { ReplayedCall } from '../../../code/follow.ts'
import type { LineStep } from '../../../code/recording.ts'
import { nodeName } from '../../../locales/node-name.ts'
import type { Call } from '../../../trace/questions/calls.ts'
import { useMessages } from '../../../ui/words.ts'
import { InlineCode } from '../with-code.tsx'
import { describeCall } from './call-words.ts'
import { formatScriptValue } from './value-words.ts'
import { stepEffects } from './walk.ts'

interface StepSummaryProps {
  readonly text: string
  readonly followed: ReplayedCall
  readonly at: number
  /** The next call, if known. */
  readonly next: Call | null
}

/** Describes the effects of the current line, in a live region. */
export function StepSummary({ text, followed, at, next }: StepSummaryProps) {
  const words = useMessages()
  const { codeView } = words
  const { steps, complaint, isWhole } = followed
  const step = steps[at] as LineStep
  const caller = steps[step.caller]
  const { named, kept, rng, sent, calls, ends } = stepEffects(followed, at)
  const assigned = [...named, ...kept]
  const effects = [
    ...(step.answer === undefined ? [] : [codeView.answered(formatScriptValue(step.answer, '', words))]),
    ...rng.map(({ result, sides }) => codeView.threw(result, sides)),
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
              {path} = <b>{formatScriptValue(value, path, words)}</b>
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
          <InlineCode>{words.code.complaint(complaint)}</InlineCode>
        </p>
      )}
      {isLast && !isWhole && <p className="note">{codeView.cut(steps.length)}</p>}
      <p className="note">
        {caller ? codeView.calledFrom(caller.line, caller.routine) : codeView.calledOutside}
      </p>
      {isLast && next && <p className="note">{codeView.next(describeCall(next, words))}</p>}
    </div>
  )
}
