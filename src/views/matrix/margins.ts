/** Draws the margins of the matrix or its lens: node names, and symbols for their actual state. */

import { type Cluster, isDown, markedMember } from '../../model/cluster.ts'
import type { Pairs } from '../../model/pairs.ts'
import type { Point } from '../../ui/draw/geometry.ts'
import { filledRect, type Label, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { disc } from '../graph/layers/body.ts'
import { addLeftSymbol, addPauseSymbol } from '../graph/node-symbols.ts'
import type { Axes } from './axes.ts'
import { isTinyCell } from './cell-style.ts'
import type { Grid, MatrixLayout } from './geometry.ts'

interface MarginInput {
  readonly cluster: Cluster
  readonly pairs: Pairs
  readonly axes: Axes
  readonly layout: MatrixLayout
}

/** In font sizes: how far the symbols and the names stand from the cells, and the room that a name needs. */
const SYMBOL_OFFSET = 0.65
const NAME_OFFSET = 1.4
const LINE_HEIGHT = 1.1
const LETTER_WIDTH = 0.68
/** From the middle of a name to its baseline. */
const BASELINE = 0.35

export function marginShapes(input: MarginInput, grid: Grid): Scene {
  const { cluster, axes } = input
  const { textPx } = input.layout
  const shapes: Shape[] = []
  const rows = axes.rows.slice(grid.first.row, grid.first.row + grid.rows)
  const hasRowName = thinOut(input, rows, (LINE_HEIGHT * textPx) / grid.cell)
  rows.forEach((node, at) => {
    const y = grid.y + (at + 0.5) * grid.cell
    addStateSymbol(shapes, input, node, { x: grid.x - SYMBOL_OFFSET * textPx, y }, grid.cell, 'row')
    if (isDown(cluster, node) && !isTinyCell(grid.cell))
      shapes.push(line(grid.x, y, grid.x + grid.columns * grid.cell, y, 'line', 1))
    const place = { x: grid.x - NAME_OFFSET * textPx, y: y + BASELINE * textPx }
    if (hasRowName(at)) shapes.push({ ...nameLabel(input, node, place), anchor: 'end' })
  })
  const columns = columnsIn(axes, grid)
  const letters = cluster.name(cluster.size - 1).length
  const hasColumnName = thinOut(input, columns, (letters * LETTER_WIDTH * textPx) / grid.cell)
  columns.forEach((node, at) => {
    const x = grid.x + (at + 0.5) * grid.cell
    addStateSymbol(shapes, input, node, { x, y: grid.y - SYMBOL_OFFSET * textPx }, grid.cell, 'column')
    if (cluster.hasShortNames && hasColumnName(at))
      shapes.push(nameLabel(input, node, { x, y: grid.y - NAME_OFFSET * textPx }))
  })
  return shapes
}

export function uprightNames(input: MarginInput): Label[] {
  if (input.cluster.hasShortNames) return []
  const { grid, textPx } = input.layout
  return columnsIn(input.axes, grid).map((node, at) => {
    const x = grid.x + (at + 0.5) * grid.cell + BASELINE * textPx
    return nameLabel(input, node, { x, y: grid.y - NAME_OFFSET * textPx })
  })
}

function columnsIn({ columns }: Axes, grid: Grid): readonly number[] {
  return columns.slice(grid.first.column, grid.first.column + grid.columns)
}

function isHighlighted({ cluster, pairs }: MarginInput, node: number): boolean {
  return node === markedMember(cluster) || node === pairs.entries?.observer
}

/** Chooses the positions that get a name: evenly spaced ones, which give way to the highlighted nodes. */
function thinOut(
  input: MarginInput,
  nodes: readonly number[],
  cellsPerName: number,
): (at: number) => boolean {
  const step = Math.ceil(cellsPerName)
  const highlighted = nodes.flatMap((node, at) => (isHighlighted(input, node) ? [at] : []))
  return (at) =>
    highlighted.includes(at) ||
    (at % step === 0 && highlighted.every((other) => Math.abs(other - at) >= step))
}

function nameLabel(input: MarginInput, node: number, place: Point): Label {
  const label = {
    shape: 'label',
    ...place,
    text: input.cluster.name(node),
    size: input.layout.textPx,
  } as const
  return isHighlighted(input, node)
    ? { ...label, weight: 700, ink: 'ink' }
    : { ...label, weight: 400, ink: 'soft' }
}

/** Adds a node's state symbol as in the graph. Small cells get a bar instead: long for down, short for paused. */
function addStateSymbol(
  shapes: Shape[],
  { cluster, layout }: MarginInput,
  node: number,
  { x, y }: Point,
  cell: number,
  along: 'row' | 'column',
): void {
  const state = cluster.state(node)
  const r = layout.textPx * 0.36
  if (state === 'logged' || state === 'unknown') return
  if (cell >= 10) {
    if (state === 'running') shapes.push(disc({ x, y }, r, 'body', 'bodyEdge', 1.25))
    else if (state === 'paused') addPauseSymbol(shapes, x, y, r * 1.6)
    else if (state === 'left') addLeftSymbol(shapes, x, y, r * 2.4)
    else shapes.push({ shape: 'cross', x, y, size: r * 0.85, ink: 'alarm', width: 2.25, opacity: 1 })
  } else if (state !== 'running') {
    const isPaused = state === 'paused'
    const [thick, long] = [Math.max(cell, 2), isPaused ? r : r * 2]
    const [width, height] = along === 'row' ? [long, thick] : [thick, long]
    shapes.push(
      filledRect({ x: x - width / 2, y: y - height / 2, width, height }, isPaused ? 'soft' : 'alarm'),
    )
  }
}
