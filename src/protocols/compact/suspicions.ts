/** SWIM suspicion timers for large clusters. */
import { NEVER } from '../../core/clock.ts'
import { at, type ByMember, put } from '../swim/by-member.ts'
import type { SuspicionBounds } from '../swim/limits.ts'
import type { PackedSuspicions, Suspicion } from '../swim/suspicion.ts'
import {
  accusersAt,
  compactColumns,
  DEADLINE,
  dueIn,
  earliestDeadlineIn,
  KIND,
  NOBODY,
  removeSuspicionAt,
  START,
  type SuspicionColumns,
  suspicionIndex,
  WIDTH,
} from './suspicion-columns.ts'
import type { RowCursor } from './turn.ts'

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
    columns.members[index] = member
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
        index = columns.end++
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
