/**
 * Where the nodes stand. Nodes that are up share the middle, what is cut apart drifts apart, the dead drift to the rim,
 * and a node that was dragged stays where it was put. The starting places are a low-discrepancy sequence (Roberts 2018,
 * R2), because d3's own start uses sine and cosine, which differ between engines in the last digit.
 */
import { forceCollide, forceManyBody, forceX, forceY } from 'd3'
import type { Size } from '../../draw/size.ts'
import { sizesOf } from '../../trace/questions/sides.ts'
import { type Centre, centresFor, MIDDLE } from './centres.ts'
import { AFTER_FRICTION, createSimulation, type Particle } from './simulation.ts'

export interface NodePlace extends Particle {
  dead: boolean
  side: number
}

export interface Layout {
  readonly places: readonly NodePlace[]
  /** The radius of a node's body. */
  readonly radius: number
  /** Says how large the picture is, and how much larger than usual its text. */
  resize(size: Size, textScale?: number): void
  /** Says which nodes are up, and who is cut off from whom: the sides of those that are up. */
  setTruth(up: Uint8Array, sides: Int32Array): void
  /** Puts a node somewhere and keeps it there. */
  pin(node: number, x: number, y: number): void
  /** Lets it go again. */
  release(node: number): void
  /** Moves everything one step nearer to rest; false when it is at rest already. */
  tick(): boolean
  /** Goes on until all is at rest. */
  settle(): void
}

const RIM = 0.94
const SIDES_PULL = 4
/** Across the way in which the sides part. */
const SIDE_PULL = 1.5
/** Where nobody is cut off the cluster has the whole picture to itself. */
const WHOLE_PULL = 0.72
const GRAVITY = 0.09
const REPULSION = 0.025
/** Of the picture's shorter edge, the radius of the largest body. */
const LARGEST = 0.045
/** A dead node takes its time, so that whoever watches it does not lose it: so many radii a step at most. */
const GLIDE = 0.08
/** Under a dead node stands since when it is dead. */
const CAPTION_PX = 24

/** A layout of `count` nodes in a picture of a size. */
export function createLayout(count: number, first: Size): Layout {
  const places: NodePlace[] = Array.from({ length: count }, (_, index) => ({
    index,
    x: (0.15 + 0.7 * fraction(0.5 + (index + 1) * 0.7548776662466927)) * first.width,
    y: (0.15 + 0.7 * fraction(0.5 + (index + 1) * 0.5698402909980532)) * first.height,
    vx: 0,
    vy: 0,
    fx: null,
    fy: null,
    dead: false,
    side: 0,
  }))
  let size = first
  let radius = radiusFor(count, first)
  let captionPx = CAPTION_PX
  let centres: readonly Centre[] = [MIDDLE]
  const simulation = createSimulation(places)

  const arrange = (): void => {
    const { width, height } = size
    const reach = Math.min(width, height)
    // What is one shares the picture's form, more than what has to stand beside another.
    const stretch = Math.sqrt(width / height) * (centres.length > 1 ? 1 : (width / height) ** 0.25)
    // What is cut apart is pulled apart, against the others that push from there.
    const forceAlong = (axis: 'x' | 'y'): number =>
      centres.some((centre) => centre[axis] !== centres[0]?.[axis])
        ? SIDES_PULL
        : centres.length > 1
          ? SIDE_PULL
          : WHOLE_PULL
    const pull = (axis: 'x' | 'y', strength: number) => (place: NodePlace) =>
      place.dead ? 0 : forceAlong(axis) * strength
    const centreOf = (side: number): Centre => centres[side] ?? MIDDLE
    simulation.apply([
      forceManyBody<NodePlace>()
        .strength((-REPULSION * reach * reach) / count)
        .distanceMax(reach),
      forceX<NodePlace>(({ side }) => centreOf(side).x * width).strength(pull('x', GRAVITY / stretch)),
      forceY<NodePlace>(({ side }) => centreOf(side).y * height).strength(pull('y', GRAVITY * stretch)),
      forceCollide<NodePlace>(({ dead }) => radius * 1.75 + (dead ? captionPx / 2 : 0)).iterations(2),
      (alpha) => pushToRim(places, size, radius, alpha),
    ])
  }
  const keepInside = (): void => {
    const margin = radius * 1.9
    for (const place of places) {
      place.x = clamp(place.x, margin, size.width - margin)
      place.y = clamp(place.y, margin, size.height - margin - captionPx)
    }
  }
  const tick = (): boolean => {
    if (!simulation.tick()) return false
    keepInside()
    return true
  }
  arrange()

  return {
    places,
    get radius() {
      return radius
    },
    resize(next, textScale = 1) {
      const nextRadius = radiusFor(count, next, textScale)
      if (next.width === size.width && next.height === size.height && nextRadius === radius) return
      for (const place of places) {
        place.x *= next.width / size.width
        place.y *= next.height / size.height
        if (place.fx !== null && place.fy !== null) {
          place.fx *= next.width / size.width
          place.fy *= next.height / size.height
        }
      }
      size = next
      radius = nextRadius
      captionPx = CAPTION_PX * textScale
      arrange()
      simulation.warm(0.5)
    },
    setTruth(up, sides) {
      let changed = false
      places.forEach((place, node) => {
        const dead = up[node] !== 1
        const side = sides[node] as number
        if (place.dead !== dead || place.side !== side) changed = true
        place.dead = dead
        place.side = side
      })
      if (!changed) return
      centres = centresFor(sizesOf(sides), size)
      arrange()
      simulation.warm(0.35)
    },
    pin(node, x, y) {
      const place = places[node] as NodePlace
      place.fx = clamp(x, radius * 1.9, size.width - radius * 1.9)
      place.fy = clamp(y, radius * 1.9, size.height - radius * 1.9)
      simulation.warm(0.15)
    },
    release(node) {
      const place = places[node] as NodePlace
      place.fx = null
      place.fy = null
      simulation.warm(0.3)
    },
    tick,
    settle() {
      while (tick()) {
        // Each step is made by the test itself.
      }
    },
  }
}

/** The largest body that leaves the nodes room to breathe. Where the text is larger, so that more can read it, they are. */
export function radiusFor(count: number, { width, height }: Size, textScale = 1): number {
  const largest = clamp(Math.min(width, height) * LARGEST, 26, 40)
  return clamp(Math.sqrt((width * height) / Math.max(count, 1)) * 0.16, 5, largest * textScale)
}

function pushToRim(
  places: readonly NodePlace[],
  { width, height }: Size,
  radius: number,
  alpha: number,
): void {
  const rx = (width / 2 - radius * 2) * RIM
  const ry = (height / 2 - radius * 2) * RIM
  for (const place of places) {
    if (!place.dead) continue
    const dx = (place.x - width / 2) / rx
    const dy = (place.y - height / 2) / ry
    const distance = Math.sqrt(dx * dx + dy * dy) || 1
    const shortfall = (1 - distance) / distance
    const vx = place.vx + dx * rx * shortfall * alpha * 0.5
    const vy = place.vy + dy * ry * shortfall * alpha * 0.5
    const step = Math.sqrt(vx * vx + vy * vy) * AFTER_FRICTION
    const slower = Math.min(1, (GLIDE * radius) / Math.max(step, 1e-9))
    place.vx = vx * slower
    place.vy = vy * slower
  }
}

function fraction(x: number): number {
  return x - Math.floor(x)
}

function clamp(x: number, least: number, most: number): number {
  return Math.min(Math.max(x, least), Math.max(least, most))
}
