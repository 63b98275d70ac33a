/**
 * Draws one node of a large cluster with the peers it exchanged messages with in a round, in the graph's
 * style.
 */

import { nodeName } from '../../../locales/node-name.ts'
import type { RoundSample } from '../../../session/crowd/crowd.ts'
import { emptyFrame } from '../../../sim/trace/frame.ts'
import type { Point, Size } from '../../../ui/draw/geometry.ts'
import type { Scene, Shape } from '../../../ui/draw/shape.ts'
import { addBelieved, nodeNameLabel } from '../../../views/graph/node-parts.ts'
import { contactsOf } from './counts.ts'
import { lostLine } from './grid/grid.ts'

const RADIUS = 20
/** The radius of a node including its ring. */
const OUTER_RADIUS = 1.6 * RADIUS
const HEAD = { length: 9, turn: 0.5 }
/** More peers than this do not fit. */
const MAX_OTHERS = 10

/** Draws the node in the centre and its peers around it, each as the node believes it to be. */
export function closeUpScene(
  sample: RoundSample,
  close: number,
  { width, height }: Size,
  textScale: number,
): Scene {
  const { called, missed, callers } = contactsOf(sample, close)
  const others = [...new Set([...called, ...callers])].filter((node) => node !== close).slice(0, MAX_OTHERS)
  const nodes = [close, ...others]
  const middle = { x: width / 2, y: height / 2 }
  // Avoid positions directly above and below the centre, where an arrow has no room.
  const shift = others.length % 4 === 2 ? 1 : 0.5
  const positions = nodes.map((_, i) =>
    i === 0 ? middle : around(middle, (i - shift) / others.length, { width, height }),
  )
  const frame = emptyFrame(nodes.length)
  nodes.forEach((node, i) => {
    frame.up[i] = sample.up[node] as number
    frame.beliefs[i] = sample.list?.[node] ?? 0
  })
  const muted = { beliefs: new Set<number>(), kinds: new Set<number>(), down: false }
  const input = { frame, places: positions, radius: RADIUS, names: nodes.map(nodeName), textScale, muted }
  const shapes: Shape[] = others.flatMap((node, i) => {
    const position = positions[i + 1] as Point
    const came = callers.includes(node) ? [lineOf(middle, position), ...headOf(position, middle)] : []
    if (missed.includes(node)) return [...lostLine(middle, position, 1), ...came]
    return called.includes(node) ? [lineOf(middle, position), ...headOf(middle, position), ...came] : came
  })
  others.forEach((_, i) => void addBelieved(shapes, input, i + 1, 0))
  shapes.push(
    { shape: 'circle', ...middle, r: RADIUS * 1.25, fill: 'body', ink: 'ink', width: 2.5, dash: [] },
    nodeNameLabel(middle.x, middle.y, nodeName(close), RADIUS * 1.25, textScale),
  )
  return shapes
}

function lineOf(from: Point, to: Point): Shape {
  return { shape: 'line', x1: from.x, y1: from.y, x2: to.x, y2: to.y, ink: 'soft', width: 2, opacity: 1 }
}

/** Draws an arrowhead at the target's ring. */
function headOf(from: Point, to: Point): Shape[] {
  const back = Math.atan2(from.y - to.y, from.x - to.x)
  const away = ({ x, y }: Point, turn: number, far: number): Point => ({
    x: x + far * Math.cos(turn),
    y: y + far * Math.sin(turn),
  })
  const tip = away(to, back, OUTER_RADIUS)
  return [-HEAD.turn, HEAD.turn].map((turn) => lineOf(tip, away(tip, back + turn, HEAD.length)))
}

/** Returns a point on an ellipse that fits the picture; `share` is the fraction of a full turn. */
function around(middle: Point, share: number, { width, height }: Size): Point {
  const turn = 2 * Math.PI * share
  const [across, down] = [width / 2 - OUTER_RADIUS, height / 2 - OUTER_RADIUS]
  return { x: middle.x + across * Math.cos(turn), y: middle.y + down * Math.sin(turn) }
}
