/**
 * Ring heartbeating: each round every process sends its heartbeat to its successor (the next live member by
 * id) and monitors its predecessor. After more than T_fail of silence it declares the predecessor dead, tells
 * everyone including the accused, and monitors the one before. It takes n messages per round, plus n per
 * failure.
 *
 * With `watchers` = k it sends to k successors and monitors k predecessors. With `repair` off these are fixed
 * by id instead of skipping the dead, so any k simultaneous crashes are detected, but of k + 1 adjacent ones
 * the first never is.
 *
 * A node that starts, or hears that it was declared dead, sends a hello to everyone: all mark it live, and
 * its successor tells it who is dead. A successor that gets a heartbeat from a dead member announces that it
 * is back. All addresses are known in advance, and members are live until declared dead. Counters start at
 * the process's generation, so a restart is not mistaken for old heartbeats. A leaving node announces itself
 * dead.
 *
 * Assumes that T_fail exceeds a round plus the latency.
 *
 * Not guaranteed: accuracy, since one slow or cut link makes everyone believe a healthy member dead, if only
 * until its next heartbeat. Adjacent failures are detected k at a time, T_fail apart. Announcements are
 * sent once: a node that misses one, or starts later and gets no list of the dead, keeps its old belief,
 * accuses its next neighbour, and is corrected by that node's hello or never. The sides of a healed partition stay
 * apart; a single isolated node returns when an operator rejoins it.
 */

import { ABSENT, DEAD, LIVE } from '../core/members/belief.ts'
import { MEMBER_LIST } from '../core/members/holding.ts'
import { checkTimeoutAssumption } from '../core/network/latency.ts'
import type { SettingsOf } from '../core/parameters/cluster-parameters.ts'
import { heartbeatTimeout } from '../core/parameters/main-parameter.ts'
import { number, onOrOff } from '../core/parameters/parameter.ts'
import type { Declaration, Env, Message, Outgoing, Protocol } from '../core/protocol.ts'
import { ok } from '../core/result.ts'
import {
  BASELINE_PARAMETERS,
  type HeartbeatState,
  incrementHeartbeat,
  resumeHeartbeats,
  startHeartbeats,
} from './parts/counters.ts'
import { maxAcceptedStamp } from './parts/max-skew.ts'
import { membersWhere } from './parts/members-where.ts'

/** `heardMs` is when each member last said hello or came back. */
export interface RingState extends HeartbeatState {
  /** Whether to send a hello to everyone in the next round. */
  greets: boolean
  /** The live predecessors that it monitors, nearest first. */
  watched: Watched[]
  /** By member: 1 if this node's last announcement about it said that it is back. */
  readonly announcedBack: Uint8Array
}

interface Watched {
  readonly member: number
  /** It is declared dead once the monotonic clock reads more than this. */
  deadlineMs: number
}

const PARAMETERS = [
  ...BASELINE_PARAMETERS,
  number('watchers', { unit: 'count', default: 1, minimum: 1, maximum: 64 }),
  onOrOff('repair', { default: true }),
]

type RingEnv = Env<SettingsOf<typeof PARAMETERS>>

const BEAT = 0
const HELLO = 1
const GONE = 2
const BACK = 3
const BYTES_PER_ENTRY = 8
const MENTIONED = 1

export const ringDeclaration: Declaration<typeof PARAMETERS> = {
  name: 'ring',
  parameters: PARAMETERS,
  mainParameter: heartbeatTimeout,
  holds: MEMBER_LIST,
  stamp: 'heartbeat',
  beliefs: [LIVE, DEAD],
  monitorsSubset: true,
  messageKinds: [
    { name: 'beat', shape: 'letter', letter: 'B' },
    { name: 'hello', shape: 'ask', letter: 'H' },
    { name: 'gone', shape: 'letter', letter: 'G' },
    { name: 'back', shape: 'letter', letter: 'K' },
  ],

  check: ok,
  checkTiming: checkTimeoutAssumption,
  canReply: () => true,
}

export const ring: Protocol<RingState, typeof PARAMETERS> = {
  ...ringDeclaration,

  start(env) {
    const state: RingState = {
      ...startHeartbeats(env, env.generation()),
      greets: true,
      watched: [],
      announcedBack: new Uint8Array(env.nodes),
    }
    state.beliefs.fill(LIVE)
    watch(state, env)
    scheduleWake(state, env)
    return state
  },

  resume(memory, env) {
    const awayMs = env.monotonicMs - (memory.heardMs[env.self] as number)
    for (const one of memory.watched) one.deadlineMs += awayMs
    const state = resumeHeartbeats(memory, env, env.generation())
    state.greets = true
    scheduleWake(state, env)
    return state
  },

  onTick(state, env) {
    const announcements = env.monotonicMs > state.deadlineMs ? declareGone(state, env) : []
    const outgoing = env.tick >= state.roundTick ? beginRound(state, env) : []
    scheduleWake(state, env)
    return [...announcements, ...outgoing]
  },

  onMessage(state, message, env) {
    const outgoing = handle(state, message, env)
    watch(state, env)
    scheduleWake(state, env)
    return outgoing
  },

  onLeave: (state, env) => toEveryone(state, GONE, env.self, env),
  // As at the start: assume that all are live and send a hello to everyone.
  onJoin(state, _through, env) {
    state.beliefs.fill(LIVE)
    state.greets = true
    state.roundTick = env.tick
    watch(state, env)
    return []
  },
  entries(body, kind) {
    const list = Array.from(body as Float64Array)
    const nodes = list.length / 2
    const belief = kind === GONE ? DEAD : LIVE
    return list
      .slice(0, nodes)
      .flatMap((stamp, member) => (list[nodes + member] === MENTIONED ? [{ member, stamp, belief }] : []))
  },
  timers: ({ watched }, { params, tickAfterMonotonic }) =>
    watched.map(({ member, deadlineMs }) => ({
      member,
      startTick: tickAfterMonotonic(deadlineMs - params.tFailMs),
      deadlineTick: tickAfterMonotonic(deadlineMs),
    })),
  members: (state) => state,
}

/** Returns up to `count` other members that follow `of` in `direction` (+1 or −1), nearest first. */
export function nearest(
  { beliefs }: Pick<RingState, 'beliefs'>,
  of: number,
  direction: number,
  count: number,
  skipsDead: boolean,
): number[] {
  const nodes = beliefs.length
  const found: number[] = []
  for (let steps = 1; steps < nodes && found.length < count; steps++) {
    const member = (of + steps * direction + nodes) % nodes
    if (!skipsDead || beliefs[member] === LIVE) found.push(member)
  }
  return found
}

/** Monitors the current predecessors. A new one gets a full timeout. */
function watch(state: RingState, { self, monotonicMs, params }: RingEnv): void {
  const before = state.watched
  state.watched = nearest(state, self, -1, params.watchers, params.repair)
    .filter((member) => state.beliefs[member] === LIVE)
    .map(
      (member) =>
        before.find((one) => one.member === member) ?? { member, deadlineMs: monotonicMs + params.tFailMs },
    )
  state.deadlineMs = Math.min(...state.watched.map(({ deadlineMs }) => deadlineMs))
}

/** Declares dead the predecessors that have timed out. */
function declareGone(state: RingState, env: RingEnv): Outgoing[] {
  const gone = state.watched.filter(({ deadlineMs }) => env.monotonicMs > deadlineMs)
  for (const { member } of gone) state.beliefs[member] = DEAD
  watch(state, env)
  return gone.flatMap(({ member }) => announce(state, GONE, member, env))
}

function beginRound(state: RingState, env: RingEnv): Outgoing[] {
  const { self } = env
  incrementHeartbeat(state, env)
  if (state.greets) {
    state.greets = false
    return toEveryone(state, HELLO, self, env)
  }
  const { watchers, repair } = env.params
  return nearest(state, self, 1, watchers, repair).map((to) => messageAbout(to, BEAT, [self], state))
}

function handle(state: RingState, { from, kind, body }: Message, env: RingEnv): Outgoing[] {
  const list = body as Float64Array
  if (kind === BEAT || kind === HELLO)
    return handleHeartbeat(state, from, list[from] as number, kind === HELLO, env)
  const outgoing: Outgoing[] = []
  for (let member = 0; member < env.nodes; member++) {
    if (list[env.nodes + member] !== MENTIONED) continue
    const count = list[member] as number
    // A node that hears of its own death refutes it with a hello.
    if (member === env.self) state.greets ||= kind === GONE
    else if (count > maxAcceptedStamp(env.params, env)) continue
    else if (kind === GONE) outgoing.push(...believeDead(state, from, member, count, env))
    else believeLive(state, member, count, env)
  }
  return outgoing
}

/** Applies the announcement that a member is back, if its counter has risen. */
function believeLive({ stamps, heardMs, beliefs }: RingState, member: number, count: number, env: Env): void {
  if (count <= (stamps[member] as number)) return
  stamps[member] = count
  heardMs[member] = env.monotonicMs
  beliefs[member] = LIVE
}

/**
 * Whether a verdict stands although its counter is too low: a new watcher has none, and one that was paused has missed
 * the last heartbeats. It must come from the member's watcher, and this node must have no evidence of its own: it does
 * not watch the member, and has had no hello within T_fail that may have overtaken the verdict.
 */
function trustsWatcher(
  state: RingState,
  from: number,
  member: number,
  { params, monotonicMs }: RingEnv,
): boolean {
  const isWatcher = nearest(state, from, -1, params.watchers, params.repair).includes(member)
  const hasJustReturned = monotonicMs - (state.heardMs[member] as number) <= params.tFailMs
  return isWatcher && !hasJustReturned && !state.watched.some((one) => one.member === member)
}

/**
 * Applies a verdict. On a tie of the counters, dead wins. A node that had announced the member as back corrects that,
 * since the heartbeat may have been an old one that was queued during a pause.
 */
function believeDead(
  state: RingState,
  from: number,
  member: number,
  count: number,
  env: RingEnv,
): Outgoing[] {
  const known = state.stamps[member] as number
  if (count < known && !trustsWatcher(state, from, member, env)) return []
  state.stamps[member] = Math.max(count, known)
  state.beliefs[member] = DEAD
  return state.announcedBack[member] === 1 ? announce(state, GONE, member, env) : []
}

function handleHeartbeat(
  state: RingState,
  from: number,
  count: number,
  isHello: boolean,
  env: RingEnv,
): Outgoing[] {
  const { stamps, beliefs } = state
  if (!(count > (stamps[from] as number)) || count > maxAcceptedStamp(env.params, env)) return []
  const wasLive = beliefs[from] === LIVE
  stamps[from] = count
  beliefs[from] = LIVE
  if (isHello || !wasLive) state.heardMs[from] = env.monotonicMs
  for (const one of state.watched)
    if (one.member === from) one.deadlineMs = env.monotonicMs + env.params.tFailMs
  // Only the sender's successor responds.
  if (nearest(state, from, 1, 1, true)[0] !== env.self) return []
  if (isHello) return sendDeadList(state, from)
  return wasLive ? [] : announce(state, BACK, from, env)
}

/** Answers a hello with the list of dead members. */
function sendDeadList(state: RingState, to: number): Outgoing[] {
  const dead = membersWhere(state.beliefs.length, (member) => state.beliefs[member] === DEAD)
  return dead.length === 0 ? [] : [messageAbout(to, GONE, dead, state)]
}

/** Tells everyone that another member is gone or back. */
function announce(state: RingState, kind: number, member: number, env: Env): Outgoing[] {
  state.announcedBack[member] = Number(kind === BACK)
  return toEveryone(state, kind, member, env)
}

function toEveryone(state: RingState, kind: number, about: number, env: Env): Outgoing[] {
  const others = membersWhere(state.beliefs.length, (to) => to !== env.self)
  return others.map((to) => messageAbout(to, kind, [about], state))
}

/**
 * Builds a message about some members: their counters, followed by a mask, since a counter may be unknown.
 */
function messageAbout(to: number, kind: number, about: readonly number[], { stamps }: RingState): Outgoing {
  const body = new Float64Array(2 * stamps.length).fill(ABSENT)
  for (const member of about) {
    body[member] = stamps[member] as number
    body[stamps.length + member] = MENTIONED
  }
  return { to, kind, body, bytes: about.length * BYTES_PER_ENTRY }
}

/** Schedules the next wake-up: the next round or a predecessor's timeout. */
function scheduleWake(state: RingState, env: Env): void {
  state.wakeTick = Math.min(state.roundTick, env.tickAfterMonotonic(state.deadlineMs))
  state.sendTick = state.wakeTick
}
