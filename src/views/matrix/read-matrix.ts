/** Collects everything that the matrix scene needs from a run at the cursor. */
import type { Pair } from '../../run/look-values.ts'
import type { Run } from '../../run/run.ts'
import { mutedOf } from '../legend/muted.ts'
import { sidesShown } from '../sides.ts'
import { ageShares } from './age.ts'
import type { Geometry, Spot } from './geometry.ts'
import type { MatrixInput } from './matrix-input.ts'
import { bordersOf, orderOf, type Sort } from './order.ts'

/** The matrix's own view options. */
export interface MatrixWish {
  readonly sort: Sort
  readonly names: readonly string[]
  /** The cell under the pointer or keyboard focus. */
  readonly active: Pair | null
  /** The cell that the lens is centred on. */
  readonly lensCentre: Pair | null
  readonly focused: boolean
  /** The other run of a comparison. */
  readonly otherRun: Run | null
}

/** Builds the scene's input from the run and the view options. */
export function readMatrix(run: Run, options: MatrixWish, geometry: Geometry): MatrixInput {
  const { frame, protocol } = run
  const { sort, names, focused } = options
  const { selected, observer, pair, muted, followed } = run.looks.get()
  const ageOf = ageShares(run)
  const sides = sidesShown(run)
  const order = orderOf(frame, sort, sides, ageOf)
  const spotOf = (cell: Pair | null): Spot | null =>
    cell && { row: order.indexOf(cell.observer), column: order.indexOf(cell.subject) }
  return {
    frame,
    order,
    ageOf,
    geometry,
    names,
    selected,
    observer,
    followed,
    focused,
    borders: sort === 'side' ? bordersOf(sides, order) : [],
    muted: mutedOf(muted, protocol.messageKinds).beliefs,
    otherFrame: options.otherRun?.frame ?? null,
    selectedCell: spotOf(pair),
    active: spotOf(options.active),
    lensCentre: spotOf(options.lensCentre),
  }
}
