/** Draws the margins of the matrix or its lens: node names, and symbols for their actual state. */

import { range } from 'd3'
import { isDown, markedMember } from '../../model/cluster.ts'
import { centreOf, type Point } from '../../ui/draw/geometry.ts'
import { textWidth } from '../../ui/draw/pen.ts'
import { filledRect, type Label, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { addJoinSymbol, addLeftSymbol, addPauseSymbol } from '../graph/node-symbols.ts'
import type { Axes } from './axes.ts'
import { isTinyCell } from './cell-style.ts'
import { type Grid, rowBox } from './geometry.ts'
import { focusOf, litRows, type MatrixInput } from './input.ts'

/** In font sizes: how far the symbols and the names stand from the cells, and the room that a name needs. */
const SYMBOL_OFFSET = 0.65
const NAME_OFFSET = 1.4
const HEADING_OFFSET = 0.55
const LINE_HEIGHT = 1.1
/** From the middle of a name to its baseline. */
const BASELINE = 0.35

export function marginShapes(input: MatrixInput, grid: Grid): Scene {
  return [...rowMargin(input, grid), ...columnMargin(input, grid)]
}

function rowMargin(input: MatrixInput, grid: Grid): Scene {
  const { cluster, axes, t } = input
  const { textPx } = input.layout
  const { height } = grid.cell
  const shapes: Shape[] = []
  const rows = axes.rows.slice(grid.first.row, grid.first.row + grid.rows)
  const marked = litRows(input) ?? [markedMember(cluster)]
  const hasName = thinOut(rows, marked, (LINE_HEIGHT * textPx) / height)
  rows.forEach((node, at) => {
    const box = rowBox(grid, grid.first.row + at)
    const { y } = centreOf(box)
    addStateSymbol(shapes, input, node, { x: grid.x - SYMBOL_OFFSET * textPx, y }, height, 'row')
    if (isDown(cluster, node) && grid.entryScale === null && !isTinyCell(height))
      shapes.push(line(box.x, y, box.x + box.width, y, 'line', 1))
    if (!hasName(at)) return
    const position = { x: grid.x - NAME_OFFSET * textPx, y: y + BASELINE * textPx }
    shapes.push({ ...label(cluster.name(node), position, textPx, marked.includes(node)), anchor: 'end' })
  })
  if (grid.entryScale !== null) {
    const corner = { x: grid.x - 4, y: grid.y - HEADING_OFFSET * textPx }
    shapes.push({ ...label(t.matrix.listOf, corner, 0.92 * textPx, false), anchor: 'end' })
  }
  return shapes
}

function columnMargin(input: MatrixInput, grid: Grid): Scene {
  const { cluster, axes } = input
  const { textPx } = input.layout
  const { width } = grid.cell
  const shapes: Shape[] = []
  const columns = columnsIn(axes, grid)
  const focus = focusOf(cluster)
  const nameWidth = textWidth(`${cluster.name(cluster.size - 1)}  `, textPx, true)
  const hasName = thinOut(columns, [focus], nameWidth / width)
  // Entries are wide enough for the symbol to stand beside the name.
  const isWide = grid.entryScale !== null
  const y = grid.y - (isWide ? HEADING_OFFSET : NAME_OFFSET) * textPx
  columns.forEach((node, at) => {
    const name = cluster.name(node)
    const x = grid.x + (at + 0.5) * width
    const symbol = isWide
      ? { x: x + textWidth(name, textPx, true) / 2 + SYMBOL_OFFSET * textPx, y: y - BASELINE * textPx }
      : { x, y: grid.y - SYMBOL_OFFSET * textPx }
    addStateSymbol(shapes, input, node, symbol, width, 'column')
    if (!cluster.hasShortNames || !hasName(at)) return
    shapes.push(label(name, { x, y }, textPx, node === focus))
  })
  return shapes
}

export function uprightNames({ cluster, axes, layout: { grid, textPx } }: MatrixInput): Label[] {
  if (cluster.hasShortNames) return []
  return columnsIn(axes, grid).map((node, at) => {
    const x = grid.x + (at + 0.5) * grid.cell.width + BASELINE * textPx
    const y = grid.y - NAME_OFFSET * textPx
    return label(cluster.name(node), { x, y }, textPx, node === markedMember(cluster))
  })
}

function columnsIn({ columns }: Axes, grid: Grid): readonly number[] {
  return columns.slice(grid.first.column, grid.first.column + grid.columns)
}

/** Chooses the positions that get a name: those of the marked nodes first, then evenly spaced ones. */
function thinOut(
  nodes: readonly number[],
  marked: readonly (number | null)[],
  cellsPerName: number,
): (at: number) => boolean {
  const step = Math.ceil(cellsPerName)
  const wanted = nodes.flatMap((node, at) => (marked.includes(node) ? [at] : []))
  const named: number[] = []
  for (const at of [...wanted, ...range(0, nodes.length, step)])
    if (named.every((other) => Math.abs(other - at) >= step)) named.push(at)
  return (at) => named.includes(at)
}

function label(text: string, position: Point, size: number, isMarked: boolean): Label {
  return {
    shape: 'label',
    ...position,
    text,
    size,
    weight: isMarked ? 700 : 400,
    ink: isMarked ? 'ink' : 'soft',
  }
}

/** Adds a node's state symbol as in the graph. Small cells get a bar instead: long for down, short for paused. */
function addStateSymbol(
  shapes: Shape[],
  { cluster, layout }: MatrixInput,
  node: number,
  { x, y }: Point,
  cell: number,
  along: 'row' | 'column',
): void {
  const state = cluster.state(node)
  const r = layout.textPx * 0.36
  if (state === 'running' || state === 'logged' || state === 'unknown') return
  if (cell >= 10) {
    if (state === 'absent') addJoinSymbol(shapes, x, y, r * 2.4)
    else if (state === 'paused') addPauseSymbol(shapes, x, y, r * 1.6)
    else if (state === 'left') addLeftSymbol(shapes, x, y, r * 2.4)
    else shapes.push({ shape: 'cross', x, y, size: r * 0.85, ink: 'alarm', width: 2.25, opacity: 1 })
  } else {
    const isPaused = state === 'paused'
    const [thick, long] = [Math.max(cell, 2), isPaused ? r : r * 2]
    const [width, height] = along === 'row' ? [long, thick] : [thick, long]
    shapes.push(
      filledRect({ x: x - width / 2, y: y - height / 2, width, height }, isPaused ? 'soft' : 'alarm'),
    )
  }
}
