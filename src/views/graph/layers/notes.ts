/** Says once, in a corner, what holds for the whole picture: what nodes wait for, and what the thin red links are. */
import { latestPerObject } from '../../../sim/core/per-object.ts'
import { boxAround, centroid } from '../../../ui/draw/geometry.ts'
import { createPen, wrapText } from '../../../ui/draw/pen.ts'
import { firstClear, type Obstacle, withGap } from '../../../ui/draw/placement.ts'
import type { Ink } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { type TextBox, textBox } from '../../../ui/draw/text-box.ts'
import type { Viewport } from '../layout/projection.ts'
import type { SceneInput } from '../scene-input.ts'
import { THIN_DOTS, wrongLinks } from './links.ts'
import { listBoxesOf } from './lists.ts'

/** Wrapping the text is too slow for every frame. */
const awaitedBox = latestPerObject(({ groupPlaces, textScale }: Viewport, label: string) =>
  noteOf(label, 'soft', groupPlaces ? 255 : 330, groupPlaces?.scale ?? textScale, 0),
)

/** It is left out if its corner is taken. */
export function awaitedNote(input: SceneInput): Group[] {
  const { cluster, level, viewport, observer } = input
  const { room, groupPlaces } = viewport
  const label = cluster.focusEntries?.awaited?.(cluster.topicSides ? null : cluster.focus)
  const hasCards = groupPlaces ? level === 'dot' && !groupPlaces.isCompact : level === 'card'
  if (!label || !hasCards || cluster.spread || observer !== null) return []
  const note = awaitedBox(viewport, label)
  const x = room.x + room.width - (groupPlaces ? 0 : note.width)
  const corner = { ...note, x, y: room.y + room.height - note.height }
  const box = firstClear([corner], groupPlaces ? [...groupPlaces.boxes.values()] : obstaclesOf(input))
  return box ? [{ kind: 'graph-note', label, shapes: note.at(box) }] : []
}

/** If its corner is taken, it lies among the links, provided that they are too many to follow anyway. */
export function mistakesNote(input: SceneInput): Group[] {
  const { room, textScale } = input.viewport
  const { toFocus, others } = wrongLinks(input)
  if (others.length === 0) return []
  const members = [...new Set(others.map(([, member]) => member))].sort((a, b) => a - b)
  const label = input.t.sentences.otherMistakes(members, toFocus.length > 0)
  const note = noteOf(label, 'alarmText', 165, Math.sqrt(textScale), 26)
  const corner = { ...note, x: room.x, y: room.y + room.height - note.height }
  const middle = others.length > input.cluster.size ? [boxAround(centroid(input.positions), note)] : []
  const box = firstClear([corner, ...middle], obstaclesOf(input))
  if (!box) return []
  const shapes = note.at(box)
  createPen(shapes, box, Math.sqrt(textScale)).strokes([4, 10, 25, 10], 'alarm', 1.25, THIN_DOTS)
  return [{ kind: 'graph-note', label, shapes }]
}

function noteOf(sentence: string, ink: Ink, width: number, scale: number, indent: number): TextBox {
  const lines = wrapText(sentence, 12, width).map((text) => ({ text, size: 12, ink }))
  return textBox(lines, { scale, indent, lineHeight: 15, padding: { x: 4, y: 2 } })
}

function obstaclesOf(input: SceneInput): Obstacle[] {
  return [...listBoxesOf(input), ...withGap(input.positions, 1.2 * input.radius)]
}
