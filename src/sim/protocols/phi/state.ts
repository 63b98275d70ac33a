/**
 * The parameters and node state of the φ accrual protocol. Arrays are by member index; times are monotonic
 * ms.
 */
import { ABSENT, LIVE, UNKNOWN } from '../../core/belief.ts'
import type { SettingsOf } from '../../core/cluster-parameters.ts'
import { choice, number, type Params, valueIn } from '../../core/parameter.ts'
import { FORM, PHI_BOUNDS } from '../../core/phi-parameters.ts'
import type { Env, NodeState } from '../../core/protocol.ts'
import { MAX_FUTURE } from '../parts/max-skew.ts'
import { type Arrivals, emptyArrivals, type LocalPause } from './arrivals.ts'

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

// The parameters of the φ accrual protocol.

const YEAR_MS = 31_536_000_000
const LONGEST_MS = 1_000_000_000

export const PHI_SETTINGS = [
  FORM,
  choice('carrier', ['gossip', 'direct'], { default: 'gossip' }),
  choice('exchange', ['push', 'push-pull'], { default: 'push-pull' }),
  number('fanout', { unit: 'count', default: 1, minimum: 1, maximum: 64 }),
  ...PHI_BOUNDS,
  {
    ...MAX_FUTURE,
    default: (earlier: Params) => (valueIn(earlier, FORM) === 'cassandra' ? YEAR_MS : 0),
    maximum: YEAR_MS,
  },
  // chitchat: the grace period for dead members.
  number('graceMs', {
    unit: 'ms',
    default: 86_400_000,
    minimum: 1,
    maximum: LONGEST_MS,
    rare: true,
    applies: (earlier) => valueIn(earlier, FORM) === 'chitchat',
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
]

type PhiSettings = SettingsOf<typeof PHI_SETTINGS>
