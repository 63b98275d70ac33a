/** Assigns nodes to workers. */
import type { Scenario } from './scenario.ts'

/** Above this many nodes, a worker per node takes too long to start. */
const MAX_WORKERS = 64
/** Each worker compiles the interpreter anew, and its heap grows in a message storm. */
const MAX_SCRIPT_WORKERS = 12
const SHARDS = 4

/** Returns the default number of workers: one per node, or a few shards for a larger cluster. */
export function workersFor({ nodes, code }: Scenario): number {
  return nodes > (code ? MAX_SCRIPT_WORKERS : MAX_WORKERS) ? SHARDS : nodes
}

/** Returns the shard that hosts a node. Shards are contiguous ranges of about equal size. */
export function shardOf(node: number, nodes: number, shards: number): number {
  return Math.floor((node * shards) / nodes)
}

/** The nodes of a shard; `end` is exclusive. */
export interface NodeRange {
  readonly first: number
  readonly end: number
}

/** Returns the nodes that a shard hosts. */
export function shardRange(shard: number, nodes: number, shards: number): NodeRange {
  return { first: Math.ceil((shard * nodes) / shards), end: Math.ceil(((shard + 1) * nodes) / shards) }
}

/** Returns a shard's display name, such as "n3" or "n0–n63". */
export function shardName(shard: number, nodes: number, shards: number): string {
  const { first, end } = shardRange(shard, nodes, shards)
  return first === end - 1 ? `n${first}` : `n${first}–n${end - 1}`
}
