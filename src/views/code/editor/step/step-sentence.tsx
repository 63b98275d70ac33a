/** Says which call the debugger shows, and what it did to the focus member's entry. */
import { useMessages } from '../../../../ui/messages.ts'
import { describeDecision } from './describe-decision.ts'
import { describeCall } from './format-value.ts'
import type { Debugger, ShownStep } from './use-shown-step.ts'

export function StepSentence({ debug, text }: { readonly debug: Debugger | null; readonly text: string }) {
  const { codeView } = useMessages()
  const missed = debug?.stepper.missed
  return (
    <p className="step-sentence" aria-live="polite">
      {debug?.idleReason && codeView[debug.idleReason]}
      {debug?.step?.isAtCursor && <CallSentence step={debug.step} text={text} />}
      {missed && <strong className="step-missed">{codeView.lineNotReached(missed)}</strong>}
    </p>
  )
}

/** A screen reader also gets the marks, which the editor only draws. */
function CallSentence({ step, text }: { readonly step: ShownStep; readonly text: string }) {
  const messages = useMessages()
  const { shownStep: t, truncated } = messages.codeView
  const { call, followed, at, decision, marks } = step
  const { steps, isWhole } = followed
  const lines = text.split('\n')
  return (
    <>
      {t.call(describeCall(call, messages))}
      {decision && <strong>{describeDecision(steps, decision, messages)}</strong>}
      {!isWhole && at === steps.length - 1 && truncated(steps.length)}
      <span className="unseen">
        {marks.map(({ line, notes }) => t.mark(line, [lines[line - 1]?.trim() ?? '', ...notes])).join('')}
      </span>
    </>
  )
}
