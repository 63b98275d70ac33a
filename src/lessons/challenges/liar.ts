/** Challenge: make the central monitor convince all nodes that n5 is dead while both are running. */
import { LIVE, UNKNOWN } from '../../sim/core/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { beliefCountsOf } from '../../sim/trace/queries/detection.ts'
import { type Challenge, goalAfterStreak } from '../challenge.ts'

const MONITOR = 0
const VICTIM = 5

export const liar: Challenge = {
  name: 'liar',
  scenario: { protocol: 'central', nodes: 12, seed: 7, params: { tFailMs: 1000 } },
  viewState: { view: 'graph' },
  roundsPerSecond: 2,
  par: 1,
  goal: (played) =>
    goalAfterStreak(
      played,
      1,
      (frame) => {
        const opinions = beliefCountsOf(frame, VICTIM)
        const both = isRunning(frame, MONITOR) && isRunning(frame, VICTIM)
        return both && opinions[LIVE] === 0 && opinions[UNKNOWN] === 0
      },
      10,
    ),
}
