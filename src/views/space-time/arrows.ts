/** Draws messages as arrows between lanes, batched by style because there can be thousands. */

import type { Arrow } from '../../model/history.ts'
import { between, clamp, distance, type Point } from '../../ui/draw/geometry.ts'
import type { Ink, Scene, Shape } from '../../ui/draw/shape.ts'
import type { DiagramLayout } from './layout.ts'

export type ArrowStyle =
  'faint' | 'lost' | 'plain' | 'news' | 'accusation' | 'step' | 'lit' | 'follow' | 'past' | 'future'

interface Stroke {
  readonly ink: Ink
  readonly width: number
  readonly opacity: number
  readonly dash: readonly number[]
}

/** In painting order. Past and future also differ by dash pattern, not only by colour. */
const STROKES: Readonly<Record<ArrowStyle, Stroke>> = {
  faint: { ink: 'soft', width: 1, opacity: 0.22, dash: [] },
  plain: { ink: 'soft', width: 1, opacity: 0.7, dash: [] },
  lost: { ink: 'soft', width: 1, opacity: 0.45, dash: [3, 3] },
  news: { ink: 'follow', width: 1.2, opacity: 0.6, dash: [] },
  lit: { ink: 'ink', width: 1.5, opacity: 0.9, dash: [] },
  accusation: { ink: 'staleText', width: 1.8, opacity: 1, dash: [5, 2] },
  follow: { ink: 'follow', width: 2.5, opacity: 1, dash: [] },
  future: { ink: 'ok', width: 2, opacity: 1, dash: [6, 3] },
  past: { ink: 'live', width: 2, opacity: 1, dash: [] },
  step: { ink: 'ink', width: 2.5, opacity: 1, dash: [] },
}

/** With more arrows than this, plain ones are drawn fainter to keep the diagram legible. */
const DENSE_ARROWS = 500
const DENSE_OPACITY = 0.4

function strokeFor(style: ArrowStyle, arrows: number): Stroke {
  const stroke = STROKES[style]
  return style === 'plain' && arrows > DENSE_ARROWS ? { ...stroke, opacity: DENSE_OPACITY } : stroke
}

/** In thinner lanes, arrows have no heads. */
const HEAD_LANE_PX = 7

/**
 * Draws the arrows to the lanes in view. As in the graph, a reply has a hollow head, and a cross marks a lost message.
 */
export function arrowShapes(
  arrows: readonly Arrow[],
  layout: DiagramLayout,
  styleOf: (arrow: Arrow) => ArrowStyle,
): Scene {
  const { shown, fromTick, spanTicks } = layout
  const visible = arrows.filter(
    ({ to, sentTick, endTick }) => shown.has(to) && endTick >= fromTick && sentTick <= fromTick + spanTicks,
  )
  const styles = visible.map(styleOf)
  const shapes: Shape[] = []
  for (const style of Object.keys(STROKES) as ArrowStyle[]) {
    const group = visible.filter((_, at) => styles[at] === style)
    if (group.length > 0) addGroup(shapes, group, layout, strokeFor(style, arrows.length))
  }
  return shapes
}

/** Returns where an arrow starts and ends in the picture. */
export function endsOf({ from, to, sentTick, endTick }: Arrow, layout: DiagramLayout): [Point, Point] {
  // A flat arrow would hide its head in the bar of the observer's belief.
  const clearance = layout.form === 'pair' && to === layout.order[0] ? 6 : 0
  const target = { x: layout.xOf(endTick), y: layout.yOf(to) + clearance }
  // From a lane that is out of view, only the end is drawn, or it would seem to come from another node.
  const inwards = to === layout.order[0] ? 0.4 : -0.4
  const stubY = target.y + layout.laneHeight * (layout.form === 'pair' ? inwards : Math.sign(from - to) * 0.7)
  const stub = { x: target.x - 3, y: clamp(stubY, layout.top, layout.bottom) }
  const start = layout.shown.has(from) ? { x: layout.xOf(sentTick), y: layout.yOf(from) } : stub
  const cutOff = start.x < layout.left ? (layout.left - start.x) / (target.x - start.x) : 0
  return [between(start, target, cutOff), target]
}

function addGroup(shapes: Shape[], arrows: readonly Arrow[], layout: DiagramLayout, stroke: Stroke): void {
  const { ink, opacity } = stroke
  const lines: number[] = []
  const full: number[] = []
  const hollow: number[] = []
  const crosses: number[] = []
  const head = layout.laneHeight < HEAD_LANE_PX ? 0 : Math.min(3, layout.laneHeight * 0.14) + stroke.width
  for (const arrow of arrows) {
    const { isStream, isReply, end } = arrow
    const [start, target] = endsOf(arrow, layout)
    const { x: x1, y: y1 } = start
    // A head stops short of the line, where a dot would cover it.
    const short = end === 'arrived' ? Math.min(3, head) / (distance(start, target) || 1) : 0
    const { x: x2, y: y2 } = between(target, start, short)
    if (isStream) addRails(lines, x1, y1, x2, y2, stroke.width + RAIL_PX)
    else lines.push(x1, y1, x2, y2)
    if (end === 'lost') addCross(crosses, x2, y2, Math.max(2.5, head - 1))
    else if (head > 0 && end !== 'under-way') addHead(isReply ? hollow : full, x1, y1, x2, y2, head)
  }
  shapes.push({ shape: 'strokes', points: lines, ...stroke })
  if (full.length > 0)
    shapes.push({ shape: 'triangles', points: full, ink, opacity: Math.sqrt(opacity), hollow: false })
  if (hollow.length > 0)
    shapes.push({ shape: 'triangles', points: hollow, ink, opacity: Math.sqrt(opacity), hollow: true })
  if (crosses.length > 0)
    shapes.push({ shape: 'strokes', points: crosses, ink, width: 1.5, opacity: 1, dash: [] })
}

/** A stream is a double line, whose strokes are their width plus this much apart. */
const RAIL_PX = 1.5

function addRails(lines: number[], x1: number, y1: number, x2: number, y2: number, apart: number): void {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1
  const [dx, dy] = [((y1 - y2) / length) * (apart / 2), ((x2 - x1) / length) * (apart / 2)]
  lines.push(x1 + dx, y1 + dy, x2 + dx, y2 + dy, x1 - dx, y1 - dy, x2 - dx, y2 - dy)
}

function addHead(points: number[], x1: number, y1: number, x2: number, y2: number, size: number): void {
  const length = Math.sqrt((x2 - x1) * (x2 - x1) + (y2 - y1) * (y2 - y1)) || 1
  const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length]
  const [bx, by] = [x2 - dx * size * 1.7, y2 - dy * size * 1.7]
  points.push(
    x2,
    y2,
    bx - dy * size * 0.75,
    by + dx * size * 0.75,
    bx + dy * size * 0.75,
    by - dx * size * 0.75,
  )
}

function addCross(points: number[], x: number, y: number, size: number): void {
  points.push(x - size, y - size, x + size, y + size, x - size, y + size, x + size, y - size)
}
