/**
 * Encodes timestamps as 16-bit ranks. Each member's timestamps are numbered in order, so they can be compared
 * without decoding. Members that stamp at the same times, as nearly all that start together do, share one
 * table; a member that deviates gets its own.
 */
import type { Lists } from './lists.ts'

/** Rank 0 is an unknown member, and 1 one that was removed. */
export const UNKNOWN_RANK = 0
export const REMOVED_RANK = 1
const FIRST = 2

/** Higher than every rank. */
const MAX_RANKS = 65_535

export interface Ranks {
  /** Changes whenever previously computed bounds may be invalid. */
  readonly version: number
  /** Returns the rank of a member's timestamp. This may shift the ranks of its other timestamps. */
  rankOf(member: number, stampMs: number): number
  stampMsOf(member: number, rank: number): number
  /** Writes each member's lowest rank that is not older than `ms`. */
  bound(ms: number, into: Uint16Array): void
  /** The same for one member. */
  boundOf(member: number, ms: number): number
}

/** The times at which a member stamps itself in the absence of faults. */
export interface RegularTimes {
  readonly table: number[]
  /** Extends the table to at least `ms`. */
  reach(ms: number): void
}

/**
 * Creates the ranks. `regularTimesOf` returns a member's regular stamp times, shared between members in
 * step. `shift` is called when a timestamp is inserted out of order, which increments the member's ranks from
 * there on.
 */
export function createRanks(
  nodes: number,
  regularTimesOf: (member: number) => RegularTimes,
  shift: (member: number, from: number) => void,
): Ranks {
  const regular = Array.from({ length: nodes }, (_, member) => regularTimesOf(member))
  /** By member: its own table, if it has one. */
  const own: (number[] | undefined)[] = new Array(nodes)
  /** By member: its highest rank so far. */
  const last = new Uint16Array(nodes).fill(FIRST - 1)
  let version = 0
  let latestBoundMs = Number.NEGATIVE_INFINITY

  const tableOf = (member: number, ms: number): number[] => {
    const table = own[member]
    if (table) return table
    const { table: shared, reach } = regular[member] as RegularTimes
    reach(ms)
    return shared
  }
  const boundOf = (member: number, ms: number): number => FIRST + lowerBound(tableOf(member, ms), ms)
  const use = (member: number, rank: number): number => {
    if (rank >= MAX_RANKS) throw new RangeError('there are more timestamps than numbers')
    last[member] = Math.max(last[member] as number, rank)
    return rank
  }

  return {
    get version() {
      return version
    },
    rankOf(member, stampMs) {
      const found = tableOf(member, stampMs)
      const index = lowerBound(found, stampMs)
      const rank = FIRST + index
      if (found[index] === stampMs) return use(member, rank)
      // Keep only the part of the shared table that the member has used.
      const table = own[member] ?? found.slice(0, (last[member] as number) + 1 - FIRST)
      own[member] = table
      const at = lowerBound(table, stampMs)
      const isBetween = at < table.length
      table.splice(at, 0, stampMs)
      if (isBetween || stampMs < latestBoundMs) version++
      if (isBetween) {
        shift(member, FIRST + at)
        last[member] = (last[member] as number) + 1
      }
      return use(member, FIRST + at)
    },
    stampMsOf: (member, rank) =>
      (own[member] ?? (regular[member] as RegularTimes).table)[rank - FIRST] as number,
    bound(ms, into) {
      latestBoundMs = Math.max(latestBoundMs, ms)
      let known: number[] | undefined
      let bound = 0
      for (let member = 0; member < nodes; member++) {
        const table = own[member] ?? (regular[member] as RegularTimes).table
        // Neighbouring members usually share a table.
        if (table !== known) bound = boundOf(member, ms)
        known = table
        into[member] = bound
      }
    },
    boundOf,
  }
}

/** Binary search for the first entry that is at least `ms`. */
function lowerBound(table: readonly number[], ms: number): number {
  let low = 0
  let high = table.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((table[middle] as number) < ms) low = middle + 1
    else high = middle
  }
  return low
}

/** Returns a lazily extended table of the times `timeOf(0)`, `timeOf(1)`, … */
export function regularTimes(timeOf: (index: number) => number): RegularTimes {
  const table = [timeOf(0)]
  return {
    table,
    reach(ms) {
      // A clock may be wrong by years, so the table is capped.
      while ((table.at(-1) as number) < ms && table.length < MAX_RANKS - FIRST)
        table.push(timeOf(table.length))
    },
  }
}

/** Clock readings to cache: nodes take turns running through all the ticks of a window. */
const CACHED_BOUNDS = 32

/**
 * Returns a cached lookup from a time to the list of each member's lowest rank that is not older. Nodes with
 * the same clock share these lists.
 */
export function createBounds(lists: Lists, ranks: Ranks, held: Set<number>): (ms: number) => number {
  const cache = Array.from({ length: CACHED_BOUNDS }, () => ({
    ms: Number.NaN,
    version: 0,
    list: lists.take(),
  }))
  for (const { list } of cache) held.add(list)
  let next = 0
  return (ms) => {
    const { version } = ranks
    const found = cache.find((each) => each.ms === ms && each.version === version)
    if (found) return found.list
    const oldest = cache[next] as (typeof cache)[number]
    next = (next + 1) % CACHED_BOUNDS
    ranks.bound(ms, lists.at(oldest.list))
    Object.assign(oldest, { ms, version })
    return oldest.list
  }
}
