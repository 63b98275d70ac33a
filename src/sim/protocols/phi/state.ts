/**
 * The parameters and node state of the φ accrual protocol, and the removal of failed members. Arrays are by
 * member index; times are monotonic ms.
 */

import { FORM, PAUSE, PHI_BOUNDS } from '../../core/math/phi.ts'
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../core/members/belief.ts'
import type { SettingsOf } from '../../core/parameters/cluster-parameters.ts'
import { choice, number, onOrOff, type Params, valueIn } from '../../core/parameters/parameter.ts'
import { safeTimeoutRounds } from '../../core/parameters/timeouts.ts'
import type { Env, NodeState } from '../../core/protocol.ts'
import { MAX_FUTURE } from '../parts/max-skew.ts'
import type { Caller } from '../parts/partners.ts'
import { type Arrivals, emptyArrivals, type LocalPause, meanMs, sdMs } from './arrivals.ts'

export type PhiEnv = Env<PhiSettings>

export interface PhiState extends NodeState, LocalPause, Caller {
  /** The tick of the node's next round. */
  roundTick: number
  readonly stamps: Float64Array
  /** The mean and the sd of each member's intervals, in µs. */
  readonly notes: readonly [mean: Int32Array, sd: Int32Array]
  readonly arrivals: Arrivals[]
  /** When each member was convicted, or ABSENT. */
  readonly goneMs: Float64Array
  /**
   * Tombstones: the highest removed counter, and when the node learned of the removal; ABSENT if there is
   * none.
   */
  readonly removals: Float64Array
  readonly removedMs: Float64Array
  /** Only in a Pekko cluster. */
  readonly pekko?: PekkoState
}

/** The members that one observer cannot reach. */
export interface ReachabilityRecord {
  /** Only the observer raises it, so the higher version is the newer record. */
  readonly version: number
  readonly unreachable: readonly number[]
}

/** The state that a Pekko node has beyond φ's. Arrays are by member index. */
export interface PekkoState {
  /** Each observer's newest known record. Records are replaced, never changed. */
  readonly records: (ReachabilityRecord | null)[]
  /** 1 for the members that this node monitors. */
  readonly monitored: Uint8Array
  /** The counter in the last heartbeat reply to each member. */
  readonly answered: Float64Array
  /** The counter with which each member left, or ABSENT. */
  readonly leftAt: Float64Array
}

/** How long a join lasts. The other gossip protocols take their T_fail, which φ does not have. */
const JOIN_ROUNDS = 20

/** Returns the state of a node that knows only itself. */
export function initialPhiState(env: PhiEnv): PhiState {
  const { nodes, self, nextRoundTick, monotonicMs } = env
  const never = (): Float64Array => new Float64Array(nodes).fill(ABSENT)
  const state: PhiState = {
    wakeTick: nextRoundTick,
    sendTick: nextRoundTick,
    roundTick: nextRoundTick,
    stamps: never(),
    beliefs: new Uint8Array(nodes).fill(UNKNOWN),
    notes: [new Int32Array(nodes), new Int32Array(nodes)],
    arrivals: Array.from({ length: nodes }, emptyArrivals),
    goneMs: never(),
    removals: never(),
    removedMs: never(),
    checkedMs: monotonicMs,
    joinEndMs: monotonicMs + JOIN_ROUNDS * env.params.roundMs,
    pausedMs: Number.NEGATIVE_INFINITY,
  }
  state.stamps[self] = env.generation()
  state.beliefs[self] = LIVE
  return state
}

const US_PER_MS = 1000
const MAX_NOTE = 2_147_483_647

/** Publishes the mean and the sd of a member's intervals. */
export function updateNotes({ arrivals, notes }: PhiState, member: number, { params }: PhiEnv): void {
  const of = arrivals[member] as Arrivals
  const inUs = (ms: number): number => Math.min(MAX_NOTE, Math.floor(ms * US_PER_MS + 0.5))
  notes[0][member] = inUs(meanMs(of, params))
  if (params.form === 'pekko') notes[1][member] = inUs(sdMs(of))
}

// The parameters of the φ accrual protocol.

const YEAR_MS = 31_536_000_000
const LONGEST_MS = 1_000_000_000

export const PHI_SETTINGS = [
  FORM,
  choice('carrier', ['gossip', 'direct'], { default: 'gossip' }),
  choice('exchange', ['push', 'push-pull'], { default: 'push-pull' }),
  number('fanout', { unit: 'count', default: 1, minimum: 1, maximum: 64 }),
  ...PHI_BOUNDS,
  { ...PAUSE, neededRounds: pauseRounds },
  {
    ...MAX_FUTURE,
    default: (earlier: Params) => (valueIn(earlier, FORM) === 'cassandra' ? YEAR_MS : 0),
    maximum: YEAR_MS,
  },
  // Pekko's monitored-by-nr-of-members. With 0, every node sends its heartbeat to all, as in the paper.
  number('monitors', {
    unit: 'count',
    default: (earlier) => (isDirectPekko(earlier) ? 9 : 0),
    minimum: 0,
    maximum: 256,
    applies: isDirectPekko,
  }),
  // chitchat: the grace period for dead members.
  number('graceMs', {
    unit: 'ms',
    default: 86_400_000,
    minimum: 1,
    maximum: LONGEST_MS,
    rare: true,
    applies: isChitchat,
  }),
  // Cassandra: how long gossip about a removed member is ignored.
  number('quarantineMs', {
    unit: 'ms',
    default: 60_000,
    minimum: 0,
    maximum: LONGEST_MS,
    rare: true,
    applies: (earlier) => valueIn(earlier, FORM) === 'cassandra',
  }),
  onOrOff('seedGossip', { default: isGossiper, applies: isGossiper, rare: true }),
  onOrOff('digestExchange', {
    default: isGossiper,
    applies: mayUseDigests,
    rare: true,
  }),
  // chitchat has done so since March 2025.
  onOrOff('rememberRemoved', {
    default: isChitchat,
    applies: isChitchat,
    rare: true,
  }),
]

type PhiSettings = SettingsOf<typeof PHI_SETTINGS>

/** Whether the settings select Pekko's cluster protocol, and not only its formula. */
export function isPekkoCluster(params: Params): boolean {
  return isDirectPekko(params) && params.monitors !== 0
}

/** Gossip has more long gaps than a normal distribution expects, so the pause must cover them as a timeout would. */
function pauseRounds(cluster: { readonly nodes: number; readonly params: Params }): number | null {
  return isGossiper(cluster.params) || isPekkoCluster(cluster.params) ? null : safeTimeoutRounds(cluster)
}

/** Whether gossip is the three-message exchange of phi/gossiper.ts. */
export function usesDigests(params: Params): boolean {
  return mayUseDigests(params) && params.digestExchange === true
}

function mayUseDigests(params: Params): boolean {
  return isGossiper(params) && params.carrier === 'gossip' && params.exchange === 'push-pull'
}

function isGossiper({ form }: Params): boolean {
  return form !== 'pekko'
}

function isChitchat({ form }: Params): boolean {
  return form === 'chitchat'
}

function isDirectPekko({ form, carrier }: Params): boolean {
  return form === 'pekko' && carrier === 'direct'
}

// How failed members are removed.
//
// chitchat (failure_detector.rs) keeps a dead member for a grace period and stops gossiping it halfway
// through, so all have stopped before the first forgets it. A node that was paused for longer still gossips
// it. That can put it back in every list, dead, for another grace period, so some clusters would never get rid
// of their dead. With `rememberRemoved`, a node keeps the last counter and only a higher one readmits the
// member. Unlike Cassandra's tombstone, it is not gossiped.
//
// Cassandra keeps a dead member until an operator removes it (nodetool removenode; Gossiper.java). The
// tombstone overrides every counter of the removed process and is sent to any node that still gossips it.
// During a quarantine even a new process is ignored, since its message may predate the removal. Afterwards a
// process that started after the removal is admitted.

/** Marks the member failed, keeping the earlier time if it already was. */
export function convict({ beliefs, goneMs }: PhiState, member: number, { monotonicMs }: PhiEnv): void {
  if (beliefs[member] !== STALE) goneMs[member] = monotonicMs
  beliefs[member] = STALE
}

/** Whether the member is still included in gossip. */
export function isShared(state: PhiState, member: number, env: PhiEnv): boolean {
  return env.params.form !== 'chitchat' || goneFor(state, member, env) <= env.params.graceMs / 2
}

/** chitchat: forgets a dead member once its grace period is over. */
export function forgetAfterGrace(state: PhiState, member: number, env: PhiEnv): void {
  const { form, graceMs, rememberRemoved } = env.params
  if (form !== 'chitchat' || goneFor(state, member, env) < graceMs) return
  if (rememberRemoved) state.removals[member] = state.stamps[member] as number
  forget(state, member)
}

/**
 * Sets a tombstone for the member's counters up to `upTo`, and removes it unless a newer process is known.
 */
export function applyTombstone(state: PhiState, member: number, upTo: number, { monotonicMs }: PhiEnv): void {
  if (upTo <= (state.removals[member] as number)) return
  state.removals[member] = upTo
  if ((state.stamps[member] as number) > upTo) return
  state.removedMs[member] = monotonicMs
  forget(state, member)
}

/** Whether the member has a tombstone and no new process has been seen since. */
export function isRemoved({ removals, stamps }: PhiState, member: number): boolean {
  return removals[member] !== ABSENT && stamps[member] === ABSENT
}

/** Whether the counter is covered by the member's tombstone. */
export function isTombstoned({ removals }: PhiState, member: number, count: number): boolean {
  return count !== ABSENT && count <= (removals[member] as number)
}

/** Whether all gossip about the member is currently ignored. */
export function isQuarantined({ removedMs }: PhiState, member: number, env: PhiEnv): boolean {
  return env.monotonicMs - (removedMs[member] as number) <= env.params.quarantineMs
}

function goneFor({ beliefs, goneMs }: PhiState, member: number, { monotonicMs }: PhiEnv): number {
  return beliefs[member] === STALE ? monotonicMs - (goneMs[member] as number) : 0
}

function forget({ stamps, beliefs, arrivals, goneMs }: PhiState, member: number): void {
  stamps[member] = ABSENT
  beliefs[member] = REMOVED
  arrivals[member] = emptyArrivals()
  goneMs[member] = ABSENT
}
