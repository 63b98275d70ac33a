/**
 * The φ accrual failure detector (Hayashibara et al. 2004) as in Apache Pekko, Apache Cassandra and chitchat;
 * sim/core/math/phi.ts defines φ for each. A node increments its heartbeat each round, and the counter travels in
 * one of two ways:
 * - By gossip (Cassandra, chitchat). Lists are exchanged with random members, and a counter that grew counts
 *   as an arrival, so φ learns gossip's irregular intervals. A round sometimes also contacts a failed
 *   member. phi/gossiper.ts has the two systems' choice of contacts and their digest exchange.
 * - Directly, to every known member each round; gossip then only spreads membership. With Pekko's formula
 *   and any `monitors`, this selects Pekko's whole cluster protocol, which is in phi/pekko.ts.
 *
 * φ depends on the time, so a node exposes the mean and sd of the intervals instead. It evaluates φ once per
 * round, like the real systems' periodic tasks, and on each arrival. phi/state.ts covers how failed members
 * are forgotten. As in Cassandra, a counter starts at the process's generation, so a restart is not mistaken
 * for old heartbeats. Cassandra rejects a generation more than a year ahead unless the member is unknown:
 * such a member is admitted and then convicted, because its later heartbeats are rejected.
 *
 * Except in chitchat's form, a leaving node says so, and as in Cassandra a node that was paused for more than
 * five rounds convicts no one for five rounds. In Cassandra's form, a member is live only after answering an
 * echo. In chitchat's, the first counter seen is not an arrival, and a failed member's window is cleared.
 * Cassandra and Pekko's cluster use TCP, and chitchat uses UDP.
 *
 * Assumes that the normal heartbeat interval is short enough to be recorded.
 *
 * Not guaranteed: a bound on detection time, or no false positives. The threshold trades one for the other.
 */

import { exceedsPhiThreshold } from '../core/math/phi.ts'
import { pickSome } from '../core/math/rng.ts'
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import { gossipCandidates } from '../core/network/candidates.ts'
import type { Params } from '../core/parameters/parameter.ts'
import { doublings } from '../core/parameters/timeouts.ts'
import type { Declaration, Message, Outgoing, Preset, Protocol } from '../core/protocol.ts'
import { stampEntries } from '../core/records/round-details.ts'
import { err, ok } from '../core/result.ts'
import { maxAcceptedStamp } from './parts/max-skew.ts'
import { membersWhere } from './parts/members-where.ts'
import { pickPartners } from './parts/partners.ts'
import { type Arrivals, clearIntervals, mayConvict, phiAt, recordArrival } from './phi/arrivals.ts'
import { countMessage, digestReply, digestsFor, pickContacts, replyAck } from './phi/gossiper.ts'
import {
  BEAT,
  BEAT_REPLY,
  BEAT_REQUEST,
  directHeartbeats,
  ECHO,
  ECHO_REPLY,
  echoTo,
  FAREWELL,
  LIST,
  listFor,
  PHI_MESSAGES,
  REMOVAL,
  REPLY,
  REPLY_ACK,
  REQUEST,
  removalsFor,
} from './phi/messages.ts'
import { initialPekkoState, type PekkoGossip, pekkoReceive, pekkoRound, unreachableIn } from './phi/pekko.ts'
import {
  applyTombstone,
  convict,
  forgetAfterGrace,
  initialPhiState,
  isPekkoCluster,
  isQuarantined,
  isRemoved,
  isTombstoned,
  PHI_SETTINGS,
  type PhiEnv,
  type PhiState,
  updateNotes,
  usesDigests,
} from './phi/state.ts'

/** Cassandra's five seconds, at its one gossip a second. */
const MAX_LOCAL_PAUSE_ROUNDS = 5

/** A round of 1 s and a latency of 10 ms. The default ticks would make that 300 to 800 ms. */
function systemPreset(name: string, params: Params): Preset {
  const network = { ticksPerRound: 100, latencyMinTicks: 1, latencyMaxTicks: 1 }
  return { name, params: { ...params, roundMs: 1000, window: 1000, ...network } }
}

/** The parameters' names in the real systems, by variant of φ. */
const REAL_NAMES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  pekko: {
    roundMs: 'heartbeat-interval',
    threshold: 'threshold',
    window: 'max-sample-size',
    minSdMs: 'min-std-deviation',
    pauseMs: 'acceptable-heartbeat-pause',
    estimateMs: 'heartbeat-interval',
  },
  cassandra: { threshold: 'phi_convict_threshold' },
  chitchat: {
    threshold: 'phi_threshold',
    window: 'sampling_window_size',
    maxIntervalMs: 'max_interval',
    estimateMs: 'initial_interval',
  },
}

export const phiDeclaration: Declaration<typeof PHI_SETTINGS> = {
  name: 'phi',
  parameters: PHI_SETTINGS,
  mainParameter: () => ({ name: 'threshold', minimum: 1, maximum: 16, step: 1 }),
  // With Pekko's acceptable pause of 3 s, no threshold is too low. But gossip has more long gaps than a normal
  // distribution, and above 16 nodes there are enough pairs for one to occur.
  paramsForSize: (nodes, { roundMs }) => ({ pauseMs: Math.max(0, doublings(nodes) - 4) * roundMs }),
  // So short a pause relies on these two.
  scalesWithRound: ['estimateMs', 'minSdMs'],
  holds: MEMBER_LIST,
  stamp: 'heartbeat',
  beliefs: [LIVE, STALE, REMOVED],
  keepsDead: true,
  messageKinds: PHI_MESSAGES,
  notes: ['meanUs', 'sdUs'],
  presets: [
    systemPreset('pekko', { carrier: 'direct' }),
    systemPreset('cassandra', { form: 'cassandra' }),
    systemPreset('chitchat', { form: 'chitchat', fanout: 3 }),
  ],
  systemOf(params) {
    if (isPekkoCluster(params)) return 'Pekko / Akka'
    if (!usesDigests(params) || !params.seedGossip) return null
    return params.form === 'cassandra' ? 'Cassandra' : 'chitchat'
  },
  realName: (parameter, { form }) => REAL_NAMES[String(form)]?.[parameter],

  check: ok,
  checkTiming: ({ form, maxIntervalMs, roundMs }) =>
    form !== 'pekko' && maxIntervalMs < roundMs
      ? err('intervals-too-long', { name: 'maxIntervalMs', neededMs: roundMs }).error
      : null,
  removes: ({ form }) => form === 'cassandra',
  streams: usesTcp,
  // Both systems send everything, replies included, over connections that the sender opened.
  dialsBack: usesTcp,
  canReply: (params) => params.exchange === 'push-pull' || usesTcp(params),
  kindsUnder: ({ carrier, digestExchange, exchange, form, monitors }) => [
    ...(exchange === 'push-pull' ? [REQUEST, REPLY] : [LIST]),
    ...(carrier === 'direct' && !isPekkoCluster({ form, carrier, monitors }) ? [BEAT] : []),
    ...(form === 'chitchat' ? [] : [FAREWELL]),
    ...(form === 'cassandra' ? [ECHO, ECHO_REPLY, REMOVAL] : []),
    ...(isPekkoCluster({ form, carrier, monitors }) ? [BEAT_REQUEST, BEAT_REPLY] : []),
    ...(usesDigests({ form, carrier, exchange, digestExchange }) ? [REPLY_ACK] : []),
  ],
}

export const phi: Protocol<PhiState, typeof PHI_SETTINGS> = {
  ...phiDeclaration,

  start: (env) => ({
    ...initialPhiState(env),
    ...(isPekkoCluster(env.params) && { pekko: initialPekkoState(env) }),
  }),

  resume(memory, env) {
    // The downtime does not count as anyone's silence.
    const awayMs = env.monotonicMs - memory.checkedMs
    for (const arrivals of memory.arrivals) if (arrivals.lastMs !== null) arrivals.lastMs += awayMs
    for (const times of [memory.goneMs, memory.removedMs])
      times.forEach((ms, member) => {
        times[member] = ms + awayMs
      })
    const { stamps, beliefs } = memory
    if (env.params.form === 'cassandra') beliefs.fill(UNKNOWN)
    beliefs[env.self] = LIVE
    stamps[env.self] = Math.max(env.generation(), stamps[env.self] as number)
    const roundTick = env.nextRoundTick
    Object.assign(memory, { checkedMs: env.monotonicMs, pausedMs: Number.NEGATIVE_INFINITY, roundTick })
    scheduleWake(memory)
    return memory
  },

  onTick(state, env) {
    if (env.tick < state.roundTick) {
      scheduleWake(state)
      return []
    }
    state.roundTick = env.nextRoundTick
    scheduleWake(state)
    state.stamps[env.self] = (state.stamps[env.self] as number) + 1
    if (state.pekko) return byTransport(pekkoRound(state, state.pekko, env), env)
    checkMembers(state, env)
    return byTransport(sendRound(state, env), env)
  },

  onMessage: (state, message, env) =>
    byTransport(
      state.pekko ? pekkoReceive(state, state.pekko, message, env) : receive(state, message, env),
      env,
    ),

  onLeave(state, env) {
    if (env.params.form === 'chitchat') return []
    // The real systems wait until this is delivered. A simulated stream would end with the process.
    return directHeartbeats(state, env).map((beat) => ({ ...beat, kind: FAREWELL }))
  },

  onRemove(state, member, env) {
    // Cassandra tells the operator to decommission a member that is up.
    if (env.params.form === 'cassandra' && state.beliefs[member] === STALE)
      applyTombstone(state, member, Math.max(env.generation(), state.stamps[member] as number), env)
    return []
  },

  entries(body, kind) {
    if (body instanceof Float64Array)
      return stampEntries(body).map((entry) => (kind === REMOVAL ? { ...entry, belief: REMOVED } : entry))
    const { counters, records } = body as PekkoGossip
    const unreachable = unreachableIn(records)
    return stampEntries(counters).map((entry) =>
      unreachable.has(entry.member) ? { ...entry, belief: STALE } : entry,
    )
  },

  members: (state) => state,
}

function usesTcp(params: Params): boolean {
  return params.form === 'cassandra' || isPekkoCluster(params)
}

function byTransport(outgoing: readonly Outgoing[], { params }: PhiEnv): readonly Outgoing[] {
  return usesTcp(params) ? outgoing.map((message) => ({ ...message, transport: 'stream' })) : outgoing
}

function receive(state: PhiState, message: Message, env: PhiEnv): Outgoing[] {
  const { form, carrier } = env.params
  const { from, kind } = message
  const list = message.body as Float64Array
  if (kind === ECHO) return [echoTo(from, ECHO_REPLY)]
  if (kind === ECHO_REPLY && state.stamps[from] !== ABSENT) state.beliefs[from] = LIVE
  if (kind === REMOVAL) {
    applyRemovals(state, list, env)
    return []
  }
  const hasDigests = usesDigests(env.params)
  if (hasDigests && form === 'chitchat') countMessage(state, env)
  const isDigestsOnly = hasDigests && form === 'cassandra' && kind === REQUEST
  const newest = maxAcceptedStamp(env.params, env)
  const replies: Outgoing[] = []
  let isOutdated = false
  for (let member = 0; member < list.length; member++) {
    const count = list[member] as number
    if (isTombstoned(state, member, count)) {
      isOutdated = true
      continue
    }
    const isUnknown = state.stamps[member] === ABSENT
    const isAcceptable = count <= newest || (form === 'cassandra' && isUnknown)
    const grown = count > (state.stamps[member] as number) && isAcceptable
    // With direct heartbeats, a gossiped counter only introduces a member.
    const counts = carrier === 'gossip' || kind === BEAT || kind === FAREWELL
    if (member === env.self || isDigestsOnly || !grown || !(counts || isUnknown)) continue
    if (isQuarantined(state, member, env)) continue
    recordHeartbeat(state, member, count, env)
    if (form === 'cassandra' && state.beliefs[member] !== LIVE) replies.push(echoTo(member, ECHO))
  }
  // Ignore the leave message if a newer process is known.
  if (kind === FAREWELL && list[from] === state.stamps[from]) convict(state, from, env)
  if (isOutdated && form === 'cassandra') replies.push(removalsFor(from, state))
  if (kind === REQUEST)
    replies.push(hasDigests ? digestReply(from, list, state, env) : listFor(from, REPLY, state, env))
  if (kind === REPLY && hasDigests) replies.push(replyAck(from, list, state, env))
  return replies
}

/** The node only acts unprompted once per round. */
function scheduleWake(state: PhiState): void {
  state.wakeTick = state.roundTick
  state.sendTick = state.roundTick
}

/** Records an arrival for a member whose counter has grown. */
function recordHeartbeat(state: PhiState, member: number, count: number, env: PhiEnv): void {
  const arrivals = state.arrivals[member] as Arrivals
  const isFirst = state.stamps[member] === ABSENT
  state.stamps[member] = count
  if (!isFirst || env.params.form !== 'chitchat') recordArrival(arrivals, env.monotonicMs, env.params)
  evaluatePhi(state, member, env)
  updateNotes(state, member, env)
}

/** Applies gossiped removals, except the node's own. */
function applyRemovals(state: PhiState, removals: Float64Array, env: PhiEnv): void {
  const newest = maxAcceptedStamp(env.params, env)
  removals.forEach((upTo, member) => {
    if (member !== env.self && upTo <= newest) applyTombstone(state, member, upTo, env)
  })
}

function evaluatePhi(state: PhiState, member: number, env: PhiEnv): void {
  const { form } = env.params
  const arrivals = state.arrivals[member] as Arrivals
  if (exceedsPhiThreshold(phiAt(arrivals, env.monotonicMs, env.params), env.params)) {
    if (form === 'chitchat') clearIntervals(arrivals)
    convict(state, member, env)
  }
  // In Cassandra only an echo reply makes a member live.
  else if (form !== 'cassandra') state.beliefs[member] = LIVE
}

/** Evaluates φ for all members, unless the node itself was just paused. */
function checkMembers(state: PhiState, env: PhiEnv): void {
  const { form, roundMs } = env.params
  const canConvict = mayConvict(state, env.monotonicMs, MAX_LOCAL_PAUSE_ROUNDS * roundMs)
  if (form !== 'chitchat' && !canConvict) return
  for (let member = 0; member < state.stamps.length; member++) {
    if (member === env.self || state.stamps[member] === ABSENT) continue
    // Only an arrival can bring a failed member back.
    if (state.beliefs[member] === LIVE) evaluatePhi(state, member, env)
    forgetAfterGrace(state, member, env)
    updateNotes(state, member, env)
  }
}

function sendRound(state: PhiState, env: PhiEnv): Outgoing[] {
  const { carrier, exchange, form, seedGossip } = env.params
  const kind = exchange === 'push' ? LIST : REQUEST
  const contacts = form !== 'pekko' && seedGossip ? pickContacts(state, env) : pickPlainContacts(state, env)
  const lists = contacts.map((to) =>
    usesDigests(env.params) ? digestsFor(to, state, env) : listFor(to, kind, state, env),
  )
  return carrier === 'direct' ? [...lists, ...directHeartbeats(state, env)] : lists
}

/** Picks among the live members and the seeds that are not listed. */
function pickPlainContacts(state: PhiState, env: PhiEnv): readonly number[] {
  const { form, fanout } = env.params
  // A member that an operator removed no longer counts as a seed.
  const callees = gossipCandidates(state.beliefs, env).filter(
    (member) => form !== 'cassandra' || !isRemoved(state, member),
  )
  return [...pickPartners(state, callees, fanout, env), ...pickFailed(state, env)]
}

/** Sometimes picks a failed member, more often the more there are, so that a partition can heal. */
function pickFailed({ beliefs }: PhiState, env: PhiEnv): readonly number[] {
  const failed = membersWhere(beliefs.length, (member) => beliefs[member] === STALE)
  const live = beliefs.reduce((sum, belief) => sum + (belief === LIVE ? 1 : 0), 0)
  return env.rng('gone').below(live + 1) < failed.length ? pickSome(failed, 1, env.rng('which')) : []
}
