/**
 * Timestamp gossip, the protocol of "the original system": a short Go example of gossip with timestamps, in which
 * each process has an id, an address, a port and a member list (id → timestamp). The names in parentheses below are
 * its functions, which the listing in the Code view keeps (script/listings/timestamps.ts).
 *
 * Each round a node writes its clock into its list, disregards entries older than T_fail, picks `fanout` random
 * live members (selectRandomNode), calls them (Call) and sends its list (Gossip); the receiver merges by maximum
 * (Receive; `merge` in this file). Broadcast (UpdateMemberList) sends the list to every live member. Relay
 * gossips, and also pushes the list to every live member whenever a merge has changed it; the original does so after
 * every message, and never stops. The reply, empty in the original,
 * carries the receiver's list in pull and push-pull (Demers et al. 1987).
 *
 * Three rules matter. "Older than" is strict. An entry that is stale by the observer's clock is neither sent
 * nor accepted (the implicit assumption of van Renesse, Minsky and Hayden 1998, section 2); otherwise slower
 * peers would keep reviving the dead. And a node with no live peer calls a seed, where the original crashed,
 * while unknown or removed seeds stay candidates; otherwise a partition longer than T_cleanup would never
 * heal. Once T_fail has passed since the node's start, a call to such a seed is a retry, and the node calls a live
 * member as well.
 *
 * Assumes that T_fail exceeds a round plus the latency and, in a topology, the time to cross it.
 *
 * Not guaranteed: no false positives, which grow likelier as T_fail shrinks relative to the cluster size
 * (core/false-positive.ts); that partitioned sides meet before they have removed each other, or at all
 * without a running seed; correct clocks, since a member's timestamp is trusted unless `maxFutureMs` rejects it.
 */

import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import { gossipCandidates } from '../core/network/candidates.ts'
import { checkTimeoutAssumption } from '../core/network/latency.ts'
import { neighboursOf } from '../core/network/topology.ts'
import { type SettingsOf, TOPOLOGY } from '../core/parameters/cluster-parameters.ts'
import { gossipTimeout } from '../core/parameters/main-parameter.ts'
import { choice, number, onOrOff, valueIn } from '../core/parameters/parameter.ts'
import { GOSSIP_T_FAIL, timeoutForSize } from '../core/parameters/timeouts.ts'
import type { Declaration, Env, Message, NodeState, Outgoing, Protocol } from '../core/protocol.ts'
import { err, ok } from '../core/result.ts'
import { MAX_FUTURE, maxAcceptedStamp } from './parts/max-skew.ts'
import { type Caller, pickNeighbours, pickPartners } from './parts/partners.ts'

export interface TimestampsState extends NodeState, Caller {
  /** The tick of the node's next round. */
  roundTick: number
  /** No entry becomes stale or is due for removal before the clock reads more than this. */
  deadlineMs: number
  /** The clock reading at the last `onTick`, to detect a clock that was set back. */
  clockMs: number
  readonly stamps: Float64Array
  /** How many members it believes live, itself included. */
  live: number
  /** The list as of the round's start, if replies are to carry that. */
  snapshot: OutgoingList | null
}

/** A list to send, and its size. */
interface OutgoingList {
  readonly body: Float64Array
  readonly bytes: number
}

export const PUSH = 0
export const REQUEST = 1
export const REPLY = 2
export const BYTES_PER_ENTRY = 8

/** Relay's messages grow about as n³. docs/protocols.md has the measurements. */
export const MAX_RELAY_NODES = 24

export const SPREAD = choice('spread', ['gossip', 'broadcast', 'relay'], { default: 'gossip' })
export const EXCHANGE = choice('exchange', ['push', 'pull', 'push-pull'], { default: 'push' })
export const FANOUT = number('fanout', { unit: 'count', default: 1, minimum: 1, maximum: 64 })
export const SNAPSHOT = onOrOff('snapshot', { default: false, rare: true })

const PARAMETERS = [
  SPREAD,
  EXCHANGE,
  FANOUT,
  GOSSIP_T_FAIL,
  number('tCleanupMs', {
    unit: 'ms',
    default: (earlier) => 2 * valueIn(earlier, GOSSIP_T_FAIL),
    minimum: 1,
    maximum: 2_000_000_000,
  }),
  MAX_FUTURE,
  SNAPSHOT,
  TOPOLOGY,
]

export type TimestampsSettings = SettingsOf<typeof PARAMETERS>

export const timestampsDeclaration: Declaration<typeof PARAMETERS> = {
  name: 'timestamps',
  parameters: PARAMETERS,
  mainParameter(params, nodes) {
    const range = gossipTimeout(params, nodes)
    // The original system relays, and needs room above its 5 s, which are 20 rounds.
    return params.spread === 'relay' ? { ...range, maximum: Math.max(range.maximum, 40 * range.step) } : range
  },
  // Push alone needs more than twice the timeout.
  demonstrated: { exchange: 'push-pull' },
  paramsForSize: timeoutForSize,
  holds: MEMBER_LIST,
  stamp: 'timestamp',
  atScale: { maxNodes: 10_000, lists: 'ranked' },
  bySilence: true,
  beliefs: [LIVE, STALE, REMOVED],
  partnerPool({ spread, topology }) {
    if (spread === 'broadcast') return null
    return topology === 'full' ? 'live' : 'neighbours'
  },
  messageKinds: [
    { name: 'push', shape: 'letter', letter: 'L' },
    { name: 'request', shape: 'ask', letter: 'Q' },
    { name: 'reply', shape: 'answer', letter: 'A' },
  ],

  check(params) {
    return params.tCleanupMs < params.tFailMs
      ? err('out-of-order', { low: 'tFailMs', high: 'tCleanupMs' })
      : ok(params)
  },

  checkTiming: checkTimeoutAssumption,
  checkSize: ({ spread }, nodes) =>
    spread === 'relay' && nodes > MAX_RELAY_NODES
      ? err('too-large-for-relay', { maximum: MAX_RELAY_NODES })
      : ok(null),
  kindsUnder({ exchange, spread }) {
    if (exchange === 'push') return [PUSH]
    return spread === 'relay' ? [PUSH, REQUEST, REPLY] : [REQUEST, REPLY]
  },
  canReply: ({ exchange, spread }) => exchange !== 'push' || spread === 'relay',

  // A pushed timestamp spreads like a heartbeat counter and ages from when it was taken. Other modes and
  // topologies have no formula.
  gossipTiming: ({ spread, exchange, fanout, tFailMs, roundMs, topology }) =>
    spread === 'gossip' && exchange === 'push' && topology === 'full'
      ? { fanout, rounds: tFailMs / roundMs }
      : null,
}

export const timestamps: Protocol<TimestampsState, typeof PARAMETERS> = {
  ...timestampsDeclaration,

  start(env) {
    const state: TimestampsState = {
      wakeTick: env.nextRoundTick,
      sendTick: env.nextRoundTick,
      roundTick: env.nextRoundTick,
      deadlineMs: Number.POSITIVE_INFINITY,
      clockMs: env.clockMs,
      joinEndMs: env.monotonicMs + env.params.tFailMs,
      stamps: new Float64Array(env.nodes).fill(ABSENT),
      beliefs: new Uint8Array(env.nodes).fill(UNKNOWN),
      live: 1,
      snapshot: null,
    }
    stampSelf(state, env)
    return state
  },

  onTick(state, env) {
    const settings = env.params
    const begins = env.tick >= state.roundTick
    if (begins) {
      stampSelf(state, env)
      state.roundTick = env.nextRoundTick
    }
    // Beliefs only change when a timeout expires or the clock is set back, so most rounds need no sweep.
    if (env.clockMs < state.clockMs || env.tickAfterClock(state.deadlineMs) < state.roundTick)
      sweep(state, settings, env)
    state.clockMs = env.clockMs
    const outgoing = begins ? callOthers(state, settings, env) : []
    scheduleWake(state, env)
    return outgoing
  },

  onMessage(state, message, env) {
    const settings = env.params
    const outgoing = receive(state, message, settings, env)
    scheduleWake(state, env)
    return outgoing
  },

  members: (state) => state,
}

/** Reclassifies all members as live, stale or removed by the node's clock. */
function sweep(state: TimestampsState, settings: TimestampsSettings, env: Env): void {
  const { stamps, beliefs } = state
  const { tFailMs, tCleanupMs } = settings
  const { self, clockMs } = env
  let deadlineMs = Number.POSITIVE_INFINITY
  let live = 1
  for (let member = 0; member < stamps.length; member++) {
    const stampMs = stamps[member] as number
    if (member === self || stampMs === ABSENT) continue
    const ageMs = clockMs - stampMs
    if (ageMs > tCleanupMs) {
      beliefs[member] = REMOVED
      stamps[member] = ABSENT
    } else {
      const stale = ageMs > tFailMs
      beliefs[member] = stale ? STALE : LIVE
      if (!stale) live++
      deadlineMs = Math.min(deadlineMs, stampMs + (stale ? tCleanupMs : tFailMs))
    }
  }
  state.deadlineMs = deadlineMs
  state.live = live
}

/**
 * Merges a list by maximum, skipping entries that are stale or too far ahead by the receiver's clock. Returns whether
 * it took any.
 */
export function merge(
  state: TimestampsState,
  list: Float64Array,
  settings: TimestampsSettings,
  env: Env,
): boolean {
  const { stamps, beliefs } = state
  const { tFailMs } = settings
  const { self, clockMs } = env
  const oldestMs = clockMs - tFailMs
  const newestMs = maxAcceptedStamp(settings, env)
  let hasLearned = false
  for (let member = 0; member < stamps.length; member++) {
    const stampMs = list[member] as number
    if (stampMs > (stamps[member] as number) && stampMs >= oldestMs && stampMs <= newestMs) {
      if (member === self) continue
      stamps[member] = stampMs
      hasLearned = true
      // A live member's timeout only moves later, so the deadline stays valid.
      if (beliefs[member] === LIVE) continue
      beliefs[member] = LIVE
      state.live++
      state.deadlineMs = Math.min(state.deadlineMs, stampMs + tFailMs)
    }
  }
  return hasLearned
}

function stampSelf(state: TimestampsState, env: Env): void {
  // The node's own stamp must not go back, even if its clock does.
  state.stamps[env.self] = Math.max(env.clockMs, state.stamps[env.self] as number)
  state.beliefs[env.self] = LIVE
}

function callOthers(state: TimestampsState, settings: TimestampsSettings, env: Env): Outgoing[] {
  const live = liveList(state, settings, env)
  if (settings.snapshot) state.snapshot = live
  const { body, bytes } = settings.exchange === 'pull' ? introduction(state, env) : live
  const kind = settings.exchange === 'push' ? PUSH : REQUEST
  return chooseCalled(state, settings, env).map((to) => ({ to, kind, body, bytes }))
}

/** Outside the full graph a node calls its neighbours as it would call seeds, even those it believes failed. */
export function neighboursToCall({ spread, fanout }: TimestampsSettings, env: Env): readonly number[] {
  return spread === 'broadcast' ? neighboursOf(env.topology, env.self) : pickNeighbours(fanout, env)
}

function chooseCalled(state: TimestampsState, settings: TimestampsSettings, env: Env): readonly number[] {
  if (settings.topology !== 'full') return neighboursToCall(settings, env)
  if (state.live === env.nodes && settings.spread !== 'broadcast') return pickNeighbours(settings.fanout, env)
  const candidates = gossipCandidates(state.beliefs, env)
  const everyone = settings.spread === 'broadcast' && candidates.length > 0
  return everyone ? candidates : pickPartners(state, candidates, settings.fanout, env)
}

function receive(
  state: TimestampsState,
  message: Message,
  settings: TimestampsSettings,
  env: Env,
): readonly Outgoing[] {
  const list = message.body as Float64Array
  // A pull request is not merged, unless the receiver does not believe its sender live: no one would ever
  // learn of that node otherwise.
  const isPull = message.kind === REQUEST && settings.exchange === 'pull'
  const isMerged = !isPull || state.beliefs[message.from] !== LIVE
  const hasLearned = isMerged && merge(state, list, settings, env)
  const relayed = hasLearned && settings.spread === 'relay' ? relay(state, settings, env) : []
  if (message.kind !== REQUEST) return relayed
  const { body, bytes } = state.snapshot ?? liveList(state, settings, env)
  return [...relayed, { to: message.from, kind: REPLY, body, bytes }]
}

/** Pushes the list to everyone whom a broadcast would call, whatever the direction of the round's gossip. */
function relay(state: TimestampsState, settings: TimestampsSettings, env: Env): Outgoing[] {
  const { body, bytes } = liveList(state, settings, env)
  const receivers =
    settings.topology === 'full' ? gossipCandidates(state.beliefs, env) : neighboursOf(env.topology, env.self)
  return receivers.map((to) => ({ to, kind: PUSH, body, bytes }))
}

/** Returns the node's list without the entries that are stale by its clock. */
function liveList(state: TimestampsState, settings: TimestampsSettings, env: Env): OutgoingList {
  const body = env.copyOf?.(state.stamps) ?? state.stamps.slice()
  const oldestMs = env.clockMs - settings.tFailMs
  // Fast path: all members are live and no timeout has expired.
  if (state.live === env.nodes && env.clockMs <= state.deadlineMs)
    return { body, bytes: env.nodes * BYTES_PER_ENTRY }
  const { self } = env
  let entries = 0
  for (let member = 0; member < body.length; member++) {
    if ((body[member] as number) >= oldestMs || member === self) entries++
    else body[member] = ABSENT
  }
  return { body, bytes: entries * BYTES_PER_ENTRY }
}

function introduction(state: TimestampsState, env: Env): OutgoingList {
  const body = new Float64Array(env.nodes).fill(ABSENT)
  body[env.self] = state.stamps[env.self] as number
  return { body, bytes: BYTES_PER_ENTRY }
}

/** Schedules the next wake-up: the next round or the earliest timeout, so beliefs change exactly on time. */
function scheduleWake(state: TimestampsState, env: Env): void {
  state.wakeTick = Math.min(state.roundTick, env.tickAfterClock(state.deadlineMs))
  state.sendTick = state.roundTick
}
