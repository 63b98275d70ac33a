/**
 * The force layout. Each node is pulled to its home and gives way to a dragged node and to the open table. It
 * steps d3's forces itself, which keeps d3's timer and event modules out of the opening bundle.
 */
import { type Force, forceX, forceY, type SimulationNodeDatum } from 'd3'
import {
  type Box,
  boxAround,
  centreOf,
  clamp,
  clampBox,
  overlaps,
  type Point,
  type Size,
} from '../../ui/draw/geometry.ts'

/** What the forces depend on. */
export interface LayoutConstraints {
  readonly area: Size
  readonly homes: readonly Point[]
  /** Of one node. */
  readonly size: Size
  /** A box that the nodes keep clear of, except for its owner, which does not move. */
  readonly obstacle: { readonly box: Box; readonly owner: number } | null
}

export interface ForceLayout {
  /** The centre of each node. */
  readonly places: readonly Particle[]
  /** Nodes glide to new homes, but jump when the area itself has changed. */
  setConstraints(room: LayoutConstraints): void
  /** Puts a node somewhere and keeps it there. */
  pin(node: number, at: Point): void
  release(node: number): void
  /** Moves everything one step nearer to rest; false when it is at rest already. */
  tick(): boolean
}

const PULL = 0.35
/** The least distance between two nodes that push each other, in pixels. */
const GAP = 4
const COLLISION_PASSES = 4

export function createForceLayout(first: LayoutConstraints): ForceLayout {
  const places: Particle[] = first.homes.map((home, index) => ({
    index,
    ...home,
    vx: 0,
    vy: 0,
    fx: null,
    fy: null,
  }))
  const simulation = createForceSimulation(places)
  let room = first
  const homeOf = ({ index }: Particle): Point => room.homes[index] as Point

  const setConstraints = (next: LayoutConstraints): void => {
    const [old, { area }] = [room.area, next]
    room = next
    if (area.width !== old.width || area.height !== old.height)
      for (const place of places) {
        Object.assign(place, homeOf(place))
        if (place.fx !== null) place.fx *= area.width / old.width
        if (place.fy !== null) place.fy *= area.height / old.height
      }
    simulation.apply([
      forceX<Particle>((place) => homeOf(place).x).strength(PULL),
      forceY<Particle>((place) => homeOf(place).y).strength(PULL),
    ])
    simulation.warm(0.5)
  }
  setConstraints(first)

  return {
    places,
    setConstraints,
    pin(node, at) {
      const { x, y } = centreOf(clampBox(boxAround(at, room.size), room.area))
      Object.assign(places[node] as Particle, { fx: x, fy: y })
      simulation.warm(0.3)
    },
    release(node) {
      Object.assign(places[node] as Particle, { fx: null, fy: null })
      simulation.warm(0.5)
    },
    tick() {
      const before = places.map(({ x, y }) => ({ x, y }))
      if (!simulation.tick()) return false
      // Homes never overlap, and nodes on their way to new ones must be able to pass each other.
      if (room.obstacle !== null || places.some(({ fx }) => fx !== null))
        for (let pass = 0; pass < COLLISION_PASSES; pass++) collide(places, room)
      return places.some(({ x, y }, node) => x !== before[node]?.x || y !== before[node]?.y)
    },
  }
}

/** Parts the boxes that overlap. d3's own collision force knows only circles. */
function collide(places: readonly Particle[], { area, size, obstacle }: LayoutConstraints): void {
  const isFree = ({ index, fx }: Particle): boolean => fx === null && index !== obstacle?.owner
  const push = (place: Particle, from: Box, share: number): void => {
    const box = boxAround(place, size)
    if (!isFree(place) || !overlaps(box, from, GAP)) return
    const way = shortestWayOut(box, from, area)
    place.x = clamp(place.x + way.x * share, size.width / 2, area.width - size.width / 2)
    place.y = clamp(place.y + way.y * share, size.height / 2, area.height - size.height / 2)
  }
  for (const place of places) {
    for (const other of places)
      if (other !== place && Math.abs(other.x - place.x) < size.width + GAP)
        push(place, boxAround(other, size), isFree(other) ? 0.5 : 1)
    if (obstacle) push(place, obstacle.box, 1)
  }
}

/** The shortest move that takes a box out of another, preferring one that stays inside the area. */
function shortestWayOut(box: Box, from: Box, area: Size): Point {
  const ways = [
    { x: from.x - GAP - box.width - box.x, y: 0 },
    { x: from.x + from.width + GAP - box.x, y: 0 },
    { x: 0, y: from.y - GAP - box.height - box.y },
    { x: 0, y: from.y + from.height + GAP - box.y },
  ]
  const cost = ({ x, y }: Point): number => {
    const moved = { ...box, x: box.x + x, y: box.y + y }
    const inside = clampBox(moved, area)
    return Math.abs(x + y) + 10 * (Math.abs(inside.x - moved.x) + Math.abs(inside.y - moved.y))
  }
  return ways.reduce((best, way) => (cost(way) < cost(best) ? way : best))
}

// Steps particles under d3's forces on demand. d3's own simulation brings a timer and events, which the
// page's animation loop makes unnecessary and which would enlarge the opening bundle.

/** A body whose velocity the forces change. */
export interface Particle extends SimulationNodeDatum {
  index: number
  x: number
  y: number
  vx: number
  vy: number
  /** The pinned position, or null if the body is free. */
  fx: number | null
  fy: number | null
}

/** The fraction of its velocity that a body keeps in each step. */
export const AFTER_FRICTION = 0.55
/** The decay of alpha per step, and the alpha below which the simulation stops. */
const COOLING = 0.03
const RESTING = 0.004

export interface ForceSimulation<B extends Particle> {
  /** Replaces the forces. Each is applied once per step. */
  apply(forces: readonly Force<B, undefined>[]): void
  /** Raises alpha (0 to 1) to at least this value. */
  warm(alpha: number): void
  /** Advances one step. Returns false once at rest. */
  tick(): boolean
}

/** Creates a simulation that moves `bodies` in place. */
export function createForceSimulation<B extends Particle>(bodies: B[]): ForceSimulation<B> {
  let forces: readonly Force<B, undefined>[] = []
  let alpha = 1
  return {
    apply(next) {
      forces = next
      // d3 needs a random source to separate coincident bodies. A constant keeps the layout deterministic.
      for (const force of forces) force.initialize?.(bodies, () => 1)
    },
    warm(least) {
      alpha = Math.max(alpha, least)
    },
    tick() {
      if (alpha < RESTING) return false
      alpha -= alpha * COOLING
      for (const force of forces) force(alpha)
      for (const body of bodies) move(body)
      return true
    },
  }
}

function move(body: Particle): void {
  const { fx, fy } = body
  body.vx = fx === null ? body.vx * AFTER_FRICTION : 0
  body.vy = fy === null ? body.vy * AFTER_FRICTION : 0
  body.x = fx ?? body.x + body.vx
  body.y = fy ?? body.y + body.vy
}
