/** A node of a crowd among those that it spoke with in a round, drawn as the ordinary graph draws them. */

import type { Point } from '../../draw/point.ts'
import type { Scene, Shape } from '../../draw/shape.ts'
import type { Size } from '../../draw/size.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Column } from '../../run/crowd/crowd.ts'
import { emptyFrame } from '../../trace/frame.ts'
import { addBelieved } from '../../views/graph/believed-scene.ts'
import { label } from '../../views/graph/node-parts.ts'
import { callsOf } from './counts.ts'
import { lostLine } from './lost-line.ts'

const RADIUS = 20
/** What a node takes with its ring. */
const ROOM = 1.6 * RADIUS
const HEAD = { length: 9, turn: 0.5 }
/** Whoever is called by more has no room for all of them. */
const MOST_OTHERS = 10

/** The node in the middle, and around it whom it called and who called it, each as it believes them to be. */
export function lensScene(column: Column, close: number, { width, height }: Size, textScale: number): Scene {
  const { called, missed, callers } = callsOf(column, close)
  const others = [...new Set([...called, ...callers])].filter((node) => node !== close).slice(0, MOST_OTHERS)
  const nodes = [close, ...others]
  const middle = { x: width / 2, y: height / 2 }
  // Nobody stands right above or below the middle, where an arrow has no room.
  const shift = others.length % 4 === 2 ? 1 : 0.5
  const places = nodes.map((_, i) =>
    i === 0 ? middle : around(middle, (i - shift) / others.length, { width, height }),
  )
  const frame = emptyFrame(nodes.length)
  nodes.forEach((node, i) => {
    frame.up[i] = column.up[node] as number
    frame.beliefs[i] = column.list?.[node] ?? 0
  })
  const muted = { beliefs: new Set<number>(), kinds: new Set<number>(), down: false }
  const input = { frame, places, radius: RADIUS, names: nodes.map(nodeName), textScale, muted }
  const shapes: Shape[] = others.flatMap((node, i) => {
    const place = places[i + 1] as Point
    const came = callers.includes(node) ? [lineOf(middle, place), ...headOf(place, middle)] : []
    if (missed.includes(node)) return [...lostLine(middle, place, 1), ...came]
    return called.includes(node) ? [lineOf(middle, place), ...headOf(middle, place), ...came] : came
  })
  others.forEach((_, i) => void addBelieved(shapes, input, i + 1, 0))
  shapes.push(
    { shape: 'circle', ...middle, r: RADIUS * 1.25, fill: 'body', ink: 'ink', width: 2.5, dash: [] },
    label(middle.x, middle.y, nodeName(close), RADIUS * 1.25, textScale),
  )
  return shapes
}

function lineOf(from: Point, to: Point): Shape {
  return { shape: 'line', x1: from.x, y1: from.y, x2: to.x, y2: to.y, ink: 'soft', width: 2, opacity: 1 }
}

/** The head of an arrow, at the ring of whom it points to. */
function headOf(from: Point, to: Point): Shape[] {
  const back = Math.atan2(from.y - to.y, from.x - to.x)
  const away = ({ x, y }: Point, turn: number, far: number): Point => ({
    x: x + far * Math.cos(turn),
    y: y + far * Math.sin(turn),
  })
  const tip = away(to, back, ROOM)
  return [-HEAD.turn, HEAD.turn].map((turn) => lineOf(tip, away(tip, back + turn, HEAD.length)))
}

/** A place on an ellipse that fits into the picture, so far around it. */
function around(middle: Point, share: number, { width, height }: Size): Point {
  const turn = 2 * Math.PI * share
  const [across, down] = [width / 2 - ROOM, height / 2 - ROOM]
  return { x: middle.x + across * Math.cos(turn), y: middle.y + down * Math.sin(turn) }
}
