/**
 * Member lists for large clusters: rows of 16-bit ranks, one per member, in a single block of memory. Higher
 * is newer, so lists merge by maximum; 0 means no entry.
 */
import type { NodeRange } from '../../core/shards.ts'

/** Whole-list operations. Lists are given as byte offsets, and `length` is in bytes. */
export interface ListOps {
  /** Copies each entry of `theirs` that is newer than `mine` and not older than `oldest`. */
  merge(mine: number, theirs: number, oldest: number, length: number): void
  /** Copies a list without the entries older than `oldest`. Returns how many remain. */
  copy(from: number, to: number, oldest: number, length: number): number
  /** Returns the member with `before` non-empty entries ahead of it. The list must have that many. */
  nth(list: number, before: number): number
}

/** Growable memory. Growing replaces `buffer`. */
export interface ListMemory {
  readonly buffer: ArrayBuffer
  grow(pages: number): number
}

export interface Lists {
  /**
   * Returns a view of a list, valid until the next `take`. A node's own list has the node's index as its id.
   */
  at(list: number): Uint16Array
  /** Read and write one entry, without allocating a view. */
  get(list: number, member: number): number
  set(list: number, member: number, rank: number): void
  merge(mine: number, theirs: number, oldest: number): void
  copy(from: number, to: number, oldest: number): number
  nth(list: number, before: number): number
  /** Allocates a list. Its contents are not cleared. */
  take(): number
  /** Increments the member's rank wherever it is at least `from`, in all lists including those in flight. */
  shift(member: number, from: number): void
}

/** The size of a memory page, in bytes. */
export const PAGE = 65_536
const BYTES_PER_NUMBER = 2
/** Bytes processed per step. */
const STEP = 16
/** The most recently allocated lists may not be referenced by anything yet. */
const RECENT = 100
/** Lists reserved beyond one per node and one in flight per node. */
const SPARE = 2 * RECENT

/**
 * Returns the pages that a cluster or shard needs initially. The first shard needs more, because all nodes
 * start by calling the seeds.
 */
export function pagesFor(nodes: number, { first, end }: NodeRange = { first: 0, end: nodes }): number {
  const inFlight = first === 0 ? nodes : end - first
  return Math.ceil(((end - first + inFlight + SPARE) * lengthOf(nodes)) / PAGE)
}

/**
 * Creates the lists in `memory`, which must have `pagesFor` pages. When none is free, `used` reports those in
 * use besides the nodes' own. A shard stores only the lists of its range.
 */
export function createLists(
  nodes: number,
  memory: ListMemory,
  ops: ListOps,
  used: () => Iterable<number>,
  { first, end }: NodeRange = { first: 0, end: nodes },
): Lists {
  const recent: number[] = []
  const length = lengthOf(nodes)
  const width = length / BYTES_PER_NUMBER
  /** The padding is 0 in every list, so `copy` always counts it as kept. */
  const padding = width - nodes
  let entries = new Uint16Array(memory.buffer)
  const free: number[] = []
  const startOf = (list: number): number => (list - first) * length
  const nextId = (): number => first + Math.floor(memory.buffer.byteLength / length)
  const reclaim = (): void => {
    const taken = new Set([...recent, ...used()])
    for (let list = nextId() - 1; list >= end; list--) if (!taken.has(list)) free.push(list)
    if (free.length > SPARE) return
    const before = nextId()
    memory.grow(Math.ceil((Math.ceil((end - first) / 4 + SPARE) * length) / PAGE))
    entries = new Uint16Array(memory.buffer)
    for (let list = nextId() - 1; list >= before; list--) free.push(list)
  }
  const at = (list: number): Uint16Array =>
    entries.subarray((list - first) * width, (list - first) * width + nodes)
  return {
    at,
    get: (list, member) => entries[(list - first) * width + member] as number,
    set(list, member, rank) {
      entries[(list - first) * width + member] = rank
    },
    merge: (mine, theirs, oldest) => ops.merge(startOf(mine), startOf(theirs), startOf(oldest), length),
    copy: (from, to, oldest) => ops.copy(startOf(from), startOf(to), startOf(oldest), length) - padding,
    nth: (list, before) => ops.nth(startOf(list), before),
    take() {
      if (free.length === 0) reclaim()
      const list = free.pop() as number
      if (recent.push(list) > RECENT) recent.shift()
      return list
    },
    shift(member, from) {
      // Includes unused lists, because finding them would take longer.
      for (let index = member; index < entries.length; index += width)
        if ((entries[index] as number) >= from) entries[index] = (entries[index] as number) + 1
    },
  }
}

function lengthOf(nodes: number): number {
  return Math.ceil((nodes * BYTES_PER_NUMBER) / STEP) * STEP
}

/** The plain JavaScript implementation: the fallback, and the reference for the faster ones. */
export function createPlainListOps(memory: Pick<ListMemory, 'buffer'>): ListOps {
  const listAt = (list: number, length?: number): Uint16Array =>
    new Uint16Array(memory.buffer, list, length === undefined ? undefined : length / BYTES_PER_NUMBER)
  return {
    merge(mine, theirs, oldest, length) {
      const [known, received, bounds] = [listAt(mine, length), listAt(theirs, length), listAt(oldest, length)]
      for (let member = 0; member < known.length; member++) {
        const rank = received[member] as number
        if (rank > (known[member] as number) && rank >= (bounds[member] as number)) known[member] = rank
      }
    },
    copy(from, to, oldest, length) {
      const [known, copied, bounds] = [listAt(from, length), listAt(to, length), listAt(oldest, length)]
      let left = 0
      for (let member = 0; member < known.length; member++) {
        const isKept = (known[member] as number) >= (bounds[member] as number)
        copied[member] = isKept ? (known[member] as number) : 0
        if (isKept) left++
      }
      return left
    },
    nth(list, before) {
      const entries = listAt(list)
      let member = 0
      for (let left = before; ; member++) if (entries[member] !== 0 && left-- === 0) return member
    },
  }
}
