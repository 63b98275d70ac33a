/** SWIM suspicion timers for large clusters. */
import { NEVER } from '../../core/time/clock.ts'
import { at, type ByMember, put } from '../swim/by-member.ts'
import type { SuspicionBounds } from '../swim/limits.ts'
import type { PackedSuspicions, Suspicion } from '../swim/suspicion.ts'
import type { RowCursor } from './rows.ts'

/** The suspicions of all nodes, seen through the current row. */
export interface RowSuspicions extends PackedSuspicions {
  /** Clears the row's suspicions and sets the maximum number of accusers per suspicion. */
  clear(max: number): void
}

/** Marks a cached earliest deadline as invalid. */
const UNKNOWN = -1

/**
 * Creates the store. Two frequent queries bypass the columns: `settled` flags the members whose suspicion
 * needs no more confirmations, and each row's earliest deadline is cached.
 */
export function createSuspicions(nodes: number, cursor: RowCursor, settled: ByMember): RowSuspicions {
  /** By row. Most nodes suspect no one most of the time. */
  const rows: (SuspicionColumns | undefined)[] = new Array(nodes).fill(undefined)
  const firsts = new Int32Array(nodes).fill(NEVER)
  /** Interned timeout bounds. */
  const kinds: SuspicionBounds[] = []
  const kindOf = new Map<SuspicionBounds, number>()
  let max = 1

  const write = (columns: SuspicionColumns, index: number, suspicion: Suspicion): void => {
    const { member, bounds, startTick, deadlineTick, accusers } = suspicion
    const kind = kindOf.get(bounds) ?? kinds.push(bounds) - 1
    kindOf.set(bounds, kind)
    columns.numbers[WIDTH * index + START] = startTick
    columns.numbers[WIDTH * index + DEADLINE] = deadlineTick
    columns.numbers[WIDTH * index + KIND] = kind
    for (let i = 0; i < max; i++) columns.accusers[index * max + i] = accusers[i] ?? NOBODY
    put(settled, member, accusers.length > bounds.confirmations ? 1 : 0)
  }
  /** Invalidates the cached earliest deadline if it belongs to this entry. */
  const invalidateFirst = (columns: SuspicionColumns, index: number): void => {
    if (columns.numbers[WIDTH * index + DEADLINE] === firsts[cursor.row]) firsts[cursor.row] = UNKNOWN
  }
  const columnsHere = (): SuspicionColumns => {
    const columns = rows[cursor.row]
    if (columns && columns.end < columns.members.length) return columns
    const next = compactColumns(columns, max)
    rows[cursor.row] = next
    return next
  }
  const firstDeadline = (): number => {
    if (firsts[cursor.row] === UNKNOWN) firsts[cursor.row] = earliestDeadlineIn(rows[cursor.row])
    return firsts[cursor.row] as number
  }

  return {
    get size() {
      return rows[cursor.row]?.count ?? 0
    },
    keys: () => dueIn(rows[cursor.row], NEVER),
    clear(accusers) {
      max = accusers
      rows[cursor.row] = undefined
      firsts[cursor.row] = NEVER
    },
    get(member) {
      const columns = rows[cursor.row]
      const index = suspicionIndex(columns, member)
      if (columns === undefined || index < 0) return undefined
      const { numbers, accusers } = columns
      return {
        member,
        bounds: kinds[numbers[WIDTH * index + KIND] as number] as SuspicionBounds,
        startTick: numbers[WIDTH * index + START] as number,
        deadlineTick: numbers[WIDTH * index + DEADLINE] as number,
        accusers: accusersAt(accusers, index * max, max),
      }
    },
    set(member, suspicion) {
      let columns = rows[cursor.row]
      let index = suspicion.accusers.length === 1 ? -1 : suspicionIndex(columns, member)
      if (columns === undefined || index < 0) {
        columns = columnsHere()
        index = appendMember(columns, member)
        columns.count++
      } else invalidateFirst(columns, index)
      const first = firsts[cursor.row] as number
      if (first !== UNKNOWN) firsts[cursor.row] = Math.min(first, suspicion.deadlineTick)
      write(columns, index, suspicion)
    },
    delete(member) {
      const columns = rows[cursor.row]
      const index = suspicionIndex(columns, member)
      if (columns === undefined || index < 0) return false
      invalidateFirst(columns, index)
      put(settled, member, 0)
      removeSuspicionAt(columns, index)
      if (columns.count === 0) rows[cursor.row] = undefined
      return true
    },
    acceptsAccuser(member, accuser) {
      if (at(settled, member) === 1) return false
      const columns = rows[cursor.row]
      const index = suspicionIndex(columns, member)
      for (let i = 0; i < max; i++) if (columns?.accusers[index * max + i] === accuser) return false
      return true
    },
    firstDeadline,
    dueAt: (tick) => dueIn(rows[cursor.row], tick),
  }
}

// One node's suspicions in columnar form, oldest first.

/** One node's suspicions. Entries lie between `begin` and `end`, with gaps where a suspicion has ended. */
export interface SuspicionColumns {
  members: Uint16Array
  /** Per entry: the start tick, the deadline and the index of its timeout bounds. */
  numbers: Int32Array
  accusers: Uint16Array
  begin: number
  end: number
  count: number
  /** A hash table of the entries by member, with linear probing. A slot holds an index plus one, or 0. */
  slots: Uint16Array
}

const [START, DEADLINE, KIND] = [0, 1, 2]
const WIDTH = 3
/** Marks a gap or a missing accuser. */
export const NOBODY = 65_535
const MIN_CAPACITY = 4

/** Returns the member's index, or −1 if it is not suspected. */
export function suspicionIndex(columns: SuspicionColumns | undefined, member: number): number {
  if (columns === undefined) return -1
  return (columns.slots[slotOf(columns, member)] as number) - 1
}

/** Adds an entry for a member that has none, and returns its index. */
export function appendMember(columns: SuspicionColumns, member: number): number {
  const index = columns.end++
  columns.slots[slotOf(columns, member)] = index + 1
  columns.members[index] = member
  return index
}

/** Returns the member's slot, or the empty one where it belongs. Removed entries keep theirs until compaction. */
function slotOf({ slots, members }: SuspicionColumns, member: number): number {
  // Suspects are often consecutive; the multiplication spreads them out.
  let slot = (Math.imul(member, 0x9e3779b1) >>> 1) % slots.length
  while (slots[slot] !== 0 && members[(slots[slot] as number) - 1] !== member)
    slot = (slot + 1) % slots.length
  return slot
}

/** Removes the entry at an index. */
export function removeSuspicionAt(columns: SuspicionColumns, index: number): void {
  columns.members[index] = NOBODY
  columns.count--
  while (columns.begin < columns.end && columns.members[columns.begin] === NOBODY) columns.begin++
}

/** Returns the earliest deadline, or NEVER. */
function earliestDeadlineIn(columns: SuspicionColumns | undefined): number {
  let first = NEVER
  if (columns === undefined) return first
  const { members, numbers, begin, end } = columns
  for (let index = begin; index < end; index++)
    if (members[index] !== NOBODY) first = Math.min(first, numbers[WIDTH * index + DEADLINE] as number)
  return first
}

/** Returns the members whose suspicions have timed out by `tick`. */
function dueIn(columns: SuspicionColumns | undefined, tick: number): readonly number[] {
  const due: number[] = []
  if (columns === undefined) return due
  const { members, numbers, begin, end } = columns
  for (let index = begin; index < end; index++)
    if (members[index] !== NOBODY && (numbers[WIDTH * index + DEADLINE] as number) <= tick)
      due.push(members[index] as number)
  return due
}

/** Returns up to `max` accusers, starting at index `first`. */
export function accusersAt(accusers: Uint16Array, first: number, max: number): number[] {
  const found: number[] = []
  for (let i = first; i < first + max && accusers[i] !== NOBODY; i++) found.push(accusers[i] as number)
  return found
}

/** Returns a copy without gaps and with spare capacity. */
export function compactColumns(old: SuspicionColumns | undefined, max: number): SuspicionColumns {
  const count = old?.count ?? 0
  const capacity = MIN_CAPACITY + count + (count >> 1)
  const columns: SuspicionColumns = {
    members: new Uint16Array(capacity),
    numbers: new Int32Array(WIDTH * capacity),
    accusers: new Uint16Array(max * capacity),
    begin: 0,
    end: 0,
    count,
    slots: new Uint16Array(capacity + (capacity >> 2)),
  }
  if (old === undefined) return columns
  for (let index = old.begin; index < old.end; index++) {
    if (old.members[index] === NOBODY) continue
    const next = appendMember(columns, old.members[index] as number)
    for (let i = 0; i < WIDTH; i++)
      columns.numbers[WIDTH * next + i] = old.numbers[WIDTH * index + i] as number
    for (let i = 0; i < max; i++) columns.accusers[max * next + i] = old.accusers[max * index + i] as number
  }
  return columns
}
