/** Tracks the furthest position that has been shown, so that events computed ahead of it stay hidden. */
import { perTrace } from '../derived.ts'
import type { Trace } from '../trace.ts'

/** Records that a position is shown and returns the furthest one so far. */
export function markShown(trace: Trace, position: number): number {
  return horizons(trace).reach(position)
}

const horizons = perTrace((trace) => {
  let furthest = 0
  return {
    reach(position: number): number {
      // Right after a cut, the drawn position can still lie beyond the end.
      furthest = Math.min(Math.max(furthest, position), trace.rounds * trace.ticksPerRound)
      return furthest
    },
    close: trace.listen({
      cut(round) {
        furthest = Math.min(furthest, round * trace.ticksPerRound)
      },
    }),
  }
})
