/** The order of the matrix's rows and columns. */

import type { Entries, Pairs } from '../../model/pairs.ts'
import type { Pair } from '../../session/view-state.ts'
import { NO_SIDE } from '../../sim/trace/queries/sides.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import type { CellPosition } from './geometry.ts'

export const SORTS = ['id', 'age', 'side'] as const

export type MatrixSort = (typeof SORTS)[number]

export interface Axes {
  /** The nodes in display order. */
  readonly rows: readonly number[]
  readonly columns: readonly number[]
  /** The positions at which another side of a partition starts. */
  readonly borders: readonly number[]
}

/** Sorts the nodes, if their entries are recorded. The lists of those that are down do not count. */
export function sortAxes(
  { observers, members, entries }: Pairs,
  sort: MatrixSort,
  isDown: (node: number) => boolean,
): Axes {
  if (!entries || sort === 'id') return { rows: observers, columns: members, borders: [] }
  const running = observers.filter((node) => !isDown(node))
  const keys = sort === 'side' ? sideKeys(entries) : observers.map((node) => ageBand(entries, running, node))
  const keyOf = (node = 0): number => keys[node] ?? 0
  const order = observers.toSorted((a, b) => keyOf(a) - keyOf(b))
  const changes = [...order.keys()].filter((at) => at > 0 && keyOf(order[at]) !== keyOf(order[at - 1]))
  const columns = order.filter((node) => members.includes(node))
  return { rows: order, columns, borders: sort === 'side' ? changes : [] }
}

/** Nodes that are down form a side too, the last. */
function sideKeys(entries: Entries): Int32Array {
  const sides = entries.sides()
  return sides.map((side) => (side === NO_SIDE ? sides.length : side))
}

/** Ages are sorted in this many bands per timeout, so that small changes do not reorder the matrix. */
const BANDS = 4
/** In timeouts. A missing stamp counts as this old too. */
const MAX_AGE = 2

/** Returns the band of the mean age of the others' stamps for a member. */
function ageBand({ age }: Entries, observers: readonly number[], member: number): number {
  const others = observers.filter((observer) => observer !== member)
  const sum = others.reduce((sum, observer) => sum + clamp(age(observer, member) ?? MAX_AGE, 0, MAX_AGE), 0)
  return Math.floor((BANDS * sum) / Math.max(1, others.length))
}

export function pairAt({ rows, columns }: Axes, { row, column }: CellPosition): Pair {
  return { observer: rows[row] ?? 0, subject: columns[column] ?? 0 }
}

/** Returns null for a pair that has no cell, such as one of the cluster before. */
export function positionOf({ rows, columns }: Axes, pair: Pair | null | undefined): CellPosition | null {
  if (!pair) return null
  const position = { row: rows.indexOf(pair.observer), column: columns.indexOf(pair.subject) }
  return position.row >= 0 && position.column >= 0 ? position : null
}
