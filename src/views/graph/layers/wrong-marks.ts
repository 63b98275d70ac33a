/** Marks the nodes that hold a wrong verdict or suspicion about any member, where their tables do not show that. */
import { max, min, range, sum } from 'd3'
import { mistakesOf } from '../../../model/cluster.ts'
import { type Box, moved, type Point, type Size, scaled } from '../../../ui/draw/geometry.ts'
import { createPen, MIN_TEXT_PX, textWidth } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import { drawWrongSign } from '../../beliefs/label.ts'
import { listBox, OUTWARD_ANGLES, RING_REACH, turned } from '../layout/list-placement.ts'
import { positionOf, type SceneInput, showsEntries } from '../scene-input.ts'
import { listBoxesOf } from './lists.ts'

const MIN_MARKED_RADIUS = 7

/** Whether the nodes that are wrong get a mark. Otherwise there is only a sign on the focus member. */
export function marksWrongNodes(input: SceneInput): boolean {
  return input.cluster.lists !== null && (showsEntries(input) || input.radius >= MIN_MARKED_RADIUS)
}

export function wrongNodes(input: SceneInput): ReturnType<typeof mistakesOf> {
  const { cluster, level, labelSides, observer, muted } = input
  // A step is about its own nodes, and fades the rest.
  if (cluster.step && !cluster.step.isDelivery) return []
  if (!cluster.detectsFailures || level === 'table' || observer !== null || !marksWrongNodes(input)) return []
  // A card or a label says so itself, unless a followed update has taken its place.
  const isSaid = (node: number, member: number): boolean =>
    member === cluster.focus && !cluster.spread && Boolean(labelSides[node])
  return mistakesOf(cluster).filter(({ node, members }) =>
    members.some((member) => !isSaid(node, member) && !muted.beliefs.has(cluster.belief(node, member))),
  )
}

const UP_RIGHT: Point = { x: Math.SQRT1_2, y: -Math.SQRT1_2 }
const TEXT_SIZE = 11
const LINE_HEIGHT = 12.5
const TEXT_STYLE = { size: TEXT_SIZE, ink: 'alarmText', bold: true, anchor: 'middle' } as const
/** Together, the tags may cover this share of the area between the nodes. More would bury the arrows. */
const MAX_COVER = 0.12
/** With more marks than this, the tags keep to one line. */
const MAX_TWO_LINE_TAGS = 6
/** During playback, more tags than this change too fast to be read, and slow the painting. */
const MAX_PLAYING_TAGS = 12

function sizeOf(tag: string): Size {
  const lines = tag.split('\n')
  const width = max(lines, (line) => textWidth(line, TEXT_SIZE, true)) ?? 0
  return { width: width + 8, height: lines.length * LINE_HEIGHT + 3 }
}

/** Attaches a tag to each, on the side opposite its card. Where there is no room for that, a node gets only a sign. */
export function wrongMarkShapes(input: SceneInput, texts: () => readonly Box[]): Shape[] {
  const { cluster, positions, radius, labelSides, viewport, t } = input
  const marked = wrongNodes(input)
  const isBusy = cluster.motion === 'playing' && marked.length > MAX_PLAYING_TAGS
  // On the dial, the cards already fill the room between the nodes.
  const hasTags =
    marked.length > 0 && input.sizes?.card !== undefined && input.layoutName !== 'age' && !isBusy
  const scale = Math.max(input.scale, MIN_TEXT_PX / TEXT_SIZE)
  const tags = hasTags ? marked.map(({ members }) => t.sentences.wrongAbout(members)) : []
  const spanOf = (axis: 'x' | 'y'): number =>
    (max(positions, (at) => at[axis]) ?? 0) - (min(positions, (at) => at[axis]) ?? 0)
  const hasRoom = (form: number): boolean => {
    const sizes = tags.map((wording) => scaled(sizeOf(wording[form] as string), scale))
    return sum(sizes, ({ width, height }) => width * height) <= MAX_COVER * spanOf('x') * spanOf('y')
  }
  const forms = hasTags ? range(marked.length > MAX_TWO_LINE_TAGS ? 1 : 0, 3).filter(hasRoom) : []
  const taken = forms.length > 0 ? [...listBoxesOf(input), ...texts(), ...(viewport.tools ?? [])] : []
  const shapes: Shape[] = []

  const addTag = (node: number, side: Point, tag: string): boolean => {
    const size = sizeOf(tag)
    const boxes = OUTWARD_ANGLES.map((turns) =>
      listBox(positionOf(input, node), turned(side, turns), scaled(size, scale), radius, 0.9),
    )
    const others = withGap(positions.toSpliced(node, 1), RING_REACH * radius + 2)
    const box = firstClear(boxes, [...withGap(taken, 1), ...others], viewport.room)
    if (!box) return false
    taken.push(box)
    const pen = createPen(shapes, box, scale)
    pen.rect({ x: 0, y: 0, ...size }, { fill: 'panel', ink: 'alarmText', radius: 5 })
    for (const [line, text] of tag.split('\n').entries())
      pen.text(text, size.width / 2, 1.5 + (line + 0.5) * LINE_HEIGHT, TEXT_STYLE)
    return true
  }
  for (const [index, { node }] of marked.entries()) {
    const side = input.sizes?.card && labelSides[node] ? turned(labelSides[node], 0.5) : UP_RIGHT
    if (forms.some((form) => addTag(node, side, tags[index]?.[form] as string))) continue
    const corner = moved(positionOf(input, node), side, radius + 3.5)
    drawWrongSign(createPen(shapes, corner, 1), { x: 0, y: 0 }, Math.max(5, 0.36 * radius))
  }
  return shapes
}
