/** Draws a large cluster's matrix as two squares: all pairs in blocks, and one block pair by pair. */
import type { Messages } from '../../locales/index.ts'
import { type Blocks, blockRange } from '../../model/pairs.ts'
import { type BeliefBlocks, BLOCK_KINDS, OBSERVER_DOWN } from '../../sim/core/records/round-sample.ts'
import { createPen } from '../../ui/draw/pen.ts'
import { outlinedRect, type Scene, type Shape } from '../../ui/draw/shape.ts'
import type { Surface } from '../canvas/use-surface.ts'
import { cellStyle, EMPTY_CELL } from './cell-style.ts'
import { boxOf, FIRST_CELL, type Grid, grown, squareCells, wholePixels } from './geometry.ts'
import type { Cells, MatrixPicture } from './picture.ts'

type Words = Messages['largeCluster']['blocks']

export function blockPicture(
  { nodes, side, sample, checkVerdict }: Blocks,
  hidden: ReadonlySet<number>,
  surface: Surface,
  words: Words,
): MatrixPicture {
  const grid = square(surface, 0, Math.ceil(nodes / side))
  const blank = { grid, lens: null, extent: null, cells: [], marks: [], uprightNames: [] }
  if (!sample) return blank
  const closeUp = square(surface, 1, side)
  const { textScale } = surface.palette
  const everyone = blockRange(0, nodes, nodes)
  const observers = blockRange(sample.place.row, side, nodes)
  const members = blockRange(sample.place.column, side, nodes)
  const frame = grown(boxOf(grid, sample.place), 1)
  const pairStyle = (row: number, column: number): number => {
    const kind = sample.pairs[row * side + column]
    const [observer, member] = [sample.place.row * side + row, sample.place.column * side + column]
    return styleOf(kind, hidden, kind !== undefined && checkVerdict(observer, member, kind) !== null)
  }
  return {
    ...blank,
    cells: [
      { grid, styleAt: blockStyles(sample, hidden) },
      { grid: closeUp, styleAt: pairStyle },
    ],
    marks: [
      ...axisShapes(grid, { title: words.overview, rows: everyone, columns: everyone }, words, textScale),
      ...axisShapes(closeUp, { title: words.detail, rows: observers, columns: members }, words, textScale),
      outlinedRect(frame, 'paper', 5),
      outlinedRect(frame, 'ink', 2),
    ],
  }
}

function styleOf(kind: number | undefined, hidden: ReadonlySet<number>, isWrong = false): number {
  return kind === undefined || kind === OBSERVER_DOWN || hidden.has(kind)
    ? EMPTY_CELL
    : cellStyle(kind, 0, isWrong)
}

export function blockStyles(
  { across, counts }: Pick<BeliefBlocks, 'across' | 'counts'>,
  hidden: ReadonlySet<number>,
): Cells['styleAt'] {
  return (row, column) => {
    const start = (row * across + column) * BLOCK_KINDS
    const byKind = [...counts.subarray(start, start + BLOCK_KINDS)]
    const kinds = [...byKind.keys()].filter((kind) => byKind[kind] !== 0)
    if (kinds.length <= 1) return styleOf(kinds[0], hidden)
    return byKind.flatMap((count, kind) => new Array<number>(count).fill(styleOf(kind, hidden)))
  }
}

/** Room for the labels, in units of the text scale. */
const LABELS = { left: 52, top: 44, right: 12, bottom: 8 }

/** Places the first or the second square, side by side or one above the other. */
function square(
  { width, height, scale, palette: { textScale } }: Surface,
  index: number,
  cells: number,
): Grid {
  const isWide = width >= height
  const half = isWide ? { width: width / 2, height } : { width, height: height / 2 }
  const roomAcross = half.width - (LABELS.left + LABELS.right) * textScale
  const roomDown = half.height - (LABELS.top + LABELS.bottom) * textScale
  const cell = wholePixels(Math.min(roomAcross, roomDown) / cells, scale)
  const x = (isWide ? index * half.width : 0) + LABELS.left * textScale + (roomAcross - cells * cell) / 2
  const y = (isWide ? 0 : index * half.height) + LABELS.top * textScale
  return {
    x: Math.round(x),
    y: Math.round(y),
    ...squareCells(cell),
    first: FIRST_CELL,
    rows: cells,
    columns: cells,
  }
}

interface SquareLabels {
  readonly title: string
  /** The first and the last node. */
  readonly rows: readonly [string, string]
  readonly columns: readonly [string, string]
}

function axisShapes(
  grid: Grid,
  { title, rows, columns }: SquareLabels,
  words: Words,
  textScale: number,
): Scene {
  const shapes: Shape[] = []
  const pen = createPen(shapes, grid, textScale)
  const length = (grid.rows * grid.cell.width) / textScale
  const style = { size: 12, ink: 'soft' } as const
  pen.rect({ x: 0, y: 0, width: length, height: length }, { ink: 'line' })
  pen.text(title, length / 2, -30, { size: 13, bold: true, anchor: 'middle', maxWidth: length + LABELS.left })
  pen.text(columns[0], 0, -10, style)
  pen.text(words.member, length / 2, -10, { ...style, anchor: 'middle' })
  pen.text(columns[1], length, -10, { ...style, anchor: 'end' })
  pen.text(rows[0], -4, 7, { ...style, anchor: 'end' })
  pen.text(words.observer, -4, length / 2, { ...style, anchor: 'end', maxWidth: LABELS.left - 4 })
  pen.text(rows[1], -4, length - 7, { ...style, anchor: 'end' })
  return shapes
}
