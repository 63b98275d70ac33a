/**
 * Failure detection in a Pekko or Akka cluster (Pekko 1.x and 2.0: ClusterHeartbeat.scala, Reachability.scala
 * and reapUnreachableMembers in ClusterDaemon.scala).
 *
 * The members form a ring, and each monitors the next few. Every round it sends them a heartbeat request, and
 * each reply is an arrival for φ. It then lists those whose φ is too high in its own reachability record.
 * Records spread by gossip, and a member is unreachable for everyone as long as any record lists it. Only the
 * record's observer can take that back, and until then it exchanges no gossip with that member. Unlike
 * Cassandra, a node does not allow for its own pauses.
 *
 * Not modelled: the leader, the joining and exiting states, downing and the split brain resolver. So the
 * record of a crashed observer stays until it restarts, as it does without a downing provider. Counters stand
 * in for the vector clock.
 */

import { exceedsPhiThreshold } from '../../core/math/phi.ts'
import { ABSENT, LIVE, STALE, UNKNOWN } from '../../core/members/belief.ts'
import { gossipCandidates } from '../../core/network/candidates.ts'
import type { Message, Outgoing } from '../../core/protocol.ts'
import { maxAcceptedStamp } from '../parts/max-skew.ts'
import { membersWhere } from '../parts/members-where.ts'
import { pickPartners } from '../parts/partners.ts'
import { type Arrivals, emptyArrivals, phiAt, recordArrival } from './arrivals.ts'
import {
  BEAT_REPLY,
  BEAT_REQUEST,
  FAREWELL,
  LIST,
  listFor,
  ownCounterFor,
  REPLY,
  REQUEST,
} from './messages.ts'
import { type PekkoState, type PhiEnv, type PhiState, type ReachabilityRecord, updateNotes } from './state.ts'

/** The body of a gossip message. */
export interface PekkoGossip {
  readonly counters: Float64Array
  readonly records: PekkoState['records']
}

const BYTES_PER_RECORD_ENTRY = 16
const REQUEST_BYTES = 8

export function initialPekkoState(env: PhiEnv): PekkoState {
  const records: PekkoState['records'] = Array.from({ length: env.nodes }, () => null)
  // This replaces whatever an earlier process of this member reported.
  records[env.self] = { version: env.generation(), unreachable: [] }
  return {
    records,
    monitored: new Uint8Array(env.nodes),
    answered: new Float64Array(env.nodes).fill(ABSENT),
    leftAt: new Float64Array(env.nodes).fill(ABSENT),
  }
}

/** Checks the monitored members, then gossips and sends the heartbeat requests. */
export function pekkoRound(state: PhiState, pekko: PekkoState, env: PhiEnv): Outgoing[] {
  const { exchange, fanout } = env.params
  const unreachable = reapUnreachable(state, pekko, env)
  updateBeliefs(state, pekko, env)
  const receivers = updateMonitored(state, pekko, unreachable, env)
  // Only its own record keeps a node from gossiping to a member.
  const reachable = state.beliefs.map((belief, member) =>
    unreachable.includes(member) ? STALE : belief === UNKNOWN ? UNKNOWN : LIVE,
  )
  const caller = { beliefs: reachable, joinEndMs: state.joinEndMs }
  const partners = pickPartners(caller, gossipCandidates(reachable, env), fanout, env)
  return [
    ...partners.map((to) => gossipFor(to, exchange === 'push' ? LIST : REQUEST, state, pekko, env)),
    ...receivers.map((to) => ({ to, kind: BEAT_REQUEST, body: new Float64Array(0), bytes: REQUEST_BYTES })),
  ]
}

export function pekkoReceive(state: PhiState, pekko: PekkoState, message: Message, env: PhiEnv): Outgoing[] {
  const { from, kind, body } = message
  if (kind === BEAT_REQUEST) return [heartbeatReply(from, state, pekko, env)]
  const isGossip = kind !== BEAT_REPLY && kind !== FAREWELL
  if (isGossip && pekko.records[env.self]?.unreachable.includes(from)) return []
  if (!isGossip) {
    const counter = (body as Float64Array)[from] as number
    if (kind === FAREWELL) pekko.leftAt[from] = Math.max(counter, pekko.leftAt[from] as number)
    else if (pekko.monitored[from] === 1 && counter <= maxAcceptedStamp(env.params, env)) {
      raiseCounter(state, from, counter, env)
      recordArrival(state.arrivals[from] as Arrivals, env.monotonicMs, env.params)
      updateNotes(state, from, env)
    }
  } else mergeGossip(state, pekko, body as PekkoGossip, env)
  updateBeliefs(state, pekko, env)
  return kind === REQUEST ? [gossipFor(from, REPLY, state, pekko, env)] : []
}

/** The members that any of the records lists as unreachable. */
export function unreachableIn(records: PekkoState['records']): ReadonlySet<number> {
  return new Set(records.flatMap((record) => record?.unreachable ?? []))
}

/**
 * The members that `self` monitors: the next `count` reachable ones on the ring, and the unreachable ones
 * among the first `count`. The ring is ordered by hash, so that neighbours are unlikely to fail together.
 */
export function ringReceivers(
  self: number,
  members: readonly number[],
  isReachable: (member: number) => boolean,
  count: number,
): number[] {
  const distance = (member: number): number => Math.imul(member - self, 0x9e3779b1) >>> 0
  const ring = members.filter((member) => member !== self).sort((a, b) => distance(a) - distance(b))
  let reachable = 0
  return ring.filter((member, i) => (isReachable(member) ? ++reachable <= count : i < count))
}

/** Rewrites the node's own record, and returns the members that it lists. */
function reapUnreachable(state: PhiState, pekko: PekkoState, env: PhiEnv): readonly number[] {
  const unreachable: number[] = []
  for (const [member, arrivals] of state.arrivals.entries()) {
    if (pekko.monitored[member] !== 1) continue
    // A member that never replies must be detected too, so its first reply is assumed after one round.
    if (arrivals.lastMs === null) recordArrival(arrivals, env.monotonicMs, env.params)
    if (exceedsPhiThreshold(phiAt(arrivals, env.monotonicMs, env.params), env.params))
      unreachable.push(member)
  }
  const own = pekko.records[env.self] as ReachabilityRecord
  if (unreachable.join() !== own.unreachable.join())
    pekko.records[env.self] = { version: own.version + 1, unreachable }
  return unreachable
}

/** Returns the members to monitor from now on: those on the ring, and any that this node still cannot reach. */
function updateMonitored(
  state: PhiState,
  { monitored }: PekkoState,
  unreachable: readonly number[],
  env: PhiEnv,
): number[] {
  const known = membersWhere(state.stamps.length, (member) => state.stamps[member] !== ABSENT)
  const onRing = ringReceivers(
    env.self,
    known,
    (member) => state.beliefs[member] === LIVE,
    env.params.monitors,
  )
  const receivers = new Set([...onRing, ...unreachable])
  for (const member of known) {
    if (monitored[member] === 1 && !receivers.has(member)) {
      state.arrivals[member] = emptyArrivals()
      updateNotes(state, member, env)
    }
    monitored[member] = Number(receivers.has(member))
  }
  return known.filter((member) => receivers.has(member))
}

function updateBeliefs({ stamps, beliefs }: PhiState, { records, leftAt }: PekkoState, env: PhiEnv): void {
  const hasLeft = (member: number): boolean =>
    leftAt[member] !== ABSENT && (leftAt[member] as number) >= (stamps[member] as number)
  const unreachable = unreachableIn(records.filter((_, observer) => !hasLeft(observer)))
  stamps.forEach((stamp, member) => {
    if (member !== env.self && stamp !== ABSENT)
      beliefs[member] = unreachable.has(member) || hasLeft(member) ? STALE : LIVE
  })
}

function mergeGossip(
  state: PhiState,
  pekko: PekkoState,
  { counters, records }: PekkoGossip,
  env: PhiEnv,
): void {
  const newest = maxAcceptedStamp(env.params, env)
  counters.forEach((counter, member) => {
    // A monitored member's counter moves with its replies only, so that it dates the last arrival.
    if (pekko.monitored[member] !== 1 && counter <= newest) raiseCounter(state, member, counter, env)
    const [given, held] = [records[member], pekko.records[member]]
    if (member !== env.self && given && given.version > (held?.version ?? ABSENT))
      pekko.records[member] = given
  })
}

function raiseCounter({ stamps }: PhiState, member: number, counter: number, { self }: PhiEnv): void {
  if (member !== self) stamps[member] = Math.max(counter, stamps[member] as number)
}

function heartbeatReply(to: number, state: PhiState, { answered }: PekkoState, env: PhiEnv): Outgoing {
  const counter = state.stamps[env.self] as number
  // Jitter can bring two requests into one round. The counter must stay below the next process's generation.
  if (answered[to] === counter && counter + 1 < env.generation()) state.stamps[env.self] = counter + 1
  answered[to] = state.stamps[env.self] as number
  return ownCounterFor(to, BEAT_REPLY, state, env)
}

function gossipFor(
  to: number,
  kind: number,
  state: PhiState,
  { records }: PekkoState,
  env: PhiEnv,
): Outgoing {
  const list = listFor(to, kind, state, env)
  const entries = records.reduce((sum, record) => sum + (record?.unreachable.length ?? 0), 0)
  const body: PekkoGossip = { counters: list.body as Float64Array, records: [...records] }
  return { ...list, body, bytes: list.bytes + entries * BYTES_PER_RECORD_ENTRY }
}
