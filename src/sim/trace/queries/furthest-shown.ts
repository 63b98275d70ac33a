/** Tracks the furthest position that has been shown, so that events computed ahead of it stay hidden. */
import { perTrace } from '../derived.ts'
import type { Trace } from '../trace.ts'

/** Records that a position is shown and returns the furthest one so far. */
export function markShown(trace: Trace, position: number): number {
  return horizons(trace).reach(position)
}

/** Records how far the same run was shown in an earlier trace. The new one counts as shown as it gets there. */
export function markShownEarlier(trace: Trace, position: number): void {
  horizons(trace).recall(position)
}

const horizons = perTrace((trace) => {
  let furthest = 0
  let earlier = 0
  return {
    recall(position: number): void {
      earlier = position
    },
    reach(position: number): number {
      // Right after a cut, the drawn position can still lie beyond the end.
      furthest = Math.min(Math.max(furthest, position, earlier), trace.rounds * trace.ticksPerRound)
      return furthest
    },
    close: trace.listen({
      cut(round) {
        earlier = 0
        furthest = Math.min(furthest, round * trace.ticksPerRound)
      },
    }),
  }
})
