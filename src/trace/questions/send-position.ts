import { MANUAL_COPY } from '../../core/event.ts'
import { stepListener } from '../position.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import type { InFlightMessage } from './flight.ts'

/** The position right after the step in which a message was sent; null if its round is no longer in memory. */
export function sendPosition(trace: Trace, { from, seq, sentTick }: InFlightMessage): number | null {
  const round = Math.floor(sentTick / trace.ticksPerRound)
  if (trace.missing({ from: round, to: round + 1 }) !== null) return null
  let steps = 0
  let sentIn = 0
  readEvents(trace.wordsOf(round), {
    ...stepListener((_kind, tick) => {
      if (tick === sentTick) steps++
    }),
    send(_tick, sender, number) {
      if (sender === from && number === seq % MANUAL_COPY) sentIn = steps
    },
  })
  return sentIn === 0 ? null : sentTick + sentIn / steps
}
