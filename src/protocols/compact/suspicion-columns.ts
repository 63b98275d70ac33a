/** One node's suspicions in columnar form, oldest first. */
import { NEVER } from '../../core/clock.ts'

/** One node's suspicions. Entries lie between `begin` and `end`, with gaps where a suspicion has ended. */
export interface SuspicionColumns {
  members: Uint16Array
  /** Per entry: the start tick, the deadline and the index of its timeout bounds. */
  numbers: Int32Array
  accusers: Uint16Array
  begin: number
  end: number
  count: number
  /** The index found by the last lookup. */
  asked: number
}

export const [START, DEADLINE, KIND] = [0, 1, 2]
export const WIDTH = 3
/** Marks a gap or a missing accuser. */
export const NOBODY = 65_535
const MIN_CAPACITY = 4

/** Returns the member's index, or −1 if it is not suspected. */
export function suspicionIndex(columns: SuspicionColumns | undefined, member: number): number {
  if (columns === undefined) return -1
  // The same member is usually looked up several times in a row.
  if (columns.members[columns.asked] === member) return columns.asked
  const index = columns.members.indexOf(member, columns.begin)
  if (index < 0 || index >= columns.end) return -1
  columns.asked = index
  return index
}

/** Removes the entry at an index. */
export function removeSuspicionAt(columns: SuspicionColumns, index: number): void {
  columns.members[index] = NOBODY
  columns.count--
  while (columns.begin < columns.end && columns.members[columns.begin] === NOBODY) columns.begin++
}

/** Returns the earliest deadline, or NEVER. */
export function earliestDeadlineIn(columns: SuspicionColumns | undefined): number {
  let first = NEVER
  if (columns === undefined) return first
  const { members, numbers, begin, end } = columns
  for (let index = begin; index < end; index++)
    if (members[index] !== NOBODY) first = Math.min(first, numbers[WIDTH * index + DEADLINE] as number)
  return first
}

/** Returns the members whose suspicions have timed out by `tick`. */
export function dueIn(columns: SuspicionColumns | undefined, tick: number): readonly number[] {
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
    asked: 0,
  }
  if (old === undefined) return columns
  for (let index = old.begin; index < old.end; index++) {
    if (old.members[index] === NOBODY) continue
    const next = columns.end++
    columns.members[next] = old.members[index] as number
    for (let i = 0; i < WIDTH; i++)
      columns.numbers[WIDTH * next + i] = old.numbers[WIDTH * index + i] as number
    for (let i = 0; i < max; i++) columns.accusers[max * next + i] = old.accusers[max * index + i] as number
  }
  return columns
}
