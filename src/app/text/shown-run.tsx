import { clockAt, roundOf } from '../../core/clock.ts'
import type { Run } from '../../run/run.ts'
import { useWords } from '../../ui/words.ts'
import { eventInWords } from '../../views/compare/parting-words.ts'
import { paceOf } from '../../views/moment.ts'
import type { ExampleLaw } from './use-example.ts'

interface CounterexampleNoteProps {
  readonly run: Run
  readonly broken: ExampleLaw
}

/** Explains the counterexample that is on the page. */
export function ShownRun({ run, broken: { tick, parting } }: CounterexampleNoteProps) {
  const words = useWords()
  const { ownText, transport } = words
  const when = (at: number): string =>
    transport.positionOf(roundOf(at, paceOf(run)), clockAt(at, paceOf(run)))
  const [here, there] = [parting?.first, parting?.second].map((event) => event && eventInWords(event, words))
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
