/** Lists the selected node's partial view in a corner, where the overlay has no room for a table beside each node. */
import { sort } from 'd3'
import { scaled } from '../../../ui/draw/geometry.ts'
import { createPen } from '../../../ui/draw/pen.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import type { SceneInput } from '../scene-input.ts'
import { drawCard } from '../tables/table.ts'

const WIDTH = 104
const LINE_HEIGHT = 16
const PADDING = 6
const TEXT_SIZE = 12
/** In a narrower picture, the card would cover the nodes. */
const MIN_CARDS_ACROSS = 6

export function selectedViewGroups({ cluster, level, viewport, observer, t }: SceneInput): Group[] {
  const { lists, selected } = cluster
  if (!lists?.capacity || selected === null || level === 'table') return []
  const { room, textScale } = viewport
  const rows = (lists.wholeList(selected)?.members ?? []).map((member) => lists.row(selected, member))
  const size = { width: WIDTH, height: (rows.length + 1) * LINE_HEIGHT + 2 * PADDING }
  const { width, height } = scaled(size, textScale)
  if (rows.length === 0 || height > room.height || MIN_CARDS_ACROSS * width > room.width) return []

  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: room.x + PADDING, y: room.y + (room.height - height) / 2 }, textScale)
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
    // A node cannot know which members are down, so its own picture marks none.
    const isDown = observer === null && lists.frame.up[member] !== 1
    const ink = isDown ? 'alarmText' : 'ink'
    const name = isDown ? t.overlay.deadMember(member) : cluster.name(member)
    pen.text(name, PADDING, lineY(line + 1), { size: TEXT_SIZE, ink })
    pen.text(value, WIDTH - PADDING, lineY(line + 1), { ...right, ink })
  }
  return [{ kind: 'selected view', label: lists.title(selected), shapes }]
}
