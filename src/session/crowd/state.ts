/** The state of the large-cluster session, its store and its undo history. */
import type { Scenario } from '../../sim/core/scenario.ts'
import type { GossipMode, SpreadTheory } from '../../sim/core/spread-theory.ts'
import type { BlockPosition } from '../../sim/engine/fast/belief-blocks.ts'
import type { RoundSample } from '../../sim/engine/fast/round-sample.ts'
import type { LostShard } from '../../sim/engine/workers/crowd/crowd-workers.ts'
import { createStore, type Watched } from '../store.ts'

/** The scenario and selection: everything that a link holds except the round. */
export interface CrowdView {
  readonly scenario: Scenario
  /** The focus member. */
  readonly member: number
  /** The selected node, whose messages and member list are shown. */
  readonly close: number | null
  /** The rounds after which the user began to follow a new timestamp. */
  readonly marks: readonly number[]
}

/** A cluster as it was before an action or restart. */
export interface CrowdHistoryEntry {
  readonly view: CrowdView
  /** Its last shown round. */
  readonly round: number
  /** Its samples up to that round; empty if they must be replayed. */
  readonly samples: readonly RoundSample[]
  /** Null if there is no theory for its gossip mode. */
  readonly gossipMode: GossipMode | null
  readonly shards: number
}

/** Progress towards a target round. */
export interface CrowdProgress {
  readonly round: number
  readonly until: number
}

export interface CrowdState extends CrowdView {
  /** The selected block of the belief matrix; null if the matrix is not shown. */
  readonly block: BlockPosition | null
  /** The focus member's samples by round, from round 0; empty until the nodes have started. */
  readonly samples: readonly RoundSample[]
  /** The index of the shown sample. */
  readonly shown: number
  /** The previously shown sample, which stays on screen until a new one arrives. */
  readonly left: RoundSample | null
  /** Whether the shown sample was reached by stepping forward from the previous one. */
  readonly isNext: boolean
  /** Progress towards the target round; null once it is reached. */
  readonly awaited: CrowdProgress | null
  /** The round being computed, if it is slow enough to mention; otherwise null. */
  readonly slowRound: number | null
  /** The backfill's progress. */
  readonly past: CrowdProgress | null
  /** The theoretical spread curve; null until it is computed, or if there is none. */
  readonly theory: SpreadTheory | null
  readonly playing: boolean
  /** The requested speed in rounds per second. */
  readonly perSecond: number
  /** The requested number of workers. */
  readonly shards: number
  /** The worker that was lost, if any. */
  readonly lost: LostShard | null
  /** After running out of memory: a node count that fits. */
  readonly fits: number | null
  /** The undo stack, latest last. */
  readonly history: readonly CrowdHistoryEntry[]
  /** The redo stack, latest last. Any other action clears it. */
  readonly undone: readonly CrowdHistoryEntry[]
}

/** Returns the sample on screen, or null if there is none yet. */
export function shownSampleOf({ samples, shown, left }: CrowdState): RoundSample | null {
  return samples[shown] ?? left
}

/** Whether the workers have ended and must be restarted to continue. */
export function hasStopped({ lost, fits }: CrowdState): boolean {
  return lost !== null || fits !== null
}

/** Adds a mark in sorted order, since a link or an action in the past may have left later ones. */
export function withMark(marks: readonly number[], round: number): readonly number[] {
  return [...new Set([...marks, round])].sort((a, b) => a - b)
}

/** Above this live fraction, the remaining suspicions hardly affect the spread. */
export const CONVERGED_FRACTION = 0.99
/** Older samples are dropped. One of 10,000 nodes takes 80 kB. */
export const MAX_ROUND_SAMPLES = 1200

/** Appends a sample, and shows it if the latest one was being shown. */
export function appendSample(
  { samples: before, shown }: CrowdState,
  sample: RoundSample,
): Partial<CrowdState> {
  const samples = [...before, sample].slice(-MAX_ROUND_SAMPLES)
  if (shown === before.length - 1) return { samples, shown: samples.length - 1, isNext: samples.length > 1 }
  // Keep showing the same round when the oldest sample is dropped.
  return { samples, shown: Math.max(0, shown - (before.length + 1 - samples.length)) }
}

export interface CrowdStore extends Watched<{ readonly state: CrowdState | null }> {
  state(): CrowdState | null
  /** Merges a partial state. Does nothing while there is no cluster. */
  change(part: Partial<CrowdState>): void
  /** Replaces the whole state. */
  renew(state: CrowdState): void
}

export function createCrowdStore(): CrowdStore {
  const { get, set, watch } = createStore<{ readonly state: CrowdState | null }>({ state: null })
  return {
    get,
    watch,
    state: () => get().state,
    change(part) {
      const { state } = get()
      if (state) set({ state: { ...state, ...part } })
    },
    renew: (state) => set({ state }),
  }
}

/** The maximum number of undo steps. */
export const MAX_CROWD_HISTORY = 64

/**
 * Appends the current cluster to a history. `round` is its last shown round. Only the newest entry keeps its
 * samples, which can take 100 MB; older ones are replayed from the start.
 */
export function pushCrowdHistory(
  history: readonly CrowdHistoryEntry[],
  state: CrowdState,
  round: number,
  gossipMode: GossipMode | null,
): readonly CrowdHistoryEntry[] {
  const { scenario, member, close, marks, shards, samples } = state
  const view: CrowdView = { scenario, member, close, marks }
  const older = history.slice(1 - MAX_CROWD_HISTORY).map((one) => ({ ...one, samples: [] }))
  // Samples that start late, as during a backfill, would never be completed.
  return [...older, { view, round, gossipMode, shards, samples: samples[0]?.round === 0 ? samples : [] }]
}
