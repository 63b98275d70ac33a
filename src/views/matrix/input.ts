/**
 * Collects everything that the matrix scene needs from a run at the cursor, including the order of its rows.
 */

import type { Run } from '../../session/session.ts'
import type { Pair } from '../../session/view-state.ts'
import { ABSENT } from '../../sim/core/belief.ts'
import type { TimeBase } from '../../sim/core/clock.ts'
import type { Params } from '../../sim/core/parameter.ts'
import type { Frame } from '../../sim/trace/frame.ts'
import { NO_SIDE } from '../../sim/trace/queries/sides.ts'
import { runTimeBase } from '../actual-state.ts'
import { mutedOf } from '../legend/visibility.ts'
import { hasMeaningfulAge, stampAges } from '../presenters/stamps.ts'
import { sidesShown } from '../sides.ts'
import type { CellPosition, MatrixGeometry } from './geometry.ts'

export interface MatrixInput {
  readonly frame: Frame
  /** The nodes in display order, for both rows and columns. */
  readonly order: Int32Array
  /** The display positions at which a new partition side starts. */
  readonly borders: readonly number[]
  /** Returns a pair's age as a fraction of the timeout. */
  ageOf(pair: number): number
  /** Beliefs hidden in the legend. */
  readonly muted: ReadonlySet<number>
  readonly geometry: MatrixGeometry
  /** The selected node, whose row and column are outlined. */
  readonly selected: number | null
  /** The observer whose row is shown alone. */
  readonly observer: number | null
  /** In display order: the selected cell, and the one under the pointer or keyboard focus. */
  readonly selectedCell: CellPosition | null
  readonly active: CellPosition | null
  /** The cell that the lens is centred on. */
  readonly lensCentre: CellPosition | null
  /** Whether the matrix has the keyboard focus. */
  readonly focused: boolean
  /** The other run's frame in a comparison, or null. */
  readonly otherFrame: Frame | null
  readonly followed: { readonly member: number; readonly stamp: number } | null
}

/** The matrix's own view options. */
export interface MatrixOptions {
  readonly sort: MatrixSort
  /** The cell under the pointer or keyboard focus. */
  readonly active: Pair | null
  /** The cell that the lens is centred on. */
  readonly lensCentre: Pair | null
  readonly focused: boolean
  /** The other run of a comparison. */
  readonly otherRun: Run | null
}

/** Builds the scene's input from the run and the view options. */
export function readMatrix(run: Run, options: MatrixOptions, geometry: MatrixGeometry): MatrixInput {
  const { frame, protocol } = run
  const { sort, focused } = options
  const { selected, observer, pair, muted, followed } = run.viewState.get()
  const ageOf = relativeAges(run)
  const sides = sidesShown(run)
  const order = sortNodes(frame, sort, sides, ageOf)
  const spotOf = (cell: Pair | null): CellPosition | null =>
    cell && { row: order.indexOf(cell.observer), column: order.indexOf(cell.subject) }
  return {
    frame,
    order,
    ageOf,
    geometry,
    selected,
    observer,
    followed,
    focused,
    borders: sort === 'side' ? sideBorders(sides, order) : [],
    muted: mutedOf(muted, protocol.messageKinds).beliefs,
    otherFrame: options.otherRun?.frame ?? null,
    selectedCell: spotOf(pair),
    active: spotOf(options.active),
    lensCentre: spotOf(options.lensCentre),
  }
}

/** For protocols without a timeout, a stamp counts as old after this many rounds. */
const OLD_ROUNDS = 20

/** Returns a function from a pair index to its stamp's age at the cursor, as a fraction of the timeout. */
function relativeAges(run: Run): (pair: number) => number {
  if (!hasMeaningfulAge(run.protocol)) return () => 0
  const oldMs = oldAgeMs(run.store.get().scenario.params, runTimeBase(run))
  const ageMs = stampAges(run)
  return (pair) => ageMs(pair) / oldMs
}

/** Returns the age at which a stamp counts as old, in ms. */
export function oldAgeMs({ tFailMs }: Params, { roundMs }: TimeBase): number {
  return typeof tFailMs === 'number' ? Math.max(1, tFailMs) : OLD_ROUNDS * roundMs
}

export const SORTS = ['id', 'age', 'side'] as const

export type MatrixSort = (typeof SORTS)[number]

/** Ages are bucketed, so that small changes do not reorder the matrix. */
const BANDS = 4

/**
 * Returns the nodes in display order. `sides` gives each node's partition side, and `ageOf` a pair's age as a
 * fraction of the timeout.
 */
export function sortNodes(
  frame: Frame,
  sort: MatrixSort,
  sides: Int32Array,
  ageOf: (pair: number) => number,
): Int32Array<ArrayBuffer> {
  const ids = Int32Array.from({ length: frame.nodes }, (_, node) => node)
  if (sort === 'id') return ids
  const keys = sort === 'side' ? sideKeys(sides) : ageKeys(frame, ageOf)
  return ids.sort((a, b) => (keys[a] as number) - (keys[b] as number) || a - b)
}

/** Returns the positions in `order` at which a new side starts. Nodes that are down form a side too. */
export function sideBorders(sides: Int32Array, order: Int32Array): readonly number[] {
  const keys = sideKeys(sides)
  const borders: number[] = []
  for (let at = 1; at < order.length; at++)
    if (keys[order[at] as number] !== keys[order[at - 1] as number]) borders.push(at)
  return borders
}

/** Nodes that are down sort last. */
function sideKeys(sides: Int32Array): Int32Array {
  return sides.map((side) => (side === NO_SIDE ? sides.length : side))
}

/** The bucketed mean age of the stamps that others hold for each node. A missing stamp counts as oldest. */
function ageKeys({ nodes, up, stamps }: Frame, ageOf: (pair: number) => number): Int32Array {
  return Int32Array.from({ length: nodes }, (_, subject) => {
    let sum = 0
    let observers = 0
    for (let observer = 0; observer < nodes; observer++) {
      const pair = observer * nodes + subject
      if (observer === subject || up[observer] !== 1) continue
      observers++
      sum += stamps[pair] === ABSENT ? 2 : Math.min(Math.max(ageOf(pair), 0), 2)
    }
    return observers === 0 ? 0 : Math.floor((BANDS * sum) / observers)
  })
}
