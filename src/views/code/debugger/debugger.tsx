/** The script debugger: steps through the nodes' handler calls line by line and describes each step. */

import { useEffect, useRef, useState } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { presenterFor } from '../../../model/presenters/registry.ts'
import { useRun } from '../../../model/use-run.ts'
import type { RunHandle } from '../../../session/session.ts'
import type { LineStep } from '../../../sim/script/line-recorder.ts'
import { protocolListingOf } from '../../../sim/script/listings/registry.ts'
import type { ReplayedCall } from '../../../sim/script/replay-call.ts'
import type { Call } from '../../../sim/trace/queries/handler-calls.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useShell } from '../../shell.ts'
import { InlineCode } from '../inline-code.tsx'
import { TasksButton } from '../tasks-button.tsx'
import { LineGlossary } from '../token-help.tsx'
import { debugCrash, useScriptCrash } from '../use-script-crash.ts'
import { describeCall, formatScriptValue } from './format-value.ts'
import { Listing } from './listing.tsx'
import { OriginalNote } from './original-note.tsx'
import { scrollIntoView } from './scroll-into-view.ts'
import { stepEffects } from './step-effects.ts'
import { CallBar, StepBar } from './toolbars.tsx'
import { useCall, useCallReplay } from './use-call.ts'
import { useStepper } from './use-stepper.ts'
import { Variables } from './variables.tsx'

interface Props {
  readonly run: RunHandle
  readonly text: string
  /** Whether there are edits that have not been run. */
  readonly hasDraft: boolean
  /** Opens the editor at a line. */
  edit(line: number): void
}

/** Steps through the nodes' handler calls line by line. */
export function ScriptDebugger({ run, text, hasDraft, edit }: Props) {
  const shell = useShell()
  const { code, codeView } = useMessages()
  const crash = useScriptCrash(run)
  const calls = useCall(run)
  const replay = useCallReplay(run, text, calls.call)
  const { shown } = replay
  const stepper = useStepper(run, replay, calls)
  const scenario = useRun(run, (state) => state.scenario)
  // The notes may not be true of an edited script.
  const hasOriginal = presenterFor(run.protocol).hasGoOriginal === true && !scenario.code
  const [showsOriginal, showOriginal] = useState(false)
  const followed = calls.call === null ? null : (shown?.followed ?? null)
  const steps = followed?.steps ?? []
  const step = steps[stepper.at]
  const line = step?.line ?? 1
  const withOriginal = hasOriginal && showsOriginal
  const lines = useRef<HTMLDivElement>(null)
  const aside = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!step) return
    scrollIntoView(lines.current, '[aria-current]')
    scrollIntoView(aside.current, '.current-member')
  }, [step])
  const toggleOriginal = (): void => {
    showOriginal(!showsOriginal)
    // The notes are read from the top. Closing them returns to the current line.
    const target = showsOriginal ? '[aria-current]' : '[data-line]'
    requestAnimationFrame(() => scrollIntoView(lines.current, target))
  }
  /** Replaying a distant call takes a moment. */
  const isLoading = calls.call !== null && shown?.call.position !== calls.call.position
  const isCrashElsewhere =
    crash !== null && !(calls.call?.kind === 'down' && calls.call.node === crash.node && steps.length > 0)
  const subject = calls.call ? shown?.call : calls.step?.happenings.at(-1)
  const stepNodes = subject && [subject.from, subject.node].filter((node) => node >= 0).join(' ')
  return (
    <section className="code" aria-busy={isLoading} data-step-nodes={stepNodes}>
      <CallBar run={run} calls={calls} shown={shown?.call ?? null} toLines={() => lines.current?.focus()}>
        <button type="button" className="quiet" onClick={() => edit(line)}>
          {hasDraft ? codeView.continueEditing : codeView.edit}
        </button>
        {hasOriginal && (
          <button type="button" className="quiet" aria-pressed={showsOriginal} onClick={toggleOriginal}>
            {codeView.original.show}
          </button>
        )}
        <TasksButton />
      </CallBar>
      {(hasDraft || stepper.missed !== null || isCrashElsewhere) && (
        <div className="code-status" role="status">
          {isCrashElsewhere && (
            <p>
              {codeView.crashedBecause(crash.node, code.diagnostic(crash.diagnostic))}
              <button type="button" onClick={() => debugCrash(shell, run, crash)}>
                {codeView.showCrash}
              </button>
            </p>
          )}
          {stepper.missed !== null && <p>{codeView.lineNotReached(stepper.missed)}</p>}
          {hasDraft && <p>{codeView.draftNotRunning}</p>}
        </div>
      )}
      <Listing
        text={text}
        steps={steps}
        stepper={stepper}
        params={scenario.params}
        rule={protocolListingOf(scenario.protocol)?.rule}
        noteFor={(name) => withOriginal && <OriginalNote run={run} name={name} />}
        ref={lines}
      />
      {!withOriginal && shown && followed && steps.length > 0 && (
        <>
          <div className="code-aside" ref={aside}>
            <StepSummary text={text} followed={followed} at={stepper.at} next={calls.next} />
            <LineGlossary line={text.split('\n')[line - 1] ?? ''} params={scenario.params} />
            <Variables followed={followed} at={stepper.at} node={shown.call.node} />
          </div>
          <StepBar stepper={stepper} steps={steps.length} />
        </>
      )}
      {shown && calls.call && steps.length === 0 && (
        <p className="note code-no-steps">{codeView.noLinesRan}</p>
      )}
    </section>
  )
}

interface StepSummaryProps {
  readonly text: string
  readonly followed: ReplayedCall
  readonly at: number
  /** The next call, if known. */
  readonly next: Call | null
}

/** Describes the effects of the current line, in a live region. */
function StepSummary({ text, followed, at, next }: StepSummaryProps) {
  const messages = useMessages()
  const { codeView } = messages
  const { steps, diagnostic, isWhole } = followed
  const step = steps[at] as LineStep
  const caller = steps[step.caller]
  const { localChanges, stateChanges, rng, sent, calls, ends } = stepEffects(followed, at)
  const assigned = [...localChanges, ...stateChanges]
  const isLast = at === steps.length - 1
  const crashes = isLast && diagnostic
  const effects = [
    ...(step.answer === undefined ? [] : [codeView.returned(formatScriptValue(step.answer, '', messages))]),
    ...rng.map(({ result, sides }) => codeView.randomDraw(result, sides)),
    ...(sent.length > 0 ? [codeView.sends(messages.format.list(sent.map(({ to }) => nodeName(to))))] : []),
    ...(calls === null ? [] : [codeView.thenCalls(calls)]),
    ...(ends && !crashes && step.routine !== '' ? [codeView.ends(step.routine)] : []),
  ]
  return (
    <div className="code-step-summary" aria-live="polite">
      <h2>{codeView.lineOf(step.line, step.routine)}</h2>
      <code translate="no" className="unseen">
        {text.slice(step.start, step.end)}
      </code>
      <ul>
        {assigned.map(({ path, value }) => (
          <li key={path}>
            <code translate="no">
              {path} = <b>{formatScriptValue(value, path, messages)}</b>
            </code>
          </li>
        ))}
        {effects.map((one) => (
          <li key={one}>{one}</li>
        ))}
        {assigned.length + effects.length === 0 && !crashes && <li className="note">{codeView.nothing}</li>}
      </ul>
      {crashes && (
        <p className="refused">
          <span>
            <InlineCode>{messages.code.diagnostic(diagnostic)}</InlineCode>
          </span>
        </p>
      )}
      {isLast && !isWhole && <p className="note">{codeView.truncated(steps.length)}</p>}
      <p className="note">
        {caller ? codeView.calledFrom(caller.line, caller.routine) : codeView.calledOutside}
      </p>
      {isLast && next && <p className="note">{codeView.next(describeCall(next, messages))}</p>}
    </div>
  )
}
