/**
 * Finds a curve between two nodes of a honeycomb that passes through the gaps between the others. Lengths are
 * in node radii.
 */
import { cross, range, sort } from 'd3'
import { curveThrough, pointOn } from '../../ui/draw/curve.ts'
import { directionOf, distance, moved, offsetFrom, type Point } from '../../ui/draw/geometry.ts'
import { firstClear } from '../../ui/draw/placement.ts'
import { squareAt } from './layout/list-placement.ts'
import { project } from './layout/projection.ts'
import { positionOf, type SceneInput } from './scene-input.ts'
import { depthBehind } from './walls.ts'

/** How far a curve should stay from a node's centre. A curve that touches a node seems to end there. */
const CLEARANCE = 1.8
const COST_OF_NEARING = 8
/**
 * The curves to try. `lean` is the control point's position along the chord, from 0 to 1, and `swerve` is the
 * midpoint's sideways offset.
 */
const LEANS = sort(range(0.02, 1, 0.06), (lean) => Math.abs(lean - 0.5))
const BENDS = cross(LEANS, range(-18, 18.25, 0.25), (lean, swerve) => ({ lean, swerve }))
const TOUCHING = 1.05
const COST_OF_TOUCHING = 20
const COST_PER_SWERVE = 0.04
const MAX_SWERVE_PER_LENGTH = 0.45

/** A curve's midpoint relative to its start, as fractions of the distance between its ends. */
interface Bend {
  readonly along: number
  readonly across: number
}

/**
 * Caches the bends for each array of resting positions, because the search is too slow to run on every frame.
 */
const bendCache = new WeakMap<readonly Point[], Map<string, Bend>>()

/** Returns the midpoint of the curve between two nodes that best avoids the others. */
export function detourMiddle(input: SceneInput, a: number, b: number): Point {
  const { layout, projection, walls, viewport } = input
  const bends = bendCache.get(layout.positions) ?? new Map<string, Bend>()
  bendCache.set(layout.positions, bends)
  const key = [
    a,
    b,
    walls.length,
    viewport.plotArea.width,
    viewport.plotArea.height,
    viewport.zoom.k > 1,
  ].join()
  const bend =
    bends.get(key) ??
    bestBend({ ...input, positions: layout.positions.map((at) => project(projection, at)) }, a, b)
  bends.set(key, bend)
  const start = positionOf(input, a)
  return offsetFrom(start, moved(positionOf(input, b), start, -1), bend.along, bend.across)
}

function bestBend(input: SceneInput, a: number, b: number): Bend {
  const { positions, radius, walls, viewport } = input
  const [start, end] = [positionOf(input, a), positionOf(input, b)]
  const length = distance(start, end) || 1
  const way = directionOf(start, end)
  const obstacles = positions
    .filter((_, node) => node !== a && node !== b)
    .map((position) => moved(position, start, -1))
    .map(({ x, y }) => ({ share: (x * way.x + y * way.y) / length, aside: (y * way.x - x * way.y) / radius }))
    .filter(({ share }) => share > 0 && share < 1)

  const ownWalls = walls.filter((wall) => depthBehind(wall, start) > 0 && depthBehind(wall, end) > 0)
  const middleOf = (lean: number, swerve: number): Point =>
    offsetFrom(start, way, (0.25 + lean / 2) * length, swerve * radius)
  const allowed = BENDS.filter(
    ({ lean, swerve }) =>
      Math.abs(swerve) * radius < MAX_SWERVE_PER_LENGTH * length &&
      ownWalls.every((wall) => depthBehind(wall, middleOf(lean, 2 * swerve)) > 0),
  )
  const isOnStage = (at: Point): boolean =>
    firstClear([squareAt(at, radius / 2)], viewport.tools ?? [], viewport.plotArea) !== undefined
  const staysInside = (middle: Point): boolean =>
    range(0.1, 1, 0.1).every((share) => isOnStage(pointOn(curveThrough(start, end, middle), share)))
  let best = { lean: 0.5, swerve: 0, cost: Number.POSITIVE_INFINITY }
  for (const { lean, swerve } of allowed) {
    let cost = COST_PER_SWERVE * Math.abs(swerve)
    for (const { share, aside } of obstacles) {
      if (cost >= best.cost) break
      // The curve's parameter where it passes the obstacle, and its slope there.
      const speed = Math.sqrt(lean * lean + (1 - 2 * lean) * share)
      const t = share / (lean + speed)
      const slope = (2 * (1 - 2 * t) * swerve * radius) / (speed * length)
      const gap = Math.abs(aside - 4 * t * (1 - t) * swerve) / Math.sqrt(1 + slope * slope)
      if (gap < CLEARANCE) cost += COST_OF_NEARING * (CLEARANCE - gap) ** 2
      if (gap < TOUCHING) cost += COST_OF_TOUCHING
    }
    if (cost < best.cost && staysInside(middleOf(lean, swerve))) best = { lean, swerve, cost }
  }
  return { along: 0.25 + best.lean / 2, across: (best.swerve * radius) / length }
}
