import type { ScriptCheckResult } from '../../lab/page/trying-text.ts'
import { lookUpLabel } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { CounterexampleNote } from './shown-run.tsx'
import type { CounterexampleState } from './use-example.ts'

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
          <li key={one.law}>
            <p>
              {lookUpLabel(ownText.laws, one.law)}{' '}
              <span className="note">{ownText.brokenIn(one.runs, runs)}</span>
            </p>
            {example.law === one.law ? (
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
