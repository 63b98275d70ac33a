/** Draws arrows from the sender of an update to its receiver, for a followed update and for past messages. */
import { type Curve, sliceOf } from '../../ui/draw/curve.ts'
import { clamp, distance, moved, type Point } from '../../ui/draw/geometry.ts'
import type { Ink, Shape } from '../../ui/draw/shape.ts'
import { arrowheads, curved, routeBetween } from './routes.ts'
import { positionOf, type SceneInput } from './scene-input.ts'

/** The minimum angle at a node, in radians, between an incoming arrow and an outgoing one. */
const MIN_ANGLE = 0.75

/**
 * Returns a route that starts on the sender's body. Its start is moved away from the arrow that the sender
 * received from `informant`, or the two would look like one arrow with two heads.
 */
export function deliveryRoute(
  input: SceneInput,
  from: number,
  to: number,
  informant: number | undefined,
): Curve {
  const [start, control, end] = routeBetween(input, from, to)
  const centre = positionOf(input, from)
  const angleOf = ({ x, y }: Point): number => Math.atan2(y - centre.y, x - centre.x)
  let angle = angleOf(start)
  if (informant !== undefined) {
    const incoming = angleOf(routeBetween(input, informant, from)[2])
    const side = Math.sin(angle - incoming) < 0 ? -1 : 1
    if (Math.cos(angle - incoming) > Math.cos(MIN_ANGLE)) angle = incoming + side * MIN_ANGLE
  }
  return [moved(centre, { x: Math.cos(angle), y: Math.sin(angle) }, input.radius), control, end]
}

export interface ArrowStyle {
  readonly ink: Ink
  readonly width: number
  readonly head: number
  readonly opacity: number
}

export function plainArrowStyle({ radius, viewport }: SceneInput): ArrowStyle {
  const width = clamp(radius / 14, 1, 1.6 * viewport.textScale)
  return { ink: 'follow', width, head: clamp(0.55 * radius, 5, 11 * viewport.textScale), opacity: 1 }
}

/**
 * Returns the shafts and heads of arrows along the routes. A reply is dashed and has a hollow head, like a
 * reply in flight.
 */
export function deliveryArrows(
  routes: Curve[],
  { ink, width, head, opacity }: ArrowStyle,
  isReply = false,
): Shape[] {
  // End each shaft at its head, so that it does not blunt the tip.
  const shafts = routes.map((route) =>
    sliceOf(route, 0, Math.max(0, 1 - (0.8 * head) / (2 * distance(route[1], route[2])))),
  )
  return [
    { ...curved(shafts, ink, width, isReply ? [5 + width, 2 + width] : []), opacity },
    { ...arrowheads(routes, head, ink, opacity), hollow: isReply },
  ]
}
