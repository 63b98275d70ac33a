/**
 * Lays out the matrix and its magnifying lens. Lengths are CSS pixels, and a cell of the heat map is a
 * square of whole device pixels.
 */
import { type Box, clamp, type Point, type Size, scaled } from '../../ui/draw/geometry.ts'
import { widthInEms } from '../../ui/draw/text-width.ts'

/** A cell's position in display order. */
export interface CellPosition {
  readonly row: number
  readonly column: number
}

/** A rectangle of cells on screen, by its top-left corner: the matrix, its part in view, or the lens. */
export interface Grid extends Point {
  readonly cell: Size
  /** How much the entries in the cells are enlarged. Null for a heat map, which has no room for them. */
  readonly entryScale: number | null
  readonly first: CellPosition
  readonly rows: number
  readonly columns: number
}

export interface MatrixLayout {
  readonly grid: Grid
  readonly textPx: number
  /** The room for the names, left of a grid. */
  readonly margin: number
  /** The room for a step's arrows, left of the names. */
  readonly gutter: number
  /** Where a step's labels fit. */
  readonly labels: 'gutter' | 'below' | null
  /** The close-up of a heat map, which has the numbers. */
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
const TEXT_PX = 12

/** Sizes at scale 1. An entry is a number above a bar or a word, and a roomy one has its old number too. */
const SMALLEST_ENTRY: Size = { width: 36, height: 24 }
const ROOMY_ENTRY: Size = { width: 72, height: 32 }
const LARGEST_ENTRY: Size = { width: 104, height: 44 }
const PLAIN_ENTRY: Size = { width: 50, height: 28 }
const MAX_ENLARGEMENT = 1.35
/** The height of the column names, or of a label below the matrix. */
export const TEXT_LINE = 20
const ARROW_GUTTER = 18
const LABEL_GUTTER = 76
const MAX_LENS_CELLS = 9
const MIN_LENS_CELLS = 4

type Dimensions = Pick<Grid, 'rows' | 'columns'>

/** Fits the matrix into a viewport: with all its numbers, or else as a heat map with a lens `around` one cell. */
export function fittedLayout(
  dimensions: Dimensions,
  viewport: MatrixViewport,
  around: CellPosition,
  isLensWanted = false,
): MatrixLayout {
  return entryLayout(dimensions, viewport) ?? heatMapLayout(dimensions, viewport, around, isLensWanted)
}

function nameWidth(nodes: number): number {
  return Math.ceil((`n${nodes - 1}`.length * 0.68 + 1.6) * TEXT_PX)
}

/** Returns null if the numbers would be too small to read. */
function entryLayout({ rows, columns }: Dimensions, viewport: MatrixViewport): MatrixLayout | null {
  const { textScale } = viewport
  const width = viewport.width - 2 * EDGE_PX
  const height = viewport.height - EDGE_PX
  const names = nameWidth(rows)
  const scaleFor = (entry: Size, gutter: number): number =>
    Math.min(width / (gutter + names + columns * entry.width), height / (TEXT_LINE + rows * entry.height))
  if (scaleFor(SMALLEST_ENTRY, ARROW_GUTTER) < 1) return null
  const roomy = clamp(scaleFor(ROOMY_ENTRY, LABEL_GUTTER), textScale, MAX_ENLARGEMENT * textScale)
  const scale = Math.max(1, Math.min(scaleFor(PLAIN_ENTRY, ARROW_GUTTER), roomy))

  let labels: MatrixLayout['labels'] = null
  if (width / scale >= LABEL_GUTTER + names + columns * PLAIN_ENTRY.width) labels = 'gutter'
  else if (height / scale >= 2 * TEXT_LINE + rows * SMALLEST_ENTRY.height) labels = 'below'
  const gutter = scale * (labels === 'gutter' ? LABEL_GUTTER : ARROW_GUTTER)
  const margin = scale * names
  const linesHeight = scale * TEXT_LINE * (labels === 'below' ? 2 : 1)
  const cell = {
    width: Math.floor(Math.min((width - gutter - margin) / columns, scale * LARGEST_ENTRY.width)),
    height: Math.floor(Math.min((height - linesHeight) / rows, scale * LARGEST_ENTRY.height)),
  }
  const x = Math.round(Math.max(gutter + margin, (width - columns * cell.width) / 2))
  const y = Math.round(scale * TEXT_LINE + (height - linesHeight - rows * cell.height) / 3)
  const grid = { x, y, cell, entryScale: scale, first: FIRST_CELL, rows, columns }
  return { grid, textPx: scale * TEXT_PX, margin, gutter, labels, lens: null, extent: null }
}

function heatMapLayout(
  { rows, columns }: Dimensions,
  { width, height, scale, textScale, coarse }: MatrixViewport,
  around: CellPosition,
  isLensWanted: boolean,
): MatrixLayout {
  const textPx = TEXT_PX * textScale
  const margin = nameWidth(rows) * textScale
  const gutter = ARROW_GUTTER * textScale
  const left = Math.ceil(gutter + margin)
  const top = Math.ceil(2.3 * textPx)
  const fitting = Math.min((width - left - EDGE_PX) / columns, (height - top - EDGE_PX) / rows)
  const side = wholePixels(Math.min(fitting, LARGEST_CELL_PX), scale)
  const free = width - left - columns * side - EDGE_PX
  /** Centres the matrix together with what stands to its right. */
  const centred = (beside: number): Grid => {
    const x = left + Math.max(0, Math.floor((free - beside) / 2))
    return { ...squareCells(side), x, y: top, first: FIRST_CELL, rows, columns }
  }
  const plain = { grid: centred(0), textPx, margin, gutter, labels: null, lens: null, extent: null }

  const cell = scaled(PLAIN_ENTRY, textScale)
  const lensIn = (room: number, maxCells: number): Omit<Grid, 'x' | 'y'> => {
    const across = clamp(Math.floor((room - margin) / cell.width), 1, Math.min(maxCells, columns))
    const down = clamp(Math.floor((height - top - EDGE_PX) / cell.height), 1, Math.min(maxCells, rows))
    const first = {
      row: clamp(around.row - Math.floor(down / 2), 0, rows - down),
      column: clamp(around.column - Math.floor(across / 2), 0, columns - across),
    }
    return { cell, entryScale: textScale, first, rows: down, columns: across }
  }
  const room = free - LENS_GAP_PX
  if (room >= margin + Math.min(MIN_LENS_CELLS, columns) * cell.width) {
    const lens = lensIn(room, MAX_LENS_CELLS)
    const grid = centred(LENS_GAP_PX + margin + lens.columns * cell.width)
    return { ...plain, grid, lens: { ...lens, x: grid.x + columns * side + LENS_GAP_PX + margin, y: top } }
  }

  // Without room beside the matrix, the lens covers the corner that is furthest from its cell.
  if (!isLensWanted || side >= (coarse ? TOUCHABLE_PX : READABLE_PX)) return plain
  const lens = lensIn(width - EDGE_PX, MIN_LENS_CELLS)
  const x = 2 * around.column < columns ? width - EDGE_PX - lens.columns * cell.width : margin
  const y = 2 * around.row < rows ? height - EDGE_PX - lens.rows * cell.height : top
  return { ...plain, lens: { ...lens, x, y } }
}

/** The cells of a heat map. */
export function squareCells(side: number): Pick<Grid, 'cell' | 'entryScale'> {
  return { cell: { width: side, height: side }, entryScale: null }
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
  const margin = Math.ceil((Math.max(0, ...names.map((name) => widthInEms(name, true))) + 2) * textPx)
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
    ...squareCells(cell),
    first,
    rows: clamp(Math.ceil((height - y) / cell), 0, rows - first.row),
    columns: clamp(Math.ceil((width - x) / cell), 0, columns - first.column),
  }
  const extent = { width: x + columns * cell + EDGE_PX, height: y + rows * cell + EDGE_PX }
  return { grid, textPx, margin, gutter: 0, labels: null, lens: null, extent }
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
    row: grid.first.row + Math.floor((y - grid.y) / grid.cell.height),
    column: grid.first.column + Math.floor((x - grid.x) / grid.cell.width),
  }
  return isInGrid(grid, position) ? position : null
}

/** Returns the box of a cell, or of several from there. */
export function boxOf(grid: Grid, { row, column }: CellPosition, rows = 1, columns = 1): Box {
  const { x, y, cell, first } = grid
  return {
    x: x + (column - first.column) * cell.width,
    y: y + (row - first.row) * cell.height,
    width: columns * cell.width,
    height: rows * cell.height,
  }
}

/** Returns the box of a whole row. */
export function rowBox(grid: Grid, row: number): Box {
  return boxOf(grid, { ...grid.first, row }, 1, grid.columns)
}

export function grown({ x, y, width, height }: Box, by: number): Box {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by }
}

/** Lists a grid's cells, row by row. */
export function cellsIn({ first, rows, columns }: Grid): CellPosition[] {
  return Array.from({ length: rows * columns }, (_, at) => ({
    row: first.row + Math.floor(at / columns),
    column: first.column + (at % columns),
  }))
}
