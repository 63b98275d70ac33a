/** What pulls and pushes the nodes: to the centre of their side, away from each other, and the dead to the rim. */
import { type Force, forceCollide, forceManyBody, forceX, forceY } from 'd3'
import type { Size } from '../../draw/size.ts'
import { type Centre, MIDDLE } from './centres.ts'
import type { NodePlace } from './places.ts'
import { AFTER_FRICTION } from './simulation.ts'

interface Room {
  readonly size: Size
  /** Of a node's body. */
  readonly radius: number
  /** What a dead node needs below itself. */
  readonly captionPx: number
  /** One for each side. */
  readonly centres: readonly Centre[]
}

const RIM = 0.94
const SIDES_PULL = 4
/** Across the way in which the sides part. */
const SIDE_PULL = 1.5
/** Where nobody is cut off the cluster has the whole picture to itself. */
const WHOLE_PULL = 0.72
const GRAVITY = 0.09
const REPULSION = 0.025
/** A dead node takes its time, so that whoever watches it does not lose it: so many radii a step at most. */
const GLIDE = 0.08

/** The forces on the places, which hold as long as the room is the same. */
export function forcesIn(
  places: readonly NodePlace[],
  { size, radius, captionPx, centres }: Room,
): readonly Force<NodePlace, undefined>[] {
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
  return [
    forceManyBody<NodePlace>()
      .strength((-REPULSION * reach * reach) / places.length)
      .distanceMax(reach),
    forceX<NodePlace>(({ side }) => centreOf(side).x * width).strength(pull('x', GRAVITY / stretch)),
    forceY<NodePlace>(({ side }) => centreOf(side).y * height).strength(pull('y', GRAVITY * stretch)),
    forceCollide<NodePlace>(({ dead }) => radius * 1.75 + (dead ? captionPx / 2 : 0)).iterations(2),
    (alpha) => pushToRim(places, size, radius, alpha),
  ]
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
