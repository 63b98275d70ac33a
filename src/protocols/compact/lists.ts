/**
 * Member lists of thousands: each is a row of 16-bit numbers, one a member, in memory that all of them share. Larger is
 * newer, so that a list is merged by maximum; 0 is nothing.
 */
import type { NodeRange } from '../../core/shards.ts'

/** What is done to whole lists. Each is named by where it begins, in bytes; the length is in bytes, too. */
export interface ListWork {
  /** Takes over what is newer in another list, and not older than a third one says. */
  merge(mine: number, theirs: number, oldest: number, length: number): void
  /** Copies a list without what is older than another one says, and answers how many numbers are left in it. */
  copy(from: number, to: number, oldest: number, length: number): number
  /** The member whose number is there when so many others come before it; the list must have as many. */
  nth(list: number, before: number): number
}

/** Memory that can grow; its buffer is another one then. */
export interface ListMemory {
  readonly buffer: ArrayBuffer
  grow(pages: number): number
}

export interface Lists {
  /** A list by its name: those of the nodes have their numbers. It holds until another is asked for. */
  at(list: number): Uint16Array
  merge(mine: number, theirs: number, oldest: number): void
  copy(from: number, to: number, oldest: number): number
  nth(list: number, before: number): number
  /** A list that nobody uses. What it holds is left over from before. */
  take(): number
  /** In all lists, those under way among them, makes a member's number one larger if it is at least `from`. */
  shift(member: number, from: number): void
}

/** What a page of memory has, in bytes. */
export const PAGE = 65_536
const BYTES_PER_NUMBER = 2
/** So many bytes are worked on at a time. */
const STEP = 16
/** Lists that were taken so lately may be in nobody's hands yet. */
const RECENT = 100
/** What else is there beside a list for each node and one under way from each. */
const SPARE = 2 * RECENT

/** How much memory the lists of so many nodes take at first, or those of a shard. All begin by calling the seeds, which the first has. */
export function pagesFor(nodes: number, { first, end }: NodeRange = { first: 0, end: nodes }): number {
  const underWay = first === 0 ? nodes : end - first
  return Math.ceil(((end - first + underWay + SPARE) * lengthOf(nodes)) / PAGE)
}

/**
 * Lists for so many nodes in memory that has `pagesFor` them. `used` is asked for the lists that are in use beside the
 * nodes' own, when room runs out. A shard has the lists of its range alone.
 */
export function createLists(
  nodes: number,
  memory: ListMemory,
  work: ListWork,
  used: () => Iterable<number>,
  { first, end }: NodeRange = { first: 0, end: nodes },
): Lists {
  const recent: number[] = []
  const length = lengthOf(nodes)
  const width = length / BYTES_PER_NUMBER
  /** What rounds a list up to whole steps is 0 in all of them, and so is never older than that. */
  const padding = width - nodes
  let numbers = new Uint16Array(memory.buffer)
  const free: number[] = []
  const startOf = (list: number): number => (list - first) * length
  const nextName = (): number => first + Math.floor(memory.buffer.byteLength / length)
  const findRoom = (): void => {
    const taken = new Set([...recent, ...used()])
    for (let list = nextName() - 1; list >= end; list--) if (!taken.has(list)) free.push(list)
    if (free.length > SPARE) return
    const before = nextName()
    memory.grow(Math.ceil((Math.ceil((end - first) / 4 + SPARE) * length) / PAGE))
    numbers = new Uint16Array(memory.buffer)
    for (let list = nextName() - 1; list >= before; list--) free.push(list)
  }
  const at = (list: number): Uint16Array =>
    numbers.subarray((list - first) * width, (list - first) * width + nodes)
  return {
    at,
    merge: (mine, theirs, oldest) => work.merge(startOf(mine), startOf(theirs), startOf(oldest), length),
    copy: (from, to, oldest) => work.copy(startOf(from), startOf(to), startOf(oldest), length) - padding,
    nth: (list, before) => work.nth(startOf(list), before),
    take() {
      if (free.length === 0) findRoom()
      const list = free.pop() as number
      if (recent.push(list) > RECENT) recent.shift()
      return list
    },
    shift(member, from) {
      // Also in those that nobody uses: to find out which these are takes longer.
      for (let place = member; place < numbers.length; place += width)
        if ((numbers[place] as number) >= from) numbers[place] = (numbers[place] as number) + 1
    },
  }
}

function lengthOf(nodes: number): number {
  return Math.ceil((nodes * BYTES_PER_NUMBER) / STEP) * STEP
}

/** Does it number by number, wherever that is all there is. It is what others are held against. */
export function createPlainWork(memory: Pick<ListMemory, 'buffer'>): ListWork {
  const listAt = (list: number, length?: number): Uint16Array =>
    new Uint16Array(memory.buffer, list, length === undefined ? undefined : length / BYTES_PER_NUMBER)
  return {
    merge(mine, theirs, oldest, length) {
      const [known, said, bounds] = [listAt(mine, length), listAt(theirs, length), listAt(oldest, length)]
      for (let member = 0; member < known.length; member++) {
        const number = said[member] as number
        if (number > (known[member] as number) && number >= (bounds[member] as number)) known[member] = number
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
      const numbers = listAt(list)
      let member = 0
      for (let left = before; ; member++) if (numbers[member] !== 0 && left-- === 0) return member
    },
  }
}
