/** Shows a script's test results: compile errors, violated invariants and their counterexamples. */

import type { ScriptCheckResult } from '../../../experiments/page/script-check.ts'
import { lookUpLabel } from '../../../locales/label.ts'
import type { Run } from '../../../session/session.ts'
import { clockAt, roundOf } from '../../../sim/core/clock.ts'
import type { Diagnostic } from '../../../sim/core/diagnostic.ts'
import { useMessages } from '../../../ui/messages.ts'
import { runTimeBase } from '../../../views/actual-state.ts'
import { InlineCode } from '../../../views/code/inline-code.tsx'
import { describePlainEvent } from '../../../views/compare/divergence.ts'
import type { CounterexampleState, ViolatedInvariant } from './use-script-tests.ts'

interface Props {
  readonly run: Run
  readonly verdict: ScriptCheckResult
  readonly example: CounterexampleState
}

/** Lists the violated invariants, each with a button that opens a counterexample. */
export function ScriptResults({ run, verdict: { runs, broken, isOver }, example }: Props) {
  const { ownText } = useMessages()
  return (
    <>
      <p className="note" aria-live="polite">
        {isOver ? ownText.over(broken.length, runs) : ownText.trying(runs)}
      </p>
      <ul>
        {broken.map((one) => (
          <li key={one.invariant}>
            <p>
              {lookUpLabel(ownText.invariants, one.invariant)}{' '}
              <span className="note">{ownText.brokenIn(one.runs, runs)}</span>
            </p>
            {example.invariant === one.invariant ? (
              <CounterexampleNote run={run} broken={one} />
            ) : (
              <button type="button" disabled={!isOver} onClick={() => void example.show(one)}>
                {ownText.show}
              </button>
            )}
          </li>
        ))}
      </ul>
    </>
  )
}

/** Explains why a script cannot be tested. */
export function CannotRun({ diagnostic }: { readonly diagnostic: Diagnostic }) {
  const { code, ownText } = useMessages()
  return (
    <p role="alert">
      {ownText.cannotRun} <InlineCode>{code.diagnostic(diagnostic)}</InlineCode>
    </p>
  )
}

interface CounterexampleNoteProps {
  readonly run: Run
  readonly broken: ViolatedInvariant
}

/** Explains the counterexample that is on the page. */
function CounterexampleNote({ run, broken: { tick, divergence } }: CounterexampleNoteProps) {
  const t = useMessages()
  const { ownText, transport } = t
  const when = (at: number): string =>
    transport.positionOf(roundOf(at, runTimeBase(run)), clockAt(at, runTimeBase(run)))
  const [here, there] = [divergence?.first, divergence?.second].map(
    (event) => event && describePlainEvent(event, t),
  )
  if (!divergence) return null
  return (
    <div className="own-text-shown" role="status">
      <p>{ownText.parts(when(divergence.tick), here ?? null, there ?? null)}</p>
      {divergence.tick < tick && (
        <button type="button" onClick={() => void run.player.seek(tick + 1)}>
          {ownText.falls(when(tick))}
        </button>
      )}
    </div>
  )
}

/** Returns from a counterexample to the user's own run. */
export function BackToOwnRun({ leave }: { leave(): Promise<void> }) {
  const { ownText } = useMessages()
  return (
    <button type="button" className="prime" onClick={() => void leave()}>
      {ownText.back}
    </button>
  )
}
