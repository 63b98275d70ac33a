import { perTrace } from '../../trace/derived.ts'
import { readEvents } from '../../trace/reader.ts'
import { createRoundIndex } from '../../trace/round-index.ts'
import type { Trace } from '../../trace/trace.ts'

/** Long enough to read a caption for each of pick, send, merge and reply. The speed setting shortens it. */
const SLOW_ROUND_MS = 4000
/** A tick in which a message is sent or delivered lasts this many times as long as another. */
const BUSY_WEIGHT = 3

const busyTicks = perTrace((trace) =>
  createRoundIndex(trace, (words) => {
    const ticks = new Set<number>()
    readEvents(words, { send: (tick) => ticks.add(tick), deliver: (tick) => ticks.add(tick) })
    return ticks
  }),
)

/**
 * Returns how long to show the tick at a position when a round is stepped by hand, in ms. Ticks in which
 * nodes send or merge last longer.
 */
export function slowTickMs(trace: Trace, position: number, roundsPerSecond: number): number {
  const busy = busyTicks(trace).of(Math.floor(position / trace.ticksPerRound))
  const total = trace.ticksPerRound + (BUSY_WEIGHT - 1) * busy.size
  const weight = busy.has(Math.floor(position)) ? BUSY_WEIGHT : 1
  return (SLOW_ROUND_MS / roundsPerSecond) * (weight / total)
}
