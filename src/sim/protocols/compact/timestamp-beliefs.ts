/** Derives a node's beliefs from the stamps in its compact list and its clock, in large clusters. */
import { ABSENT, LIVE, type Members, REMOVED, STALE, UNKNOWN } from '../../core/members/belief.ts'
import type { Env, MemberSummary, NodeState } from '../../core/protocol.ts'
import type { Caller } from '../parts/partners.ts'
import type { TimestampsSettings } from '../timestamps.ts'
import type { Lists } from './lists.ts'
import { type Ranks, REMOVED_RANK, UNKNOWN_RANK } from './timestamp-ranks.ts'

export interface CompactState extends NodeState, Pick<Caller, 'joinEndMs'> {
  /** The tick of the node's next round. */
  roundTick: number
  /** The last clock reading that the node observed. */
  clockMs: number
  /** How many members it believed live at the start of its last round, itself included. */
  live: number
}

export type CompactEnv = Env<TimestampsSettings>

export interface Beliefs {
  /** Returns a node's belief about a member at the given clock reading. */
  of(node: number, member: number, clockMs: number, settings: TimestampsSettings): number
  /** Sets the node's own entry to its clock, unless it has already announced a later time. */
  stampSelf(env: CompactEnv): void
  /** Records the clock reading. If the clock was set back, removed members stay removed. */
  observeClock(state: CompactState, env: CompactEnv): void
  summarize(state: CompactState, member: number, env: CompactEnv): MemberSummary
  members(state: CompactState, env: CompactEnv): Members
}

export function createBeliefs(lists: Lists, ranks: Ranks): Beliefs {
  const of: Beliefs['of'] = (node, member, clockMs, settings) => {
    const rank = lists.get(node, member)
    if (member === node) return LIVE
    if (rank === UNKNOWN_RANK) return UNKNOWN
    if (rank === REMOVED_RANK) return REMOVED
    const ageMs = clockMs - ranks.stampMsOf(member, rank)
    if (ageMs > settings.tCleanupMs) return REMOVED
    return ageMs > settings.tFailMs ? STALE : LIVE
  }
  const stampOf = (node: number, member: number, belief: number): number =>
    belief === UNKNOWN || belief === REMOVED ? ABSENT : ranks.stampMsOf(member, lists.get(node, member))
  return {
    of,
    stampSelf({ nodeIndex, clockMs }) {
      const own = lists.get(nodeIndex, nodeIndex)
      const announcedMs = own === UNKNOWN_RANK ? clockMs : ranks.stampMsOf(nodeIndex, own)
      // Compute the rank first, since that may shift the ranks in the list.
      const rank = ranks.rankOf(nodeIndex, Math.max(clockMs, announcedMs))
      lists.set(nodeIndex, nodeIndex, rank)
    },
    observeClock(state, { nodeIndex, clockMs, params }) {
      if (clockMs < state.clockMs) {
        const list = lists.at(nodeIndex)
        for (let member = 0; member < list.length; member++)
          if (of(nodeIndex, member, state.clockMs, params) === REMOVED) list[member] = REMOVED_RANK
      }
      state.clockMs = clockMs
    },
    summarize(state, member, { nodeIndex, params }) {
      const belief = of(nodeIndex, member, state.clockMs, params)
      return { belief, stamp: stampOf(nodeIndex, member, belief), live: state.live }
    },
    members(state, { nodeIndex, params }) {
      const beliefs = Uint8Array.from(lists.at(nodeIndex), (_, member) =>
        of(nodeIndex, member, state.clockMs, params),
      )
      return {
        beliefs,
        stamps: Float64Array.from(beliefs, (belief, member) => stampOf(nodeIndex, member, belief)),
      }
    },
  }
}
