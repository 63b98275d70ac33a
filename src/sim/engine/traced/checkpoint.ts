/** Snapshots of the whole engine, from which past rounds can be replayed. */
import type { NodeState } from '../../core/protocol.ts'
import type { HostSnapshot } from '../node/host.ts'
import type { CoordinatorSnapshot } from './coordinator.ts'

/** The engine's state between two rounds, as plain data. */
export interface Checkpoint {
  readonly coordinator: CoordinatorSnapshot
  /** By node; null where the node is down. */
  readonly hosts: readonly (HostSnapshot | null)[]
  /** By node: the final state of its previous process, or null. Never mutated. */
  readonly memories: readonly (NodeState | null)[]
}

/**
 * Rounds between checkpoints. Each checkpoint briefly stalls the cluster, and the rounds after one are quick
 * to replay on one thread.
 */
export const CHECKPOINT_ROUNDS = 64

const BUDGET_BYTES = 64 * 1024 * 1024
/** Approximate heap size of a checkpoint: member lists grow with pairs, the rest with nodes. */
const BYTES_PER_PAIR = 40
const BYTES_PER_NODE = 2000

/** Returns the snapshots of the nodes that are up, by node. */
export function liveHostSnapshots({ hosts }: Pick<Checkpoint, 'hosts'>): ReadonlyMap<number, HostSnapshot> {
  return new Map(hosts.flatMap((snapshot, node) => (snapshot === null ? [] : [[node, snapshot]])))
}

/** The checkpoints of a run, ordered by tick. */
export interface Checkpoints {
  add(checkpoint: Checkpoint): void
  /** The latest one at or before a tick. */
  nearest(tick: number): Checkpoint | undefined
  /** Discards the checkpoints after a tick. */
  cut(tick: number): void
}

/** Creates a checkpoint store that thins out older entries to stay within its memory budget. */
export function createCheckpoints(nodes: number): Checkpoints {
  const capacity = Math.max(8, Math.floor(BUDGET_BYTES / (nodes * (nodes * BYTES_PER_PAIR + BYTES_PER_NODE))))
  let stored: Checkpoint[] = []
  return {
    add(checkpoint) {
      stored.push(checkpoint)
      // Drop every second checkpoint of the older half. The first stays so that every round remains
      // reachable.
      if (stored.length > capacity)
        stored = stored.filter((_, i) => i === 0 || i > stored.length / 2 || i % 2 === 0)
    },
    nearest: (tick) => stored.findLast((checkpoint) => checkpoint.coordinator.now <= tick),
    cut(tick) {
      stored = stored.filter((checkpoint) => checkpoint.coordinator.now <= tick)
    },
  }
}
