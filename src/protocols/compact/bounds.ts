import type { Lists } from './lists.ts'
import type { Numbering } from './numbering.ts'

/** Clock readings to cache: nodes take turns running through all the ticks of a window. */
const CACHED_BOUNDS = 32

/**
 * Returns a cached lookup from a time to the list of each member's lowest rank that is not older. Nodes with
 * the same clock share these lists.
 */
export function createBounds(lists: Lists, numbering: Numbering, held: Set<number>): (ms: number) => number {
  const cache = Array.from({ length: CACHED_BOUNDS }, () => ({
    ms: Number.NaN,
    edition: 0,
    list: lists.take(),
  }))
  for (const { list } of cache) held.add(list)
  let next = 0
  return (ms) => {
    const { edition } = numbering
    const found = cache.find((each) => each.ms === ms && each.edition === edition)
    if (found) return found.list
    const oldest = cache[next] as (typeof cache)[number]
    next = (next + 1) % CACHED_BOUNDS
    numbering.bound(ms, lists.at(oldest.list))
    Object.assign(oldest, { ms, edition })
    return oldest.list
  }
}
