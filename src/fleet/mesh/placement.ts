import { shardOf } from '../../core/shards.ts'

/** Which nodes run in which shard. */
export interface Placement {
  /** Where a node runs whenever it does. */
  shardOf(node: number): number
  /** The nodes that have a process in a shard. */
  nodesIn(shard: number): ReadonlySet<number>
  /** The process of a node begins, if it has none. */
  add(node: number): void
  /** It ends; false when there was none. */
  remove(node: number): boolean
  /** What concerns some nodes, shard by shard. */
  sort<Item>(items: Iterable<Item>, nodeOf: (item: Item) => number): ReadonlyMap<number, readonly Item[]>
}

/** So many nodes in so many shards, and none has a process. */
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
