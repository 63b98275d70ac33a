/**
 * The parameters and node state of the φ accrual protocol. Arrays are by member index; times are monotonic
 * ms.
 */
import { ABSENT, LIVE, UNKNOWN } from '../../core/belief.ts'
import type { Env, NodeState } from '../../core/protocol.ts'
import { type Arrivals, emptyArrivals } from '../parts/arrivals.ts'
import type { LocalPause } from '../parts/pause.ts'
import type { PhiSettings } from './settings.ts'

export type PhiEnv = Env<PhiSettings>

export interface PhiState extends NodeState, LocalPause {
  /** The tick of the node's next round. */
  roundTick: number
  readonly stamps: Float64Array
  readonly beliefs: Uint8Array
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
}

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
    pausedMs: Number.NEGATIVE_INFINITY,
  }
  state.stamps[self] = env.generation()
  state.beliefs[self] = LIVE
  return state
}
