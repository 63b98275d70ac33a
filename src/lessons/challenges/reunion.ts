/**
 * Challenge: heal a partition after each half has declared the other dead, but early enough that they still
 * merge.
 */
import { DEAD, LIVE } from '../../sim/core/belief.ts'
import { frameAt } from '../../sim/trace/derived.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { type Challenge, goalAfterStreak, someNode } from '../challenge.ts'

const NODES = 12
const OBSERVE_MS = 60_000

/** Counts the members about which `observer` holds `belief`. */
const countBeliefs = ({ nodes, beliefs }: Frame, observer: number, belief: number): number =>
  beliefs.subarray(observer * nodes, (observer + 1) * nodes).filter((one) => one === belief).length

export const reunion: Challenge = {
  name: 'reunion',
  scenario: { protocol: 'swim', nodes: NODES, seed: 7, params: { dialect: 'memberlist' } },
  viewState: { view: 'graph' },
  roundsPerSecond: 4,
  par: 1,
  goal(played) {
    const { trace, scenario } = played
    const { actions, params, nodes } = scenario
    const partition = actions.find(({ kind, forTicks }) => kind === 'partition' && Number(forTicks) > 0)
    if (partition === undefined || actions.length > 1 || nodes !== NODES) return null
    const healedTick = partition.at + Number(partition.forTicks)
    const healedRound = Math.ceil(healedTick / params.ticksPerRound)
    if (trace.rounds < healedRound) return null
    const healed = frameAt(trace, healedTick)
    if (someNode(healed, (node) => countBeliefs(healed, node, DEAD) < NODES / 2)) return null
    const found = goalAfterStreak(
      played,
      1,
      (frame) => !someNode(frame, (node) => countBeliefs(frame, node, LIVE) < NODES),
      healedRound,
    )
    return found && found.tick <= healedTick + (OBSERVE_MS * params.ticksPerRound) / params.roundMs
      ? found
      : null
  },
}
