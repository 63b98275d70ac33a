import { clockAt, roundOf } from '../../core/clock.ts'
import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { describePlainEvent } from '../../views/compare/parting-words.ts'
import { runTimeBase } from '../../views/moment.ts'
import type { ViolatedInvariant } from './use-example.ts'

interface CounterexampleNoteProps {
  readonly run: Run
  readonly broken: ViolatedInvariant
}

/** Explains the counterexample that is on the page. */
export function CounterexampleNote({ run, broken: { tick, parting } }: CounterexampleNoteProps) {
  const words = useMessages()
  const { ownText, transport } = words
  const when = (at: number): string =>
    transport.positionOf(roundOf(at, runTimeBase(run)), clockAt(at, runTimeBase(run)))
  const [here, there] = [parting?.first, parting?.second].map(
    (event) => event && describePlainEvent(event, words),
  )
  if (!parting) return null
  return (
    <div className="own-text-shown" role="status">
      <p>{ownText.parts(when(parting.tick), here ?? null, there ?? null)}</p>
      {parting.tick < tick && (
        <button type="button" onClick={() => void run.player.seek(tick + 1)}>
          {ownText.falls(when(tick))}
        </button>
      )}
    </div>
  )
}
