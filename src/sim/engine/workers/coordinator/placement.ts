/** Tracks which nodes run in which shard. */
import { shardOf } from '../../../core/shards.ts'

export interface Placement {
  /** The shard that a node is assigned to. */
  shardOf(node: number): number
  /** The nodes that have a process in a shard. */
  nodesIn(shard: number): ReadonlySet<number>
  /** Records that a node has a process. */
  add(node: number): void
  /** Records that a node's process ended. Returns false if it had none. */
  remove(node: number): boolean
  /** Groups items by the shard of their node. */
  sort<Item>(items: Iterable<Item>, nodeOf: (item: Item) => number): ReadonlyMap<number, readonly Item[]>
}

export function createPlacement(nodes: number, shards: number): Placement {
  const processes = Array.from({ length: shards }, () => new Set<number>())
  const homeOf = (node: number): number => shardOf(node, nodes, shards)
  const nodesIn = (shard: number): Set<number> => processes[shard] as Set<number>
  return {
    shardOf: homeOf,
    nodesIn,
    add: (node) => nodesIn(homeOf(node)).add(node),
    remove: (node) => nodesIn(homeOf(node)).delete(node),
    sort<Item>(items: Iterable<Item>, nodeOf: (item: Item) => number) {
      const sorted = new Map<number, Item[]>()
      for (const item of items) {
        const shard = homeOf(nodeOf(item))
        const others = sorted.get(shard)
        if (others) others.push(item)
        else sorted.set(shard, [item])
      }
      return sorted
    },
  }
}
