/** The suspicions of thousands. */
import { NEVER } from '../../core/clock.ts'
import { at, type ByMember, put } from '../swim/by-member.ts'
import type { SuspicionBounds } from '../swim/limits.ts'
import type { PackedSuspicions, Suspicion } from '../swim/suspicion.ts'
import {
  accusersAt,
  type Columns,
  DEADLINE,
  dueIn,
  firstOf,
  KIND,
  movedTogether,
  NOBODY,
  placeOf,
  START,
  strikeOut,
  WIDTH,
} from './suspicion-columns.ts'
import type { RowTurn } from './turn.ts'

/** The suspicions of all members, as those of whose turn it is. */
export interface TurnedSuspicions extends PackedSuspicions {
  /** Nobody is suspected any more, nor will be by more than `most` at a time. */
  clear(most: number): void
}

/** Stands where nobody knows any more when the first has lasted long enough. */
const UNKNOWN = -1

/**
 * Nobody is suspected yet. In `settled` is written down whom it is no use to accuse again, since that is what is heard most
 * of all; and when the first of them has lasted long enough is looked up without any of the rest, since that is asked most.
 */
export function createSuspicions(nodes: number, turn: RowTurn, settled: ByMember): TurnedSuspicions {
  /** By row; most members suspect nobody, most of the time. */
  const rows: (Columns | undefined)[] = new Array(nodes).fill(undefined)
  const firsts = new Int32Array(nodes).fill(NEVER)
  /** Patience of one kind is written down once. */
  const kinds: SuspicionBounds[] = []
  const kindOf = new Map<SuspicionBounds, number>()
  let most = 1

  const write = (columns: Columns, place: number, suspicion: Suspicion): void => {
    const { member, patience, startTick, deadlineTick, accusers } = suspicion
    const kind = kindOf.get(patience) ?? kinds.push(patience) - 1
    kindOf.set(patience, kind)
    columns.members[place] = member
    columns.numbers[WIDTH * place + START] = startTick
    columns.numbers[WIDTH * place + DEADLINE] = deadlineTick
    columns.numbers[WIDTH * place + KIND] = kind
    for (let i = 0; i < most; i++) columns.accusers[place * most + i] = accusers[i] ?? NOBODY
    put(settled, member, accusers.length > patience.confirmations ? 1 : 0)
  }
  /** Forgets when the first has lasted long enough, if it is the one at this place. */
  const forgetFirst = (columns: Columns, place: number): void => {
    if (columns.numbers[WIDTH * place + DEADLINE] === firsts[turn.row]) firsts[turn.row] = UNKNOWN
  }
  const columnsHere = (): Columns => {
    const columns = rows[turn.row]
    if (columns && columns.end < columns.members.length) return columns
    const next = movedTogether(columns, most)
    rows[turn.row] = next
    return next
  }
  const firstDeadline = (): number => {
    if (firsts[turn.row] === UNKNOWN) firsts[turn.row] = firstOf(rows[turn.row])
    return firsts[turn.row] as number
  }

  return {
    get size() {
      return rows[turn.row]?.count ?? 0
    },
    keys: () => dueIn(rows[turn.row], NEVER),
    clear(accusers) {
      most = accusers
      rows[turn.row] = undefined
      firsts[turn.row] = NEVER
    },
    get(member) {
      const columns = rows[turn.row]
      const place = placeOf(columns, member)
      if (columns === undefined || place < 0) return undefined
      const { numbers, accusers } = columns
      return {
        member,
        patience: kinds[numbers[WIDTH * place + KIND] as number] as SuspicionBounds,
        startTick: numbers[WIDTH * place + START] as number,
        deadlineTick: numbers[WIDTH * place + DEADLINE] as number,
        accusers: accusersAt(accusers, place * most, most),
      }
    },
    set(member, suspicion) {
      let columns = rows[turn.row]
      let place = suspicion.accusers.length === 1 ? -1 : placeOf(columns, member)
      if (columns === undefined || place < 0) {
        columns = columnsHere()
        place = columns.end++
        columns.count++
      } else forgetFirst(columns, place)
      const first = firsts[turn.row] as number
      if (first !== UNKNOWN) firsts[turn.row] = Math.min(first, suspicion.deadlineTick)
      write(columns, place, suspicion)
    },
    delete(member) {
      const columns = rows[turn.row]
      const place = placeOf(columns, member)
      if (columns === undefined || place < 0) return false
      forgetFirst(columns, place)
      put(settled, member, 0)
      strikeOut(columns, place)
      if (columns.count === 0) rows[turn.row] = undefined
      return true
    },
    hears(member, accuser) {
      if (at(settled, member) === 1) return false
      const columns = rows[turn.row]
      const place = placeOf(columns, member)
      for (let i = 0; i < most; i++) if (columns?.accusers[place * most + i] === accuser) return false
      return true
    },
    firstDeadline,
    dueAt: (tick) => dueIn(rows[turn.row], tick),
  }
}
