/**
 * Phi accrual over heartbeats (Hayashibara and others 2004), in the forms of Apache Pekko, Apache Cassandra and chitchat:
 * see core/phi.ts for what φ is in each. A node counts its own heartbeat up each round. Its counter reaches the others in
 * one of two ways:
 *
 * - by gossip, as in Cassandra and chitchat: lists of counters are exchanged with random members, and a counter that grew
 *   is a heartbeat that arrived now. The intervals are as irregular as gossip is, and φ learns just that. With the
 *   probability that Cassandra gives it, a round also goes to somebody who is taken for gone.
 * - directly, as in Pekko: each round to everyone known. Gossip then only says who there is. Pekko has each member
 *   monitored by nine others at most and gossips what they found, which is not built: here everyone monitors everyone.
 *
 * φ itself is a function of time, so a node notes what it is computed from, the mean and the sd of the intervals. It looks
 * once a round whether somebody is gone, as the systems' own periodic tasks do, and at once when a heartbeat arrives.
 * phi/gone.ts says how those are forgotten. A process counts on from its generation, as Cassandra has it, so that a restart
 * is not taken for old news. Cassandra refuses one that is more than a year ahead, but not of whom it has never heard: whoever
 * starts with such a clock is let in, and then found to be gone, for nothing more is believed of it.
 *
 * In Cassandra's and Pekko's forms a node that finds that it had itself been stopped for more than five rounds accuses
 * nobody for so long, and who leaves says so. In Cassandra's, nobody is live before he has answered an echo. As in
 * chitchat, the first sight of a counter is no sign of life, and who was gone begins with an empty window.
 *
 * Taken for granted: that the interval between two heartbeats is one that is recorded.
 *
 * Not promised: that anybody is found to be gone within a fixed time, or that nobody healthy is: the threshold trades the
 * one for the other.
 */

import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../core/belief.ts'
import { pickSome } from '../core/dice.ts'
import { stampEntries } from '../core/inspection.ts'
import { isGone } from '../core/phi.ts'
import { bad, good } from '../core/problem.ts'
import type { Declaration, Outgoing, Protocol } from '../core/protocol.ts'
import { type Arrivals, arrive, forgetIntervals, meanMs, phiAt, sdMs } from './parts/arrivals.ts'
import { newestStamp } from './parts/future.ts'
import { callable, pickPartners } from './parts/partners.ts'
import { mayAccuse } from './parts/pause.ts'
import { forgetInTime, isOfRemoved, isQuarantined, isRemoved, noteGone, remove } from './phi/gone.ts'
import { PHI_SETTINGS } from './phi/settings.ts'
import { freshState, type PhiEnv, type PhiState } from './phi/state.ts'
import {
  BEAT,
  beats,
  ECHO,
  ECHO_REPLY,
  echoTo,
  FAREWELL,
  LIST,
  listFor,
  PHI_MESSAGES,
  REMOVAL,
  REPLY,
  REQUEST,
  removalsFor,
} from './phi/wire.ts'

const US_PER_MS = 1000
const LARGEST_NOTE = 2_147_483_647
/** Cassandra's five seconds, at its one gossip a second. */
const LONGEST_STOP_ROUNDS = 5

export const phiDeclaration: Declaration<typeof PHI_SETTINGS> = {
  name: 'phi',
  parameters: PHI_SETTINGS,
  stamp: 'heartbeat',
  beliefs: [LIVE, STALE, REMOVED],
  keepsDead: true,
  messageKinds: PHI_MESSAGES,
  notes: ['meanUs', 'sdUs'],
  panel: 'phi',
  presets: [
    { name: 'pekko', params: { carrier: 'direct', roundMs: 1000, window: 1000 } },
    { name: 'cassandra', params: { form: 'cassandra', roundMs: 1000, window: 1000 } },
    { name: 'chitchat', params: { form: 'chitchat', roundMs: 1000, fanout: 3, window: 1000 } },
  ],

  check: good,
  premise: ({ form, maxIntervalMs, roundMs }) =>
    form !== 'pekko' && maxIntervalMs < roundMs
      ? bad('intervals-too-long', { name: 'maxIntervalMs', neededMs: roundMs }).problem
      : null,
  removes: ({ form }) => form === 'cassandra',
  answers: ({ exchange, form }) => exchange === 'push-pull' || form === 'cassandra',
  kindsUnder: ({ carrier, exchange, form }) => [
    ...(exchange === 'push-pull' ? [REQUEST, REPLY] : [LIST]),
    ...(carrier === 'direct' ? [BEAT] : []),
    ...(form === 'chitchat' ? [] : [FAREWELL]),
    ...(form === 'cassandra' ? [ECHO, ECHO_REPLY, REMOVAL] : []),
  ],
}

export const phi: Protocol<PhiState, typeof PHI_SETTINGS> = {
  ...phiDeclaration,

  start: freshState,

  resume(memory, env) {
    // The time in which it was not there counts for nobody's silence.
    const awayMs = env.monotonicMs - memory.lookedMs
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
    Object.assign(memory, { lookedMs: env.monotonicMs, stoppedMs: Number.NEGATIVE_INFINITY, roundTick })
    plan(memory)
    return memory
  },

  onTick(state, env) {
    if (env.tick < state.roundTick) {
      plan(state)
      return []
    }
    state.roundTick = env.nextRoundTick
    plan(state)
    state.stamps[env.self] = (state.stamps[env.self] as number) + 1
    look(state, env)
    return tell(state, env)
  },

  onMessage(state, message, env) {
    const { form, carrier } = env.params
    const { from, kind } = message
    const list = message.body as Float64Array
    if (kind === ECHO) return [echoTo(from, ECHO_REPLY)]
    if (kind === ECHO_REPLY && state.stamps[from] !== ABSENT) state.beliefs[from] = LIVE
    if (kind === REMOVAL) {
      hearRemovals(state, list, env)
      return []
    }
    const newest = newestStamp(env.params, env)
    const answers: Outgoing[] = []
    let isOutdated = false
    for (let member = 0; member < list.length; member++) {
      const count = list[member] as number
      if (isOfRemoved(state, member, count)) {
        isOutdated = true
        continue
      }
      const isStranger = state.stamps[member] === ABSENT
      const isBelievable = count <= newest || (form === 'cassandra' && isStranger)
      const grown = count > (state.stamps[member] as number) && isBelievable
      // Where heartbeats come directly, what others say of them only makes a member known.
      const counts = carrier === 'gossip' || kind === BEAT || kind === FAREWELL
      if (member === env.self || !grown || !(counts || isStranger)) continue
      if (isQuarantined(state, member, env)) continue
      hear(state, member, count, env)
      if (form === 'cassandra' && state.beliefs[member] !== LIVE) answers.push(echoTo(member, ECHO))
    }
    // A process that has begun since then has not left.
    if (kind === FAREWELL && list[from] === state.stamps[from]) noteGone(state, from, env)
    if (isOutdated) answers.push(removalsFor(from, state))
    return kind === REQUEST ? [...answers, listFor(from, REPLY, state, env)] : answers
  },

  onLeave(state, env) {
    if (env.params.form === 'chitchat') return []
    return beats(state, env).map((beat) => ({ ...beat, kind: FAREWELL }))
  },

  onRemove(state, member, env) {
    // Cassandra tells the operator to decommission a member that is up.
    if (env.params.form === 'cassandra' && state.beliefs[member] === STALE)
      remove(state, member, Math.max(env.generation(), state.stamps[member] as number), env)
    return []
  },

  entries: (body, kind) =>
    stampEntries(body as Float64Array).map((entry) =>
      kind === REMOVAL ? { ...entry, belief: REMOVED } : entry,
    ),

  members: (state) => state,
}

/** All that a node does of its own accord it does once a round. */
function plan(state: PhiState): void {
  state.wakeTick = state.roundTick
  state.sendTick = state.roundTick
}

/** A member's counter has grown: its heartbeat arrived now. */
function hear(state: PhiState, member: number, count: number, env: PhiEnv): void {
  const arrivals = state.arrivals[member] as Arrivals
  const isFirst = state.stamps[member] === ABSENT
  state.stamps[member] = count
  if (!isFirst || env.params.form !== 'chitchat') arrive(arrivals, env.monotonicMs, env.params)
  judge(state, member, env)
  note(state, member, env)
}

/** Others have it from an operator that these were removed; of oneself nobody believes that. */
function hearRemovals(state: PhiState, removals: Float64Array, env: PhiEnv): void {
  const newest = newestStamp(env.params, env)
  removals.forEach((upTo, member) => {
    if (member !== env.self && upTo <= newest) remove(state, member, upTo, env)
  })
}

function judge(state: PhiState, member: number, env: PhiEnv): void {
  const { form } = env.params
  const arrivals = state.arrivals[member] as Arrivals
  if (isGone(phiAt(arrivals, env.monotonicMs, env.params), env.params)) {
    if (form === 'chitchat') forgetIntervals(arrivals)
    noteGone(state, member, env)
  }
  // Only an answer to an echo makes anybody live.
  else if (form !== 'cassandra') state.beliefs[member] = LIVE
}

function note({ arrivals, notes }: PhiState, member: number, { params }: PhiEnv): void {
  const of = arrivals[member] as Arrivals
  const inUs = (ms: number): number => Math.min(LARGEST_NOTE, Math.floor(ms * US_PER_MS + 0.5))
  notes[0][member] = inUs(meanMs(of, params))
  if (params.form === 'pekko') notes[1][member] = inUs(sdMs(of))
}

/** Looks whether somebody is gone, unless the node had itself been stopped a moment ago. */
function look(state: PhiState, env: PhiEnv): void {
  const { form, roundMs } = env.params
  const isCalm = mayAccuse(state, env.monotonicMs, LONGEST_STOP_ROUNDS * roundMs)
  if (form !== 'chitchat' && !isCalm) return
  for (let member = 0; member < state.stamps.length; member++) {
    if (member === env.self || state.stamps[member] === ABSENT) continue
    // Silence makes nobody live.
    if (state.beliefs[member] === LIVE) judge(state, member, env)
    forgetInTime(state, member, env)
    note(state, member, env)
  }
}

function tell(state: PhiState, env: PhiEnv): Outgoing[] {
  const { carrier, exchange, fanout } = env.params
  const kind = exchange === 'push' ? LIST : REQUEST
  // Whoever was removed is no seed any more.
  const callees = callable(state.beliefs, env).filter((member) => !isRemoved(state, member))
  const partners = pickPartners(callees, fanout, env)
  const lists = [...partners, ...pickGone(state, env)].map((to) => listFor(to, kind, state, env))
  return carrier === 'direct' ? [...lists, ...beats(state, env)] : lists
}

/** Somebody who is taken for gone, the likelier the more of them there are: a partition must find together again. */
function pickGone({ beliefs }: PhiState, env: PhiEnv): readonly number[] {
  const gone = [...beliefs.keys()].filter((member) => beliefs[member] === STALE)
  const live = beliefs.reduce((sum, belief) => sum + (belief === LIVE ? 1 : 0), 0)
  return env.dice('gone').below(live + 1) < gone.length ? pickSome(gone, 1, env.dice('which')) : []
}
