/**
 * Computes a card's resting position and its flight path, so that it does not cover the nodes that it is
 * about.
 */
import { cross, least, range, sort, sum } from 'd3'
import {
  type Box,
  between,
  boxAround,
  centreOf,
  centroid,
  clamp,
  directionOf,
  distance,
  offsetFrom,
  overlaps,
  type Point,
  type Size,
  scaled,
} from '../../ui/draw/geometry.ts'
import { MAX_FULLY_LINKED } from './layout/links.ts'
import { RING_REACH, squareAt } from './layout/list-placement.ts'
import { positionOf, radiusOf, type SceneInput } from './scene-input.ts'

/** What a card should not cover. */
interface Obstacles {
  /** The nodes that the card is about. */
  readonly involved: readonly number[]
  /** Lists and labels that are read together with the card. */
  readonly texts: readonly Box[]
  /** Points along an arrow. Covering one costs little, because a partly hidden arrow is still readable. */
  readonly arrow?: readonly Point[]
}

/** The placement penalty, in pixels of extra distance, for covering each kind of obstacle. */
const COSTS = { involved: 100_000, tool: 20_000, text: 10_000, bystander: 600, arrow: 80 }
const GAP = 4

function bodyBox(input: SceneInput, node: number, radii: number): Box {
  return squareAt(positionOf(input, node), radii * radiusOf(input, node))
}

/**
 * Returns the boxes of the nodes that are not `involved`. Returns none for a large cluster, in which a card
 * always covers some.
 */
function bystanders(input: SceneInput, involved: readonly number[]): Box[] {
  const { size, order } = input.cluster
  if (size > MAX_FULLY_LINKED) return []
  return order.filter((node) => !involved.includes(node)).map((node) => bodyBox(input, node, 1))
}

export function hidesNode(input: SceneInput, card: Box): boolean {
  return bystanders(input, []).some((body) => overlaps(card, body))
}

/** Returns the box in the plot area that is nearest to `wanted` and covers the least, as weighted by `COSTS`. */
export function clearPlace(input: SceneInput, wanted: Box, { involved, texts, arrow = [] }: Obstacles): Box {
  const { plotArea, tools = [] } = input.viewport
  const obstacles = [
    ...involved.map((node) => ({ box: bodyBox(input, node, RING_REACH), cost: COSTS.involved })),
    ...tools.map((box) => ({ box, cost: COSTS.tool })),
    ...texts.map((box) => ({ box, cost: COSTS.text })),
    ...bystanders(input, involved).map((box) => ({ box, cost: COSTS.bystander })),
    ...arrow.map((point) => ({ box: squareAt(point, 6), cost: COSTS.arrow })),
  ]
  // On each axis, the best coordinate is either the wanted one or one right beside an obstacle.
  const candidates = (axis: 'x' | 'y', length: 'width' | 'height'): number[] => {
    const beside = obstacles.flatMap(({ box }) => [
      box[axis] - wanted[length] - GAP,
      box[axis] + box[length] + GAP,
    ])
    const last = plotArea[axis] + plotArea[length] - wanted[length] - 1
    const clamped = [wanted[axis], ...beside].map((at) => clamp(at, plotArea[axis] + 1, last))
    return sort(new Set(clamped), (at) => Math.abs(at - wanted[axis]))
  }
  const ys = candidates('y', 'height')
  let best = { place: wanted, cost: Number.POSITIVE_INFINITY }
  for (const x of candidates('x', 'width'))
    for (const y of ys) {
      const place = { x, y, width: wanted.width, height: wanted.height }
      let cost = distance(place, wanted)
      if (cost >= best.cost) break
      for (const obstacle of obstacles) if (overlaps(place, obstacle.box, GAP - 1)) cost += obstacle.cost
      if (cost < best.cost) best = { place, cost }
    }
  return best.place
}

/** The sideways offsets to try for the two control points of a flight path, in card diagonals. */
const SWINGS = [0, 0.7, -0.7, 1.4, -1.4, 2.2, -2.2]
const SAMPLES = range(1, 40).map((step) => step / 40)
/**
 * The cost of offsetting a control point by one diagonal. For comparison, a card at half size costs 0.25 per
 * sample.
 */
const SWING_COST = 0.12
/** The cost of passing the middle of the arrow at a distance of one diagonal. */
const STRAY_COST = 0.7
/** The cost of a sample at which the card cannot be seen at all. */
const VANISH_COST = 10
const MIN_SCALE = 0.01

/** Returns a flying card's box, for a progress from 0 to 1. */
type Flight = (progress: number) => Box

const flights = new WeakMap<readonly Point[], Map<string, Flight>>()
const MAX_CACHED_FLIGHTS = 16

/**
 * Returns the flight of a card from a centre at `start` to the box `end`. It curves around the nodes and the
 * tools, and where a gap is too narrow, the card shrinks to pass through.
 */
export function flightBetween(
  input: SceneInput,
  start: Point,
  end: Box,
  involved: readonly number[],
): Flight {
  const cached = flights.get(input.positions) ?? new Map<string, Flight>()
  flights.set(input.positions, cached)
  if (cached.size > MAX_CACHED_FLIGHTS) cached.clear()
  const key = JSON.stringify([start, end, involved])
  const flight = cached.get(key) ?? planFlight(input, start, end, involved)
  cached.set(key, flight)
  return flight
}

function planFlight(input: SceneInput, start: Point, end: Box, involved: readonly number[]): Flight {
  const { plotArea, tools = [] } = input.viewport
  const obstacles = [
    ...involved.map((node) => bodyBox(input, node, 1)),
    // Ignore obstacles that overlap the destination, because the card must arrive at full size.
    ...[...bystanders(input, involved), ...tools, ...bordersAround(plotArea)].filter(
      (box) => !overlaps(box, end),
    ),
  ]
  const finish = centreOf(end)
  const heading = directionOf(start, finish)
  const diagonal = Math.hypot(end.width, end.height)
  // Clamp the centre, so that the card slides along the edge of the plot area instead of leaving it.
  const [left, right] = spanOf(
    plotArea.x + end.width / 2,
    plotArea.x + plotArea.width - end.width / 2,
    start.x,
  )
  const [top, bottom] = spanOf(
    plotArea.y + end.height / 2,
    plotArea.y + plotArea.height - end.height / 2,
    start.y,
  )
  const centreAt = ([first, last]: readonly [number, number], share: number): Point => {
    // The sideways part of a cubic Bézier curve.
    const swing = 3 * share * (1 - share) * ((1 - share) * first + share * last)
    const { x, y } = offsetFrom(between(start, finish, share), heading, 0, swing * diagonal)
    return { x: clamp(x, left, right), y: clamp(y, top, bottom) }
  }
  // If the card travels further than its own diagonal, prefer a path near the arrow between the two nodes.
  const arrow = centroid(involved.map((node) => positionOf(input, node)))
  const strayCost = distance(start, finish) > diagonal ? STRAY_COST / diagonal : 0
  const costOf = (swings: readonly [number, number]): number =>
    strayCost * distance(centreAt(swings, 0.5), arrow) +
    SWING_COST * sum(swings, Math.abs) +
    sum(SAMPLES, (share) => {
      const scale = clearScale(centreAt(swings, share), end, obstacles)
      return scale > 0 ? (1 - scale) ** 2 : VANISH_COST
    })
  const swings = least(cross(SWINGS, SWINGS), costOf) as [number, number]
  return (progress) => {
    const centre = centreAt(swings, progress)
    return boxAround(centre, scaled(end, Math.max(MIN_SCALE, clearScale(centre, end, obstacles))))
  }
}

function spanOf(...values: number[]): [number, number] {
  return [Math.min(...values), Math.max(...values)]
}

/** Returns four obstacles that enclose the plot area. */
function bordersAround(plotArea: Box): Box[] {
  return [-1, 1].flatMap((side) => [
    { ...plotArea, x: plotArea.x + side * plotArea.width },
    { ...plotArea, y: plotArea.y + side * plotArea.height },
  ])
}

/** Returns the largest scale, up to 1, at which a card with this centre covers no obstacle. It is negative inside one. */
function clearScale({ x, y }: Point, { width, height }: Size, obstacles: readonly Box[]): number {
  let scale = 1
  for (const box of obstacles) {
    const gapX = Math.max(box.x - x, x - box.x - box.width)
    const gapY = Math.max(box.y - y, y - box.y - box.height)
    scale = Math.min(scale, Math.max((2 * gapX) / width, (2 * gapY) / height))
  }
  return scale
}
