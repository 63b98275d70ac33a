/** Draws a step on the matrix: who sent to whom, the entries that were taken, and the timers that expired. */
import type { Call, ShownStep } from '../../model/cluster.ts'
import { type Curve, coordinatesOf, pointOn, sliceOf } from '../../ui/draw/curve.ts'
import { centreOf, type Point } from '../../ui/draw/geometry.ts'
import { createPen, wrapText } from '../../ui/draw/pen.ts'
import { filledRect, outlinedRect, type Scene, type Shape } from '../../ui/draw/shape.ts'
import { arrowheads } from '../graph/routes.ts'
import { positionOf } from './axes.ts'
import { boxOf, type Grid, grown, isInGrid, rowBox } from './geometry.ts'
import type { MatrixInput } from './input.ts'

/** The marks on the cells of the matrix or its lens. */
export function stepOutlines({ cluster: { step }, axes }: MatrixInput, grid: Grid): Scene {
  if (!step) return []
  const radius = grid.entryScale === null ? 0 : 5
  const shapes: Shape[] = []
  for (const { from, to } of step.calls)
    for (const node of [from, to]) {
      const row = axes.rows.indexOf(node)
      if (!isInGrid(grid, { ...grid.first, row })) continue
      const box = rowBox(grid, row)
      shapes.push({ ...(node === to ? outlinedRect(box, 'ink', 1.5) : outlinedRect(box, 'soft', 1)), radius })
      if (grid.entryScale !== null) continue
      // A heat map has no numbers to show a change.
      for (const [column, member] of axes.columns.entries())
        if (step.changes(node, member))
          shapes.push(filledRect(grown(boxOf(grid, { row, column }), -0.28 * box.height), 'ink'))
    }
  for (const { observer, member } of step.timeouts) {
    const position = positionOf(axes, { observer, subject: member })
    if (position && isInGrid(grid, position))
      shapes.push({
        ...outlinedRect(grown(boxOf(grid, position), radius ? -2 : 0), 'ink', radius ? 2 : 1),
        radius,
      })
  }
  return shapes
}

/** The arrows and their label. */
export function stepArrows(input: MatrixInput): Scene {
  const { step } = input.cluster
  if (!step) return []
  return [
    ...step.calls.flatMap((call) => callArrow(input, call)),
    ...takenArrows(input, step),
    ...stepLabels(input, step),
  ]
}

function rowY({ axes, layout }: MatrixInput, node: number): number {
  return centreOf(rowBox(layout.grid, axes.rows.indexOf(node))).y
}

/** How far an arrow bends into the gutter, in font sizes. */
const BEND = 1.1

function arrow(curve: Curve, headPx: number, width: number): [shaft: Shape, head: Shape] {
  return [
    { shape: 'curves', points: coordinatesOf([curve]), ink: 'ink', width, opacity: 1, dash: [] },
    arrowheads([curve], headPx, 'ink'),
  ]
}

/** From the sender's name to the receiver's. A lost message ends in a cross. */
function callArrow(input: MatrixInput, { from, to, progress, isLost }: Call): Scene {
  const { grid, margin, textPx } = input.layout
  const x = grid.x - margin - 2
  const [start, end] = [rowY(input, from), rowY(input, to)]
  const route: Curve = [
    { x, y: start },
    { x: x - 2 * BEND * textPx, y: (start + end) / 2 },
    { x, y: end },
  ]
  const [shaft, head] = arrow(sliceOf(route, 0, progress), 0.85 * textPx, 1.75)
  if (!isLost) return [shaft, head]
  const at = pointOn(route, Math.min(progress, 0.94))
  return [shaft, { shape: 'cross', ...at, size: 0.35 * textPx, ink: 'alarm', width: 2.5, opacity: 1 }]
}

/**
 * From each entry of the message that changed the receiver's list, along the edge of its column. An entry that the
 * sender has replaced since has no arrow, which would lead from one value to another.
 */
function takenArrows(input: MatrixInput, { calls: [call], copy, changes }: ShownStep): Scene {
  const { axes, layout, cluster } = input
  const { grid, textPx } = layout
  if (!call || !copy?.rows || grid.entryScale === null) return []
  const [from, to] = [rowY(input, call.from), rowY(input, call.to)]
  const reach = Math.sign(to - from) * grid.cell.height
  const isStillHeld = (member: number): boolean =>
    (['stamp', 'belief'] as const).every(
      (part) => copy.sent?.[part](call.from, member) === cluster.lists?.[part](call.from, member),
    )
  return copy.rows.flatMap(({ member, isNew }) => {
    const column = axes.columns.indexOf(member)
    if (column < 0 || !isNew || !changes(call.to, member) || !isStillHeld(member)) return []
    const at = (y: number): Point => ({ x: grid.x + (column + 0.5) * grid.cell.width + sideStep(grid), y })
    const [start, end] = [from, to - 0.45 * reach]
    return arrow([at(start), at((start + end) / 2), at(end)], 0.6 * textPx, 1)
  })
}

/** An arrow passes beside the numbers and bars of its column. */
function sideStep({ cell, entryScale }: Grid): number {
  return Math.min(cell.width / 2 - 5, 34 * (entryScale ?? 1))
}

function describeCall({ t }: MatrixInput, { copy }: ShownStep, call: ShownStep['calls'][number]): string {
  const kind = call.label ?? copy?.shortKind ?? ''
  return call.isLost ? t.matrix.lost(kind) : kind
}

/** Names the first message beside its arrow, or says that a timer expired at a node. */
function stepLabels(input: MatrixInput, step: ShownStep): Scene {
  const { grid, margin, gutter, labels, textPx } = input.layout
  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  const size = 0.95 * textPx
  const [call] = step.calls
  const sentNote = step.copy?.sentNote
  if (call && labels === 'below') {
    const { name } = input.cluster
    const route = `${name(call.from)} → ${name(call.to)}`
    const text = [route, describeCall(input, step, call), sentNote].filter(Boolean).join(' · ')
    const { x, y, width } = rowBox(grid, grid.rows)
    pen.text(text, x + width / 2, y + textPx, { size, anchor: 'middle', maxWidth: width })
  } else if (call && labels === 'gutter') {
    const right = grid.x - margin - (BEND + 0.7) * textPx
    const maxWidth = Math.min(right - 2, 1.5 * gutter)
    const lines = [
      ...wrapText(describeCall(input, step, call), size, maxWidth),
      ...(sentNote ? sentNote.split(' ') : []),
    ]
    const top = (rowY(input, call.from) + rowY(input, call.to) - (lines.length - 1) * 1.2 * size) / 2
    for (const [at, line] of lines.entries())
      pen.text(line, right, top + at * 1.2 * size, { size, anchor: 'end', maxWidth })
  } else if (labels === 'gutter') {
    for (const node of new Set(step.timeouts.map(({ observer }) => observer)))
      pen.text(input.t.matrix.timeout, grid.x - margin - 2, rowY(input, node), {
        size,
        ink: 'soft',
        anchor: 'end',
        maxWidth: gutter - 4,
      })
  }
  return shapes
}
