/** Collects everything that the matrix scene needs from a run at the cursor. */
import type { Pair } from '../../run/look-values.ts'
import type { Run } from '../../run/run.ts'
import { mutedOf } from '../legend/muted.ts'
import { sidesShown } from '../sides.ts'
import { relativeAges } from './age.ts'
import type { CellPosition, MatrixGeometry } from './geometry.ts'
import type { MatrixInput } from './matrix-input.ts'
import { type MatrixSort, sideBorders, sortNodes } from './order.ts'

/** The matrix's own view options. */
export interface MatrixOptions {
  readonly sort: MatrixSort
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
export function readMatrix(run: Run, options: MatrixOptions, geometry: MatrixGeometry): MatrixInput {
  const { frame, protocol } = run
  const { sort, names, focused } = options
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
    names,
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
