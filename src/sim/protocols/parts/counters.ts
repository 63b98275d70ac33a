/**
 * Heartbeat counters, shared by the heartbeat-based protocols, and the parameters of the baseline protocols.
 * An observer keeps each member's highest counter and the monotonic time at which it last grew. A member goes
 * stale after T_fail and is removed after T_cleanup.
 */
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../core/members/belief.ts'
import type { SettingsOf } from '../../core/parameters/cluster-parameters.ts'
import { number } from '../../core/parameters/parameter.ts'
import type { Env, NodeState } from '../../core/protocol.ts'
import { MAX_FUTURE, maxAcceptedStamp } from './max-skew.ts'

/** Part of a node's state; mutated in place. */
export interface Counters {
  readonly stamps: Float64Array
  /** What the node's monotonic clock read when each counter last grew. */
  readonly heardMs: Float64Array
  readonly beliefs: Uint8Array
  /** No member goes stale or is removed until that clock reads more than this. */
  deadlineMs: number
}

/** The timeouts. Without `tCleanupMs`, members are never removed. */
export interface HeartbeatTimeouts {
  readonly tFailMs: number
  readonly tCleanupMs?: number
  /** How far a counter may be ahead of the receiver's wall clock. */
  readonly maxFutureMs: number
}

/** Returns the counters of a node that knows only itself and starts counting at `first`. */
export function freshCounters({ nodes, self, monotonicMs }: Env, first: number): Counters {
  const counters = {
    stamps: new Float64Array(nodes).fill(ABSENT),
    heardMs: new Float64Array(nodes).fill(monotonicMs),
    beliefs: new Uint8Array(nodes).fill(UNKNOWN),
    deadlineMs: Number.POSITIVE_INFINITY,
  }
  counters.stamps[self] = first
  counters.beliefs[self] = LIVE
  return counters
}

/** The state of a node that increments its heartbeat each round. */
export interface HeartbeatState extends NodeState, Counters {
  /** The tick of the node's next round. */
  roundTick: number
}

/** Returns the state before the first round. */
export function startHeartbeats(env: Env, first: number): HeartbeatState {
  const { nextRoundTick } = env
  return {
    wakeTick: nextRoundTick,
    sendTick: nextRoundTick,
    roundTick: nextRoundTick,
    ...freshCounters(env, first),
  }
}

/**
 * Resumes from the last process's state. The downtime does not count towards any timeout, and the node's own
 * counter continues from at least `first`.
 */
export function resumeHeartbeats<State extends HeartbeatState>(
  memory: State,
  env: Env,
  first: number,
): State {
  const { heardMs, stamps } = memory
  const { self, monotonicMs, nextRoundTick } = env
  // The node's own entry was refreshed every round, so it tells when the process stopped.
  const awayMs = monotonicMs - (heardMs[self] as number)
  heardMs.forEach((ms, member) => {
    heardMs[member] = ms + awayMs
  })
  memory.deadlineMs += awayMs
  memory.roundTick = nextRoundTick
  stamps[self] = Math.max(first, stamps[self] as number)
  scheduleHeartbeat(memory, env)
  return memory
}

/** Starts a round by incrementing the node's heartbeat. */
export function incrementHeartbeat(state: HeartbeatState, { self, monotonicMs, nextRoundTick }: Env): void {
  state.roundTick = nextRoundTick
  state.stamps[self] = (state.stamps[self] as number) + 1
  state.heardMs[self] = monotonicMs
}

/** Schedules the next wake-up: the next round or the next timeout. The node only sends in rounds. */
export function scheduleHeartbeat(state: HeartbeatState, env: Env): void {
  state.wakeTick = Math.min(state.roundTick, env.tickAfterMonotonic(state.deadlineMs))
  state.sendTick = state.roundTick
}

/** Merges one member's counter. Returns whether it was accepted as a new heartbeat. */
export function mergeCounter(
  counters: Counters,
  member: number,
  count: number,
  bounds: HeartbeatTimeouts,
  env: Env,
): boolean {
  const { stamps, heardMs, beliefs } = counters
  if (member === env.self || !(count > (stamps[member] as number))) return false
  if (count > maxAcceptedStamp(bounds, env)) return false
  stamps[member] = count
  heardMs[member] = env.monotonicMs
  beliefs[member] = LIVE
  counters.deadlineMs = Math.min(counters.deadlineMs, env.monotonicMs + bounds.tFailMs)
  return true
}

/**
 * Handles a leave message by treating the member as just timed out. Returns false, and does nothing, if a
 * newer process of that member is known.
 */
export function markLeft(
  { stamps, heardMs, beliefs }: Counters,
  member: number,
  count: number,
  bounds: HeartbeatTimeouts,
  { monotonicMs }: Env,
): boolean {
  if (count < (stamps[member] as number)) return false
  heardMs[member] = monotonicMs - bounds.tFailMs - 1
  beliefs[member] = STALE
  return true
}

/** Applies the timeouts to all members and recomputes the deadline. */
export function sweepCounters(
  counters: Counters,
  bounds: HeartbeatTimeouts,
  { self, monotonicMs }: Env,
): void {
  const { stamps, heardMs, beliefs } = counters
  const { tFailMs, tCleanupMs = Number.POSITIVE_INFINITY } = bounds
  counters.deadlineMs = Number.POSITIVE_INFINITY
  for (let member = 0; member < stamps.length; member++) {
    if (member === self || stamps[member] === ABSENT) continue
    const silentMs = monotonicMs - (heardMs[member] as number)
    if (silentMs > tCleanupMs) {
      beliefs[member] = REMOVED
      stamps[member] = ABSENT
    } else {
      beliefs[member] = silentMs > tFailMs ? STALE : LIVE
      const boundMs = silentMs > tFailMs ? tCleanupMs : tFailMs
      counters.deadlineMs = Math.min(counters.deadlineMs, (heardMs[member] as number) + boundMs)
    }
  }
}

/** Returns a list that holds only one member's counter. */
export function singleCounterList(member: number, { stamps }: Pick<Counters, 'stamps'>): Float64Array {
  const list = new Float64Array(stamps.length).fill(ABSENT)
  list[member] = stamps[member] as number
  return list
}

/** At any size, a heartbeat is sent in every round and arrives within one. */
const DIRECT_ROUNDS = 2

/** Parameters of the baseline protocols. T_fail is short because heartbeats are never relayed. */
export const BASELINE_PARAMETERS = [
  number('tFailMs', {
    unit: 'ms',
    default: 1000,
    neededRounds: () => DIRECT_ROUNDS,
    minimum: 1,
    maximum: 1_000_000_000,
  }),
  MAX_FUTURE,
]

/** The environment of a baseline protocol's node. */
export type BaselineEnv = Env<SettingsOf<typeof BASELINE_PARAMETERS>>
