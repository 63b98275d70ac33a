/**
 * Builds the matrix's scene as a pure function of the frame and the view options. Each cell shows an
 * observer's belief about a member and its stamp's age; the margins show the actual state.
 */

import { ABSENT, LIVE } from '../../sim/core/belief.ts'
import { filledRect, outlinedRect, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { beliefDiffers } from '../belief-diff.ts'
import { disc } from '../graph/layers/body.ts'
import {
  beliefInk,
  beliefOfStyle,
  cellStyle,
  EMPTY_CELL,
  opacityOfStyle,
  SELF_CELL,
  STYLE_COUNT,
  styleShapes,
} from './cell-style.ts'
import { type CellPosition, type LensWindow, lensOver, type MatrixGeometry } from './geometry.ts'
import type { MatrixInput } from './input.ts'
import { marginShapes } from './margins.ts'

/** Writes every cell's style to `styles`, row by row in display order. */
export function fillStyles(
  { frame, order, ageOf, muted }: Pick<MatrixInput, 'frame' | 'order' | 'ageOf' | 'muted'>,
  styles: Uint8Array,
): void {
  const { nodes, up, beliefs, stamps } = frame
  /** An entry that is no longer live has used up one timeout already. */
  const ageInState = (pair: number, belief: number): number => {
    if (stamps[pair] === ABSENT) return 0
    return belief === LIVE ? ageOf(pair) : ageOf(pair) - 1
  }
  let at = 0
  for (let row = 0; row < nodes; row++) {
    const rowNode = order[row] as number
    const isDown = up[rowNode] !== 1
    for (let column = 0; column < nodes; column++) {
      const subject = order[column] as number
      const pair = rowNode * nodes + subject
      const belief = beliefs[pair] as number
      if (rowNode === subject) styles[at++] = SELF_CELL
      else if (isDown || muted.has(belief)) styles[at++] = EMPTY_CELL
      else styles[at++] = cellStyle(belief, ageInState(pair, belief))
    }
  }
}

/** Returns the complete scene, cells and overlay. Runs of equal tiny cells become one shape. */
export function matrixScene(input: MatrixInput): Scene {
  const { frame, geometry } = input
  const styles = new Uint8Array(frame.nodes * frame.nodes)
  fillStyles(input, styles)
  const { nodes, cell, left, top } = geometry
  const shapes: Shape[] = []
  for (let row = 0; row < nodes; row++)
    for (let column = 0; column < nodes; ) {
      const style = styles[row * nodes + column] as number
      let end = column + 1
      if (isTinyCell(cell)) while (end < nodes && styles[row * nodes + end] === style) end++
      const [x, y] = [left + column * cell, top + row * cell]
      shapes.push(
        ...(isTinyCell(cell)
          ? tinyShapes(style, x, y, (end - column) * cell, cell)
          : styleShapes(style, x, y, cell)),
      )
      column = end
    }
  return [...shapes, ...matrixOverlayScene(input, styles)]
}

/** Whether a cell is too small for shapes. */
export function isTinyCell(cellPx: number): boolean {
  return cellPx < 7
}

function tinyShapes(style: number, x: number, y: number, width: number, height: number): Scene {
  const belief = beliefOfStyle(style)
  if (belief === null || style >= STYLE_COUNT) return []
  return [filledRect({ x, y, width, height }, beliefInk(belief), opacityOfStyle(style))]
}

/** Returns the overlay: margins, highlights and the lens. */
export function matrixOverlayScene(input: MatrixInput, styles: Uint8Array): Scene {
  const { geometry, active, selectedCell, lensCentre, focused, order, observer } = input
  const { left, top, cell, side, nodes } = geometry
  const shapes: Shape[] = []
  const row = observer === null ? -1 : order.indexOf(observer)
  if (row >= 0) dimOtherRows(shapes, geometry, row)
  shapes.push(...marginShapes(input))
  const outline = (x: number, y: number, width: number, height: number, line: number): void => {
    shapes.push(outlinedRect({ x, y, width, height }, 'ink', line))
  }
  for (const border of input.borders) {
    const x = left + border * cell
    const y = top + border * cell
    const look = { shape: 'line', ink: 'soft', width: 1.5, opacity: 1 } as const
    shapes.push({ ...look, x1: left, x2: left + side, y1: y, y2: y })
    shapes.push({ ...look, x1: x, x2: x, y1: top, y2: top + side })
  }
  addFollowed(shapes, input)
  addDifferent(shapes, input)
  const selectedRow = input.selected === null ? -1 : order.indexOf(input.selected)
  // Outset the outline, so that it does not hide a thin row.
  const out = isTinyCell(cell) ? 1.5 : 0
  const outlineRow = (row: number, line: number): void =>
    outline(left - out, top + row * cell - out, side + 2 * out, cell + 2 * out, line)
  if (selectedRow >= 0 && observer === null) {
    outlineRow(selectedRow, isTinyCell(cell) ? 1 : 1.5)
    outline(left + selectedRow * cell - out, top - out, cell + 2 * out, side + 2 * out, 1)
  }
  if (row >= 0) outlineRow(row, 2)
  if (selectedCell) outline(left + selectedCell.column * cell, top + selectedCell.row * cell, cell, cell, 3)
  if (active) {
    const grow = focused ? 2 : 0
    const size = Math.max(cell, 4) + 2 * grow
    outline(left + active.column * cell - grow, top + active.row * cell - grow, size, size, focused ? 3 : 1.5)
  }
  const lens = lensOver(geometry, lensCentre)
  if (lens) addLens(shapes, input, styles, lens, nodes)
  return shapes
}

/** Dims all rows but one. */
function dimOtherRows(shapes: Shape[], { left, top, cell, side, nodes }: MatrixGeometry, row: number): void {
  const dim = (first: number, rows: number): Shape =>
    filledRect({ x: left, y: top + first * cell, width: side, height: rows * cell }, 'paper', 0.78)
  shapes.push(dim(0, row), dim(row + 1, nodes - row - 1))
}

/** Adds a dot for each observer that has the followed update. */
function addFollowed(shapes: Shape[], { frame, order, followed, geometry }: MatrixInput): void {
  if (followed === null) return
  const { left, top, cell, nodes } = geometry
  const column = order.indexOf(followed.member)
  for (let row = 0; row < nodes; row++) {
    const pair = (order[row] as number) * nodes + followed.member
    if ((frame.stamps[pair] as number) < followed.stamp) continue
    const [x, y] = [left + (column + 0.5) * cell, top + (row + 0.5) * cell]
    const r = Math.max(1.5, cell * 0.22)
    shapes.push(disc({ x, y }, r, 'follow', 'paper', cell >= 12 ? 1.5 : 0.5))
  }
}

/** Adds a small square to the corner of each cell that differs in the other run. */
function addDifferent(shapes: Shape[], { frame, order, otherFrame, geometry }: MatrixInput): void {
  if (otherFrame === null) return
  const { left, top, cell, nodes } = geometry
  const size = Math.max(2, cell * 0.36)
  for (let row = 0; row < nodes; row++)
    for (let column = 0; column < nodes; column++) {
      if (!beliefDiffers(frame, otherFrame, order[row] as number, order[column] as number)) continue
      const corner = { x: left + (column + 1) * cell - size, y: top + row * cell, width: size, height: size }
      shapes.push({ ...outlinedRect(corner, 'paper', cell >= 12 ? 1 : 0), fill: 'follow' })
    }
}

/** Adds the lens, which magnifies the cells around the active one. */
function addLens(
  shapes: Shape[],
  input: MatrixInput,
  styles: Uint8Array,
  lens: LensWindow,
  nodes: number,
): void {
  const { x, y, cell, cells, firstRow, firstColumn } = lens
  const { geometry, active, selectedCell } = input
  const side = cells * cell
  const frameOf = (left: number, top: number, size: number, line: number): Shape =>
    outlinedRect({ x: left, y: top, width: size, height: size }, 'ink', line)
  shapes.push(
    frameOf(
      geometry.left + firstColumn * geometry.cell,
      geometry.top + firstRow * geometry.cell,
      cells * geometry.cell,
      1,
    ),
    ...marginShapes({ ...input, borders: [] }, lens),
    { ...frameOf(x, y, side, 1.5), fill: 'paper' } as Shape,
  )
  for (let row = 0; row < cells; row++)
    for (let column = 0; column < cells; column++) {
      const style = styles[(firstRow + row) * nodes + firstColumn + column] as number
      shapes.push(...styleShapes(style, x + column * cell, y + row * cell, cell))
    }
  const outline = (spot: CellPosition | null, line: number): void => {
    if (spot === null) return
    const [row, column] = [spot.row - firstRow, spot.column - firstColumn]
    const isInside = row >= 0 && row < cells && column >= 0 && column < cells
    if (isInside) shapes.push(frameOf(x + column * cell, y + row * cell, cell, line))
  }
  outline(selectedCell, 3)
  outline(active, 2)
}
