/**
 * Challenge: make all the other nodes give up on a node that is running. One skewed clock or one partition is
 * enough.
 */
import { LIVE, UNKNOWN } from '../../sim/core/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { beliefCountsOf } from '../../sim/trace/queries/detection.ts'
import { type Challenge, goalAfterStreak, someNode } from '../challenge.ts'

export const buried: Challenge = {
  name: 'buried',
  scenario: { nodes: 12, seed: 7 },
  viewState: { view: 'graph' },
  roundsPerSecond: 4,
  par: 1,
  goal: (played) =>
    played.scenario.actions.length > 1
      ? null
      : goalAfterStreak(
          played,
          1,
          (frame) =>
            someNode(frame, (node) => {
              const opinions = beliefCountsOf(frame, node)
              return isRunning(frame, node) && opinions[LIVE] === 0 && opinions[UNKNOWN] === 0
            }),
          // Before round 20, the nodes have not all discovered each other.
          20,
        ),
}
