/**
 * Heartbeat counters as an observer keeps them: how far each member had counted when it was last heard of, and when, by
 * the observer's monotonic clock, that was. Whoever has not counted on for longer than it may is stale, and then forgotten.
 */
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../core/belief.ts'
import type { Env, NodeState } from '../../core/protocol.ts'
import { newestStamp } from './future.ts'

/** Part of a node's state; may be changed in place. */
export interface Counters {
  readonly stamps: Float64Array
  /** What the node's monotonic clock read when each counter last grew. */
  readonly heardMs: Float64Array
  readonly beliefs: Uint8Array
  /** Nobody becomes stale or is forgotten before that clock reads more than this. */
  deadlineMs: number
}

/** How long a member may be silent; without a second bound it is never forgotten. */
export interface SilenceBounds {
  readonly tFailMs: number
  readonly tCleanupMs?: number
  /** How far ahead of the own wall clock a count may be. */
  readonly maxFutureMs: number
}

/** A node that has heard of nobody and begins to count at `first`. */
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

/** The state of a node that counts its own heartbeat up each round. */
export interface Beating extends NodeState, Counters {
  /** When the node begins its next round. */
  roundTick: number
}

/** A node before its first round. */
export function startBeating(env: Env, first: number): Beating {
  const { nextRoundTick } = env
  return {
    wakeTick: nextRoundTick,
    sendTick: nextRoundTick,
    roundTick: nextRoundTick,
    ...freshCounters(env, first),
  }
}

/**
 * A node that goes on from what its last process remembered: the time between them counts for nobody's silence. Its own
 * count goes on too, from `first` at least.
 */
export function resumeBeating<State extends Beating>(memory: State, env: Env, first: number): State {
  const { heardMs, stamps } = memory
  const { self, monotonicMs, nextRoundTick } = env
  // It heard itself in each round.
  const awayMs = monotonicMs - (heardMs[self] as number)
  heardMs.forEach((ms, member) => {
    heardMs[member] = ms + awayMs
  })
  memory.deadlineMs += awayMs
  memory.roundTick = nextRoundTick
  stamps[self] = Math.max(first, stamps[self] as number)
  planBeat(memory, env)
  return memory
}

/** Begins a round: counts the node's own heartbeat up. */
export function beat(state: Beating, { self, monotonicMs, nextRoundTick }: Env): void {
  state.roundTick = nextRoundTick
  state.stamps[self] = (state.stamps[self] as number) + 1
  state.heardMs[self] = monotonicMs
}

/** The node wakes for its round, and exactly when somebody has been silent for too long; it sends in rounds only. */
export function planBeat(state: Beating, env: Env): void {
  state.wakeTick = Math.min(state.roundTick, env.tickAfterMonotonic(state.deadlineMs))
  state.sendTick = state.roundTick
}

/** A member is said to have counted so far: if that is news, it was heard now. */
export function hear(
  counters: Counters,
  member: number,
  count: number,
  bounds: SilenceBounds,
  env: Env,
): boolean {
  const { stamps, heardMs, beliefs } = counters
  if (member === env.self || !(count > (stamps[member] as number))) return false
  if (count > newestStamp(bounds, env)) return false
  stamps[member] = count
  heardMs[member] = env.monotonicMs
  beliefs[member] = LIVE
  counters.deadlineMs = Math.min(counters.deadlineMs, env.monotonicMs + bounds.tFailMs)
  return true
}

/**
 * A member has said good-bye, having counted so far: it counts as silent for as long as it may be, and for a moment longer.
 * A process that has begun since then has not left; answers whether it has.
 */
export function dismiss(
  { stamps, heardMs, beliefs }: Counters,
  member: number,
  count: number,
  bounds: SilenceBounds,
  { monotonicMs }: Env,
): boolean {
  if (count < (stamps[member] as number)) return false
  heardMs[member] = monotonicMs - bounds.tFailMs - 1
  beliefs[member] = STALE
  return true
}

/** Decides anew who is stale and who is forgotten. */
export function sweep(counters: Counters, bounds: SilenceBounds, { self, monotonicMs }: Env): void {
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

/** A list that says of one member how far it has counted. */
export function countOf(member: number, { stamps }: Pick<Counters, 'stamps'>): Float64Array {
  const list = new Float64Array(stamps.length).fill(ABSENT)
  list[member] = stamps[member] as number
  return list
}
