/** The input of the matrix scene. */
import type { Frame } from '../../trace/frame.ts'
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
  readonly names: readonly string[]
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
