/** Which nodes share a worker: a number of nodes says it all, so that the page knows it without asking the fleet. */

/** Above so many nodes, a worker for each would take long to start. */
const MOST_WORKERS = 64
const SHARDS = 4

/** In how many workers so many nodes run as a rule: each in its own, or, when they are many, in a few together. */
export function workersFor(nodes: number): number {
  return nodes > MOST_WORKERS ? SHARDS : nodes
}

/** The name of the worker in which a node runs as a rule. */
export function workerName(node: number, nodes: number): string {
  const shards = workersFor(nodes)
  return shardName(shardOf(node, nodes, shards), nodes, shards)
}

/** Which of so many shards hosts a node: each has a row of neighbours, and all rows are about as long. */
export function shardOf(node: number, nodes: number, shards: number): number {
  return Math.floor((node * shards) / nodes)
}

/** The nodes of a shard: from the first on, and before the end. */
export interface NodeRange {
  readonly first: number
  readonly end: number
}

/** Which nodes one of so many shards hosts. */
export function rangeOf(shard: number, nodes: number, shards: number): NodeRange {
  return { first: Math.ceil((shard * nodes) / shards), end: Math.ceil(((shard + 1) * nodes) / shards) }
}

/** A shard as one names it: by its only node, or by the first and the last. */
export function shardName(shard: number, nodes: number, shards: number): string {
  const { first, end } = rangeOf(shard, nodes, shards)
  return first === end - 1 ? `n${first}` : `n${first}–n${end - 1}`
}
