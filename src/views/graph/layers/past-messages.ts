/**
 * Draws past messages (the read model's `Hop`s): the numbered path that led one node to its belief, the edges
 * of a suspicion's tree, and the messages that were lost at a partition.
 */
import { cross, greatest, groups, least, min, range, sort } from 'd3'
import { BELIEF_LOOKS } from '../../../model/belief-look.ts'
import { type Hop, LOST_AT, type NumberedHop } from '../../../model/cluster.ts'
import { type Curve, headingOn, pointOn, sliceOf } from '../../../ui/draw/curve.ts'
import {
  type Box,
  boxAround,
  centreOf,
  contains,
  directionOf,
  distance,
  offsetFrom,
  type Point,
} from '../../../ui/draw/geometry.ts'
import { createPen } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { type ArrowStyle, deliveryArrows, deliveryRoute, plainArrowStyle } from '../delivery-arrows.ts'
import { listBox, RING_REACH, squareAt, turned } from '../layout/list-placement.ts'
import { curved, routeFraction } from '../routes.ts'
import type { SceneInput } from '../scene-input.ts'
import { disc } from './body.ts'
import { arrowSize, lossMark } from './messages.ts'

export const UPDATE_INKS = {
  stamp: 'follow',
  alive: 'follow',
  suspect: BELIEF_LOOKS.suspicion.fill,
  failed: BELIEF_LOOKS.verdict.fill,
  gone: BELIEF_LOOKS.verdict.fill,
} as const satisfies Partial<Record<Hop['content'], Ink>>

export function inkOfHop({ content, isLost }: Hop): Ink {
  if (content === 'helper') return 'soft'
  return isLost || content === 'probe' || content === 'any' ? 'ink' : UPDATE_INKS[content]
}

/** The line widths, relative to those of a followed update. A path has few arrows, so they can be thicker. */
const WIDTHS = { path: 2.2, other: 1.2 }

interface HopArrow {
  readonly hop: Hop | NumberedHop
  /** A lost message's route ends at its cross. */
  readonly route: Curve
  readonly style: ArrowStyle
}

export function hopArrows(input: SceneInput): HopArrow[] {
  const { news, path } = input
  if (!news) return []
  const plain = plainArrowStyle(input)
  const received = [...news.deliveries, ...path].filter(({ isLost }) => !isLost)
  const senders = new Map(received.map(({ from, to }) => [to, from]))
  const arrowOf = (hop: Hop): HopArrow => {
    const isBold = path.length > 0 && hop.content !== 'helper'
    const width = WIDTHS[isBold ? 'path' : 'other'] * plain.width
    const head = isBold ? Math.max(1.25 * plain.head, 4.5 * width) : plain.head
    const route = deliveryRoute(input, hop.from, hop.to, senders.get(hop.from))
    return { hop, route, style: { ...plain, ink: inkOfHop(hop), width, head } }
  }
  const arrows = news.deliveries.map(arrowOf)
  // Route the lost messages last, so that their crosses can avoid all the other arrows.
  for (const hop of sort([...news.probe, ...news.lost, ...path], ({ isLost }) => isLost)) {
    const arrow = arrowOf(hop)
    arrows.push({ ...arrow, route: clearRoute(input, arrow.route, hop.isLost, arrows) })
  }
  return arrows
}

/** The bends to try for a route, in node radii. */
const BENDS = [0, 1.6, -1.6, 3.2, -3.2]
/** The fractions of a route to try for its cross. They are past the middle, so that the receiver is clear. */
const CROSS_SHARES = [0.72, 0.64, 0.8, 0.56]
/** The distance to keep from other arrows, in pixels. */
const CLEARANCE = 15

/**
 * Returns the route, bent if it would lie on another arrow. A lost message's route is cut short at the point
 * that is furthest from other arrows and nodes.
 */
function clearRoute(input: SceneInput, route: Curve, isLost: boolean, others: readonly HopArrow[]): Curve {
  const [start, control, end] = route
  const isAlongside = others.some((other) => {
    const forwards = gapAtEnds(route, sliceOf(other.route, 0, 1))
    const backwards = gapAtEnds(route, sliceOf(other.route, 1, 0))
    return Math.min(forwards, backwards) < 2 * RING_REACH * input.radius
  })
  const routes = BENDS.slice(isAlongside ? 1 : 0).map(
    (bend): Curve => [start, offsetFrom(control, directionOf(start, end), 0, bend * input.radius), end],
  )
  if (!isLost) return routes[0] as Curve
  const stubs = cross(routes, CROSS_SHARES, (bent, share) => {
    // A message that crosses a partition's wall ends at that wall.
    const atWall = routeFraction(input, bent, LOST_AT)
    return sliceOf(bent, 0, atWall === LOST_AT ? share : atWall)
  })
  const points = others.flatMap((other) => pointsOn(other.route))
  const clearanceOf = ([, , at]: Curve): number => {
    const surroundings = squareAt(at, CLEARANCE)
    const near = points.filter((point) => contains(surroundings, point))
    return Math.min(
      CLEARANCE,
      min(near, (point) => distance(point, at)) ?? CLEARANCE,
      (min(input.positions, (position) => distance(position, at)) ?? 0) - input.radius,
    )
  }
  return greatest(stubs, clearanceOf) as Curve
}

function gapAtEnds(one: Curve, other: Curve): number {
  return Math.max(distance(one[0], other[0]), distance(one[2], other[2]))
}

const POINT_GAP = 6

function pointsOn(route: Curve): Point[] {
  const steps = Math.ceil(distance(route[0], route[2]) / POINT_GAP) || 1
  return range(steps + 1).map((step) => pointOn(route, step / steps))
}

export function hopShapes(input: SceneInput, arrows: readonly HopArrow[]): Shape[] {
  const alike = groups(arrows, ({ style, hop }) => JSON.stringify([style, hop.isLost]))
  return alike.flatMap(([, group]) => {
    const { style, hop } = group[0] as HopArrow
    const routes = group.map(({ route }) => route)
    if (!hop.isLost) return deliveryArrows(routes, style)
    return [
      curved(routes, style.ink, style.width),
      ...routes.map(([, , end]) => lossMark(end, arrowSize(input))),
    ]
  })
}

/** Returns boxes along the path, which bubbles should not cover. */
export function pathBoxes({ path }: SceneInput, arrows: readonly HopArrow[]): Box[] {
  if (path.length === 0) return []
  return arrows.flatMap(({ route }) => pointsOn(route).map((point) => squareAt(point, 2)))
}

export function crossBoxes(input: SceneInput, arrows: readonly HopArrow[]): Box[] {
  return arrows.flatMap(({ hop, route }) => (hop.isLost ? squareAt(route[2], 0.7 * arrowSize(input)) : []))
}

/**
 * Returns the arrows' labels. A path gets numbers if the side panel's numbered sentences are visible.
 * Otherwise one arrow of the path, or one of a partition's lost messages, gets a text label.
 */
export function hopLabels(input: SceneInput, arrows: readonly HopArrow[], taken: readonly Box[]): Shape[] {
  const { positions, radius, cluster, path, hasSentences, t } = input
  if (cluster.motion !== 'still') return []
  const obstacles = [
    ...withGap(taken, 2),
    ...withGap(positions, RING_REACH * radius),
    ...crossBoxes(input, arrows),
  ]
  if (path.length > 0 && hasSentences) return numberShapes(input, arrows, obstacles)
  const content = path.findLast((hop) => hop.content !== 'helper')?.content ?? 'any'
  const alike = arrows.filter(({ hop }) => hop.content === content)
  if (content === 'any' || content === 'helper')
    return labelShapes(input, t.picture.lost, alike, arrows, obstacles)
  const text = t.picture.news[content](cluster.name(cluster.focus), cluster.lists?.headings.value ?? '')
  const delivered = alike.filter(({ hop }) => !hop.isLost)
  return labelShapes(input, text, delivered.length > 0 ? delivered : alike, arrows, obstacles)
}

const NUMBER = { radius: 9, size: 12 }
/** The fractions of an arrow to try for its number or label, in order of preference. */
const SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]

function numberShapes({ viewport }: SceneInput, arrows: readonly HopArrow[], taken: readonly Box[]): Shape[] {
  const obstacles = [...taken]
  const reach = NUMBER.radius * viewport.textScale
  return arrows.flatMap((arrow): Shape[] => {
    const { hop, route, style } = arrow
    if (!('number' in hop)) return []
    // Put the number beside a short arrow, where it would otherwise hide the shaft or the head.
    const isShort = distance(route[0], route[2]) < 4 * reach + 2 * style.head
    const aside = reach + style.head / 2
    const boxes = cross(isShort ? [aside, -aside] : [0, aside, -aside], SHARES, (offset, share) =>
      squareAt(offsetFrom(pointOn(route, share), headingOn(route, share), 0, offset), reach),
    )
    const others = arrows.flatMap((other) => (other === arrow ? [] : pointsOn(other.route)))
    const box =
      firstClear(boxes, [...obstacles, ...withGap(others, reach)], viewport.plotArea) ??
      firstClear(boxes, [...obstacles, ...withGap(others, 1)], viewport.plotArea) ??
      firstClear(boxes, obstacles, viewport.plotArea) ??
      (boxes[0] as Box)
    obstacles.push(box)
    const centre = centreOf(box)
    // White text is not legible on amber, so a suspicion's number is dark, in an outlined disc.
    const isPale = style.ink === UPDATE_INKS.suspect
    const shapes: Shape[] = [
      disc(centre, reach, isPale ? 'paper' : style.ink, isPale ? style.ink : 'paper', isPale ? 2 : 1),
    ]
    const look = { size: NUMBER.size, bold: true, anchor: 'middle', ink: isPale ? 'ink' : 'paper' } as const
    createPen(shapes, centre, viewport.textScale).text(String(hop.number), 0, 0, look)
    return shapes
  })
}

const LABEL_SIZE = 11.5
const LABEL_STYLE = { opacity: 0.9, lineHeight: 14, padding: { x: 3, y: 0 } }
const AROUND = range(8).map((eighths) => turned({ x: 1, y: 0 }, eighths / 8))

/** The distances from a path, in pixels, to try for its label if no place on or beside an arrow is free. */
const FURTHER_REACHES = [6, 18, 30]

/**
 * Draws a label at one of the arrows in `alike`, where it covers no obstacle and as little of the other
 * arrows as possible.
 */
function labelShapes(
  input: SceneInput,
  text: string,
  alike: readonly HopArrow[],
  arrows: readonly HopArrow[],
  obstacles: readonly Box[],
): Shape[] {
  const { viewport } = input
  const [first] = alike
  if (!first) return []
  const isCross = first.hop.content === 'any'
  const lineInk = first.style.ink === UPDATE_INKS.suspect ? 'ink' : first.style.ink
  const line = { text, size: LABEL_SIZE, ink: isCross ? 'alarmText' : lineInk } as const
  const tag = textTag(line, Math.sqrt(viewport.textScale), LABEL_STYLE)
  const around = (point: Point, reach: number) =>
    AROUND.map((side) => ({ ...listBox(point, side, tag, reach, Math.SQRT2), own: undefined }))
  const places = alike.flatMap((arrow) => {
    const { route } = arrow
    if (isCross) return around(route[2], 0.7 * arrowSize(input) + 1)
    const isLongEnough = distance(route[0], route[2]) > 1.3 * tag.width
    const along = SHARES.map((share) => ({ ...boxAround(pointOn(route, share), tag), own: arrow }))
    return [...(isLongEnough ? along : []), ...around(pointOn(route, 0.5), first.style.head / 2)]
  })
  const points = arrows.flatMap((arrow) => pointsOn(arrow.route).map((at) => ({ at, arrow })))
  const hiddenBy = (place: (typeof places)[number]): number => {
    const box = boxAround(centreOf(place), { width: place.width + 4, height: place.height + 4 })
    return points.filter(({ at, arrow }) => contains(box, at) && arrow !== place.own).length
  }
  const isFree = (place: Box): boolean => Boolean(firstClear([place], obstacles, viewport.plotArea))
  const free = places.filter(isFree)
  for (const reach of isCross ? [] : FURTHER_REACHES) {
    if (free.length > 0) break
    const further = cross(alike, SHARES, ({ route }, share) => around(pointOn(route, share), reach))
    free.push(...further.flat().filter(isFree))
  }
  // Stop at the first place that hides nothing, because this runs on every frame of a drag.
  const box = free.find((place) => hiddenBy(place) === 0) ?? least(free, hiddenBy)
  return box ? tag.at(box) : []
}
