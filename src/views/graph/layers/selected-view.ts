/**
 * Lists the selected node's partial view in a corner, if the overlay has no space for a table beside each
 * node.
 */
import { cross, sort } from 'd3'
import { type Box, type Size, scaled } from '../../../ui/draw/geometry.ts'
import { createPen } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import type { SceneInput } from '../scene-input.ts'
import { drawCard } from '../tables/table.ts'

const WIDTH = 90
const LINE_HEIGHT = 15
const PADDING = 4
const TEXT_SIZE = 12

export function selectedViewGroups(input: SceneInput, texts: () => readonly Box[]): Group[] {
  const { cluster, level, viewport, t } = input
  const { lists, selected } = cluster
  if (!lists?.capacity || selected === null || level === 'table') return []
  const rows = (lists.wholeList(selected)?.members ?? []).map((member) => lists.row(selected, member))
  const size = { width: WIDTH, height: (rows.length + 1) * LINE_HEIGHT + 2 * PADDING }
  const corner = freeCorner(input, texts(), scaled(size, viewport.textScale))
  if (rows.length === 0 || !corner) return []

  const shapes: Shape[] = []
  const pen = createPen(shapes, corner, viewport.textScale)
  const lineY = (line: number): number => PADDING + (line + 0.5) * LINE_HEIGHT
  const right = { size: TEXT_SIZE, anchor: 'end' } as const
  drawCard(pen, size, true)
  pen.text(t.overlay.knows(selected), PADDING, lineY(0), {
    size: TEXT_SIZE,
    bold: true,
    maxWidth: 0.62 * WIDTH,
  })
  pen.text(lists.headings.value, WIDTH - PADDING, lineY(0), { ...right, ink: 'soft' })
  for (const [line, { member, value }] of sort(rows, (row) => Number(row.value)).entries()) {
    const isDown = lists.frame.up[member] !== 1
    const ink = isDown ? 'alarmText' : 'ink'
    const name = isDown ? t.overlay.deadMember(member) : cluster.name(member)
    pen.text(name, PADDING, lineY(line + 1), { size: TEXT_SIZE, ink })
    pen.text(value, WIDTH - PADDING, lineY(line + 1), { ...right, ink })
  }
  return [{ kind: 'selected view', label: lists.title(selected), shapes }]
}

/**
 * Returns a box at the bottom, or else halfway up a side, that covers no node or label. The top is left to
 * the tools.
 */
function freeCorner(
  { viewport: { plotArea }, positions, radius }: SceneInput,
  texts: readonly Box[],
  size: Size,
): Box | undefined {
  const freeHeight = plotArea.height - size.height
  if (freeHeight < 0) return undefined
  const xs = [plotArea.x + plotArea.width - size.width - PADDING, plotArea.x + PADDING]
  const boxes = cross([plotArea.y + freeHeight, plotArea.y + freeHeight / 2], xs, (y, x) => ({
    x,
    y,
    ...size,
  }))
  return firstClear(boxes, [...texts, ...withGap(positions, radius)])
}
