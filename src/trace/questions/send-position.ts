import { HAND_COPY } from '../../core/event.ts'
import { hearSteps } from '../position.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import type { Flight } from './flight.ts'

/** The position right after the step in which a message was sent; null if its round is no longer in memory. */
export function sendPosition(trace: Trace, { from, seq, sentTick }: Flight): number | null {
  const round = Math.floor(sentTick / trace.ticksPerRound)
  if (trace.missing({ from: round, to: round + 1 }) !== null) return null
  let steps = 0
  let sentIn = 0
  readEvents(trace.wordsOf(round), {
    ...hearSteps((_kind, tick) => {
      if (tick === sentTick) steps++
    }),
    send(_tick, sender, number) {
      if (sender === from && number === seq % HAND_COPY) sentIn = steps
    },
  })
  return sentIn === 0 ? null : sentTick + sentIn / steps
}
