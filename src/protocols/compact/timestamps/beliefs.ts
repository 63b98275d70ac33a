/** What a node believes by its own list: not kept, but read off each stamp and what the node's clock says. */
import { ABSENT, LIVE, type Members, REMOVED, STALE, UNKNOWN } from '../../../core/belief.ts'
import type { Env, Glance, NodeState } from '../../../core/protocol.ts'
import type { TimestampsSettings } from '../../timestamps.ts'
import type { Lists } from '../lists.ts'
import { FORGOTTEN, NEVER_HEARD, type Numbering } from '../numbering.ts'

export interface CompactState extends NodeState {
  /** When the node begins its next round. */
  roundTick: number
  /** What its clock read when it last had a look at it. */
  clockMs: number
  /** How many members it held live when its last round began, itself included. */
  live: number
}

export type OwnEnv = Env<TimestampsSettings>

export interface Beliefs {
  /** What a node believes of a member when its clock reads this. */
  of(node: number, member: number, clockMs: number, settings: TimestampsSettings): number
  /** The node's own entry says what its clock reads, unless it told a later time before. */
  stampSelf(env: OwnEnv): void
  /** A clock that was set back makes nobody younger who was removed before. */
  lookAtClock(state: CompactState, env: OwnEnv): void
  glance(state: CompactState, member: number, env: OwnEnv): Glance
  members(state: CompactState, env: OwnEnv): Members
}

export function createBeliefs(lists: Lists, numbering: Numbering): Beliefs {
  const of: Beliefs['of'] = (node, member, clockMs, settings) => {
    const number = lists.at(node)[member] as number
    if (member === node) return LIVE
    if (number === NEVER_HEARD) return UNKNOWN
    if (number === FORGOTTEN) return REMOVED
    const ageMs = clockMs - numbering.stampMsOf(member, number)
    if (ageMs > settings.tCleanupMs) return REMOVED
    return ageMs > settings.tFailMs ? STALE : LIVE
  }
  const stampOf = (node: number, member: number, belief: number): number =>
    belief === UNKNOWN || belief === REMOVED
      ? ABSENT
      : numbering.stampMsOf(member, lists.at(node)[member] as number)
  return {
    of,
    stampSelf({ place, clockMs }) {
      const own = lists.at(place)[place] as number
      const toldMs = own === NEVER_HEARD ? clockMs : numbering.stampMsOf(place, own)
      // Numbered first, for that may change the numbers in the list.
      const number = numbering.numberOf(place, Math.max(clockMs, toldMs))
      lists.at(place)[place] = number
    },
    lookAtClock(state, { place, clockMs, params }) {
      if (clockMs < state.clockMs) {
        const list = lists.at(place)
        for (let member = 0; member < list.length; member++)
          if (of(place, member, state.clockMs, params) === REMOVED) list[member] = FORGOTTEN
      }
      state.clockMs = clockMs
    },
    glance(state, member, { place, params }) {
      const belief = of(place, member, state.clockMs, params)
      return { belief, stamp: stampOf(place, member, belief), live: state.live }
    },
    members(state, { place, params }) {
      const beliefs = Uint8Array.from(lists.at(place), (_, member) =>
        of(place, member, state.clockMs, params),
      )
      return {
        beliefs,
        stamps: Float64Array.from(beliefs, (belief, member) => stampOf(place, member, belief)),
      }
    },
  }
}
