/** Challenges about what happens after a partition heals or a dead member is removed. */
import { DEAD, LIVE, REMOVED } from '../../sim/core/belief.ts'
import { frameAt } from '../../sim/trace/derived.ts'
import { type Frame, isRunning } from '../../sim/trace/frame.ts'
import { readEvents } from '../../sim/trace/reader.ts'
import { type Challenge, goalAfterStreak, goalReachedAt, someNode } from '../challenge.ts'

const SEPARATE_ROUNDS = 60

/** Cause a partition after which the two halves are still separate a minute after it has healed. */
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
      SEPARATE_ROUNDS,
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

const NODES = 12
const OBSERVE_MS = 60_000

/** Counts the members about which `observer` holds `belief`. */
const countBeliefs = ({ nodes, beliefs }: Frame, observer: number, belief: number): number =>
  beliefs.subarray(observer * nodes, (observer + 1) * nodes).filter((one) => one === belief).length

/** Heal a partition after each half has declared the other dead, but early enough that they still merge. */
export const reunion: Challenge = {
  name: 'reunion',
  // With the default timeout, late nacks slow detection down so much that winning depends on the start time.
  scenario: {
    protocol: 'swim',
    nodes: NODES,
    seed: 7,
    params: { dialect: 'memberlist', probeTimeoutMs: 400 },
  },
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

/**
 * Create a zombie. A node removes a dead member and then lists it as alive again, while it is still dead.
 */
export const undead: Challenge = {
  name: 'undead',
  scenario: {
    protocol: 'heartbeats',
    nodes: 10,
    seed: 7,
    params: {
      roundMs: 1000,
      ticksPerRound: 4,
      latencyMinTicks: 1,
      latencyMaxTicks: 2,
      tFailMs: 12_000,
      tCleanupMs: 12_000,
      withhold: false,
    },
  },
  viewState: { view: 'graph' },
  roundsPerSecond: 4,
  par: 1,
  goal({ trace }) {
    const down = new Set<number>()
    const removed = new Set<number>()
    let found: number | null = null
    for (let round = 0; round < trace.rounds && found === null; round++)
      readEvents(trace.wordsOf(round), {
        down: (_tick, node) => down.add(node),
        up(_tick, node) {
          down.delete(node)
        },
        judge(tick, observer, subject, _from, to) {
          const pair = observer * trace.nodes + subject
          if (!down.has(subject)) return
          if (to === REMOVED) removed.add(pair)
          else if (to === LIVE && removed.has(pair)) found ??= tick + 1
        },
      })
    return goalReachedAt(found)
  },
}
