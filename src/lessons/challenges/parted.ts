/**
 * Challenge: cause a partition after which the two halves are still separate a minute after it has healed.
 */
import { LIVE } from '../../sim/core/belief.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { type Challenge, goalAfterStreak, someNode } from '../challenge.ts'

const ROUNDS = 60

export const parted: Challenge = {
  name: 'parted',
  scenario: { protocol: 'swim', nodes: 12, seed: 7, params: { dialect: 'memberlist' } },
  viewState: { view: 'graph' },
  roundsPerSecond: 8,
  par: 1,
  goal(played) {
    const { actions, params } = played.scenario
    const partition = actions.find(({ kind, forTicks }) => kind === 'partition' && Number(forTicks) > 0)
    if (partition === undefined || actions.length > 1) return null
    const healedRound = Math.ceil((partition.at + Number(partition.forTicks)) / params.ticksPerRound)
    return goalAfterStreak(
      played,
      ROUNDS,
      (frame) =>
        // Every node is running and is missing at least one member.
        !someNode(
          frame,
          (node) =>
            !isRunning(frame, node) ||
            !someNode(frame, (other) => frame.beliefs[node * frame.nodes + other] !== LIVE),
        ),
      healedRound,
    )
  },
}
