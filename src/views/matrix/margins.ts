/** Draws the matrix's margins: node names and symbols for their actual state. */

import { nodeName } from '../../locales/node-name.ts'
import { filledRect, type Label, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { disc } from '../graph/layers/body.ts'
import { addPauseSymbol } from '../graph/node-symbols.ts'
import { type LensWindow, marginPx } from './geometry.ts'
import type { MatrixInput } from './input.ts'

/** The minimum distance between row labels, in font sizes. */
const ROW_GAP = 1.1

/** Returns the margins of the whole matrix, or of the lens. */
export function marginShapes(input: MatrixInput, lens?: LensWindow): Scene {
  const { geometry } = input
  const { left, top, cell, nodes } = geometry
  const whole = { x: left, y: top, cell, cells: nodes, firstRow: 0, firstColumn: 0 }
  const view: LensWindow = lens ?? whole
  const shapes: Shape[] = []
  const widest = marginPx(nodes, geometry.textPx)
  const behind = lens ? paperBehind(view, widest) : []
  const every = {
    row: Math.ceil((ROW_GAP * geometry.textPx) / view.cell),
    column: Math.ceil((`n${nodes - 1}`.length * 0.68 * geometry.textPx) / view.cell),
  }
  const { order, selected, observer } = input
  const highlighted = [selected, observer].flatMap((node) => (node === null ? [] : [order.indexOf(node)]))
  /** Labels are evenly spaced, but give way to those of highlighted nodes. */
  const isNamed = (at: number, first: number, step: number): boolean => {
    const near = highlighted.map((position) => Math.abs(position - first - at))
    return near.includes(0) || (at % step === 0 && near.every((distance) => distance >= step))
  }
  for (let at = 0; at < view.cells; at++) {
    addRow(shapes, input, view, at, isNamed(at, view.firstRow, every.row))
    addColumn(shapes, input, view, at, isNamed(at, view.firstColumn, every.column))
  }
  return [...behind, ...shapes]
}

/** A backing that separates the lens from the matrix beneath it. */
function paperBehind({ x, y, cell, cells }: LensWindow, margin: number): Scene {
  const side = cells * cell + margin
  return [filledRect({ x: x - margin, y: y - margin, width: side, height: side }, 'paper', 0.94)]
}

function addRow(shapes: Shape[], input: MatrixInput, view: LensWindow, at: number, named: boolean): void {
  const { order, geometry, frame } = input
  const node = order[view.firstRow + at] as number
  const { textPx } = geometry
  const y = view.y + (at + 0.5) * view.cell
  addStateSymbol(shapes, input, node, view.x - textPx * 0.65, y, view.cell, 'row')
  if (frame.up[node] !== 1 && view.cell >= 7)
    shapes.push(line(view.x, y, view.x + view.cells * view.cell, y, 'line', 1))
  if (!named) return
  const x = view.x - textPx * 1.3 - (nodeName(node).length * textPx * 0.6) / 2
  shapes.push(nameLabel(input, node, x, y + textPx * 0.35))
}

function addColumn(shapes: Shape[], input: MatrixInput, view: LensWindow, at: number, named: boolean): void {
  const { order, geometry } = input
  const node = order[view.firstColumn + at] as number
  const { textPx } = geometry
  const x = view.x + (at + 0.5) * view.cell
  addStateSymbol(shapes, input, node, x, view.y - textPx * 0.65, view.cell, 'column')
  if (named) shapes.push(nameLabel(input, node, x, view.y - textPx * 1.4))
}

function nameLabel({ geometry, selected, observer }: MatrixInput, node: number, x: number, y: number): Label {
  const label = { shape: 'label', x, y, text: nodeName(node), size: geometry.textPx } as const
  const isHighlighted = node === selected || node === observer
  return isHighlighted ? { ...label, weight: 700, ink: 'ink' } : { ...label, weight: 400, ink: 'soft' }
}

/**
 * Adds a node's state symbol as in the graph. Small cells get a bar instead: long for down, short for frozen.
 */
function addStateSymbol(
  shapes: Shape[],
  { frame, geometry }: MatrixInput,
  node: number,
  x: number,
  y: number,
  cell: number,
  along: 'row' | 'column',
): void {
  const up = frame.up[node] === 1
  const frozen = frame.frozen[node] === 1
  const r = geometry.textPx * 0.36
  if (cell >= 10) {
    if (frozen) addPauseSymbol(shapes, x, y, r * 1.6)
    else if (up) shapes.push(disc({ x, y }, r, 'body', 'bodyEdge', 1.25))
    else shapes.push({ shape: 'cross', x, y, size: r * 0.85, ink: 'alarm', width: 2.25, opacity: 1 })
  } else if (frozen || !up) {
    const [thick, long] = [Math.max(cell, 2), frozen ? r : r * 2]
    const [width, height] = along === 'row' ? [long, thick] : [thick, long]
    shapes.push(filledRect({ x: x - width / 2, y: y - height / 2, width, height }, frozen ? 'soft' : 'alarm'))
  }
}
