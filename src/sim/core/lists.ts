/** Grouping and searching of lists. */

/** Returns the values in ascending order, without repeats. */
export const distinct = (values: readonly number[]): number[] => [...new Set(values)].sort((a, b) => a - b)

/** Returns the largest item, or the first one on a tie. */
export function largest<T>(items: readonly T[], size: (item: T) => number): T | undefined {
  const sizes = items.map(size)
  return items[sizes.indexOf(sizes.reduce((a, b) => Math.max(a, b), -Infinity))]
}

/** Returns the first item between two times, inclusive. The list must be sorted by time. */
export function firstBetween<T extends { readonly timeMs: number }>(
  list: readonly T[] | undefined,
  fromMs: number,
  toMs = Infinity,
): T | undefined {
  const first = list?.[indexFrom(list, fromMs)]
  return first && first.timeMs <= toMs ? first : undefined
}

/** Returns the index of the first item at or after a time, by binary search. The list must be sorted by time. */
export function indexFrom(items: readonly { readonly timeMs: number }[], fromMs: number): number {
  let [low, high] = [0, items.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((items[middle]?.timeMs as number) < fromMs) low = middle + 1
    else high = middle
  }
  return low
}

/** Like `Map.groupBy`, which is missing in the oldest browsers that the page supports. */
export function groupBy<T, K>(items: readonly T[], keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>()
  for (const item of items) {
    const key = keyOf(item)
    const group = groups.get(key)
    if (group) group.push(item)
    else groups.set(key, [item])
  }
  return groups
}
