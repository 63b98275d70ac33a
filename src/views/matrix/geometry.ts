/**
 * Lays out the matrix and its magnifying lens. Lengths are CSS pixels, and a cell is a whole number of device
 * pixels.
 */
import { type Box, clamp, type Point, type Size } from '../../ui/draw/geometry.ts'
import { widthInEms } from '../../ui/draw/text-width.ts'

/** A cell's position in display order. */
export interface CellPosition {
  readonly row: number
  readonly column: number
}

/** A rectangle of cells on screen, by its top-left corner: the matrix, its part in view, or the lens. */
export interface Grid extends Point {
  readonly cell: number
  readonly first: CellPosition
  readonly rows: number
  readonly columns: number
}

export interface MatrixLayout {
  readonly grid: Grid
  readonly textPx: number
  /** The room for the names, left of a grid and above it. */
  readonly margin: number
  /** Null if the cells are large enough to read and click. */
  readonly lens: Grid | null
  /** The size of the whole matrix, if it scrolls. */
  readonly extent: Size | null
}

export interface MatrixViewport extends Size {
  /** The device pixel ratio. */
  readonly scale: number
  readonly textScale: number
  /** Whether the pointer is coarse (touch). */
  readonly coarse: boolean
}

export const FIRST_CELL: CellPosition = { row: 0, column: 0 }

/** Smaller cells need a lens to be read or touched. */
const READABLE_PX = 13
const TOUCHABLE_PX = 28
const LARGEST_CELL_PX = 56
const EDGE_PX = 4
const SCROLLBAR_PX = 16
const LENS_GAP_PX = 16
const LENS_CELL_PX = 22
const LENS_TOUCH_PX = 26
const MIN_LENS_CELLS = 5
const LENS_CELLS = [11, 9, 7, MIN_LENS_CELLS]

/** Fits a square matrix into a viewport. If its cells are small, a lens shows those `around` one of them. */
export function fittedLayout(
  nodes: number,
  viewport: MatrixViewport,
  around: CellPosition | null,
): MatrixLayout {
  const { width, height, scale, textScale, coarse } = viewport
  const textPx = 12 * textScale
  const margin = Math.ceil((`n${nodes - 1}`.length * 0.62 + 1.5) * textPx)
  const available = Math.min(width, height) - margin - EDGE_PX
  const cell = wholePixels(Math.min(available / nodes, LARGEST_CELL_PX * textScale), scale)
  const side = cell * nodes
  /** Centres the matrix together with what stands to its right. */
  const centred = (beside: number): Grid => {
    const x = margin + Math.max(0, Math.floor((width - margin - side - beside) / 2))
    return { x, y: margin, cell, first: FIRST_CELL, rows: nodes, columns: nodes }
  }
  const plain = { grid: centred(EDGE_PX), textPx, margin, lens: null, extent: null }
  if (cell >= (coarse ? TOUCHABLE_PX : READABLE_PX)) return plain

  const lensCell = coarse ? LENS_TOUCH_PX : LENS_CELL_PX
  const lensAt = (x: number, y: number, wanted: number): Grid => {
    const cells = Math.min(wanted, nodes)
    const start = (middle = 0): number => clamp(middle - Math.floor(cells / 2), 0, nodes - cells)
    const first = { row: start(around?.row), column: start(around?.column) }
    return { x, y, cell: lensCell, first, rows: cells, columns: cells }
  }
  const lensSpan = (cells: number): number => margin + cells * lensCell + EDGE_PX
  const free = Math.min(width - margin - side - LENS_GAP_PX, height)
  const fitting = LENS_CELLS.find((cells) => lensSpan(cells) <= free)
  if (fitting !== undefined) {
    const grid = centred(LENS_GAP_PX + lensSpan(fitting))
    return { ...plain, grid, lens: lensAt(grid.x + side + LENS_GAP_PX + margin, margin, fitting) }
  }

  // Without room beside the matrix, the lens covers the bottom corner that is further from its cell.
  if (around === null) return plain
  const span = Math.min(MIN_LENS_CELLS, nodes) * lensCell + EDGE_PX
  const inset = Math.max(0, side - span)
  const x = 2 * around.column < nodes ? plain.grid.x + inset : plain.grid.x
  const lens = lensAt(clamp(x, 0, width - span), clamp(margin + inset, 0, height - span), MIN_LENS_CELLS)
  return { ...plain, lens }
}

/** Long names need the room that a lens would, so the cells stay legible and scroll, a whole cell at a time. */
export function scrollingLayout(
  names: readonly string[],
  rows: number,
  { width, height, scale, textScale }: MatrixViewport,
  scroll: Point,
): MatrixLayout {
  const columns = names.length
  const textPx = (width < 500 ? 11 : 13) * textScale
  const margin = Math.ceil((Math.max(0, ...names.map(widthInEms)) + 2) * textPx)
  const y = Math.min(margin, Math.floor(height / 2))
  const room = width - margin - SCROLLBAR_PX
  const fitting = Math.min(room / columns, (height - y - SCROLLBAR_PX) / rows)
  const cell = wholePixels(clamp(fitting, Math.ceil(1.5 * textPx), LARGEST_CELL_PX), scale)
  const x = margin + Math.max(0, Math.floor((room - columns * cell) / 2))
  // Browsers round a scroll offset, by up to a pixel.
  const skipped = (offset: number, count: number): number => clamp(Math.ceil((offset - 1) / cell), 0, count)
  const first = { row: skipped(scroll.y, rows), column: skipped(scroll.x, columns) }
  const grid = {
    x,
    y,
    cell,
    first,
    rows: clamp(Math.ceil((height - y) / cell), 0, rows - first.row),
    columns: clamp(Math.ceil((width - x) / cell), 0, columns - first.column),
  }
  const extent = { width: x + columns * cell + EDGE_PX, height: y + rows * cell + EDGE_PX }
  return { grid, textPx, margin, lens: null, extent }
}

export function wholePixels(length: number, scale: number): number {
  return Math.max(1, Math.floor(length * scale)) / scale
}

export function isInGrid({ first, rows, columns }: Grid, { row, column }: CellPosition): boolean {
  return (
    row >= first.row && row < first.row + rows && column >= first.column && column < first.column + columns
  )
}

/** Returns the cell at a point, or null outside the grid. */
export function cellAt(grid: Grid, { x, y }: Point): CellPosition | null {
  const position = {
    row: grid.first.row + Math.floor((y - grid.y) / grid.cell),
    column: grid.first.column + Math.floor((x - grid.x) / grid.cell),
  }
  return isInGrid(grid, position) ? position : null
}

/** Returns the box of a cell, or of several from there. */
export function boxOf(grid: Grid, { row, column }: CellPosition, rows = 1, columns = 1): Box {
  const { x, y, cell, first } = grid
  return {
    x: x + (column - first.column) * cell,
    y: y + (row - first.row) * cell,
    width: columns * cell,
    height: rows * cell,
  }
}

/** Lists a grid's cells, row by row. */
export function cellsIn({ first, rows, columns }: Grid): CellPosition[] {
  return Array.from({ length: rows * columns }, (_, at) => ({
    row: first.row + Math.floor(at / columns),
    column: first.column + (at % columns),
  }))
}
