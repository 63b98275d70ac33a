/**
 * The interface of the graph's layouts, and the d3 helpers that they share. A layout positions the nodes in
 * abstract units: by their links (`by-links.ts`, or `by-overlay.ts` for peer sampling), as the tree of an
 * update's spread (`by-tree.ts`), or on a dial (`by-age.ts`). `stage.ts` creates and updates the current
 * layout, and `fit.ts` scales it to pixels.
 */
import { forceSimulation, type Simulation, type SimulationNodeDatum } from 'd3'
import type { Cluster } from '../../../model/cluster.ts'
import type { Point } from '../../../ui/draw/geometry.ts'
import type { Link } from './links.ts'

export type LayoutName = 'links' | 'tree' | 'age'

export interface Layout {
  /** Set if the nodes keep moving even in a healthy cluster, as in an overlay. */
  readonly keepsMoving?: true
  /** Each node's resting position. The picture is scaled to fit these. */
  readonly positions: readonly Point[]
  /**
   * Each node's current position on its way to `positions`. Defined only if the layout animates its own
   * moves.
   */
  readonly bodies?: readonly Point[]
  /** The distance between two neighbours at rest. */
  readonly spacing: number
  /** The links at the last update. */
  readonly links: readonly Link[]
  /**
   * Each node's position in a healthy cluster. The scale is based on these, so that one node's move does not
   * rescale the picture and shift the others.
   */
  readonly homes?: readonly Point[]
  /** The nodes placed outside the cluster, because they are considered failed or have not started yet. */
  readonly outliers?: ReadonlySet<number>
  /** Set if the homes lie on a ring, which has space for each node's list inside or outside it. */
  readonly isRing?: boolean
  /** Set if the homes lie in staggered rows. */
  readonly isHoneycomb?: boolean
  /**
   * The position that each node must reach as an outlier. The fit reserves space there, so a failure needs no
   * rescaling.
   */
  readonly exits?: readonly Point[]
  /**
   * The dial's radius, if this layout is a dial centred on (0, 0). The picture is then fitted to it and not
   * to the nodes.
   */
  readonly dialRadius?: number
  /** Whether x and y may be swapped, to suit a screen that is taller than it is wide. */
  readonly transposes: boolean
  /** Returns the direction in which a node has the most space for its list. It need not be a unit vector. */
  outward(node: number): Point
  /** Updates the layout from the cluster's beliefs. Returns whether `positions` may change as a result. */
  update(cluster: Cluster): boolean
  /** Runs about one frame's worth of simulation on `positions`. Returns false if they had already settled. */
  advance?(): boolean
  /** Moves `bodies` towards `positions` for `elapsedMs`. Returns whether they are still moving. */
  animate?(elapsedMs: number): boolean
  /** Whether a node is crossing the cluster to a new home. Its list is hidden meanwhile, or it would cover others. */
  isCrossing?(node: number): boolean
  /** Pins a dragged node to a point, in layout units. Pass null to release it. */
  hold(node: number, at: Point | null): void
}

export interface Body extends SimulationNodeDatum {
  readonly node: number
  x: number
  y: number
}

const TICKS_TO_REST = 120
const RESTING = 0.01
/**
 * The simulation work allowed per frame, as ticks times nodes. A small cluster settles within a single frame.
 */
const MOVES_PER_FRAME = 2700

export interface Forces extends Required<Pick<Layout, 'advance' | 'hold'>> {
  readonly bodies: Body[]
  readonly simulation: Simulation<Body, undefined>
  reheat(alpha: number): void
}

/** Creates a d3 simulation that the page's animation loop steps, instead of d3's own timer. */
export function createForces(starts: readonly Point[], ticksToRest = TICKS_TO_REST): Forces {
  const bodies = toBodies(starts)
  const simulation = forceSimulation(bodies)
    .stop()
    .alphaDecay(1 - RESTING ** (1 / ticksToRest))
  const reheat = (alpha: number): void => void simulation.alpha(Math.max(alpha, simulation.alpha()))
  // Collision checks make a tick's cost grow faster than the node count, so treat it as quadratic above 24
  // nodes.
  const ticksPerFrame = Math.ceil(MOVES_PER_FRAME / Math.max(bodies.length, bodies.length ** 2 / 24))
  return {
    bodies,
    simulation,
    reheat,
    advance() {
      if (simulation.alpha() < RESTING) return false
      for (let tick = 0; tick < ticksPerFrame && simulation.alpha() >= RESTING; tick++) simulation.tick()
      return true
    },
    hold(node, at) {
      Object.assign(bodies[node] as Body, { fx: at?.x ?? null, fy: at?.y ?? null })
      reheat(1)
    },
  }
}

export function toBodies(positions: readonly Point[]): Body[] {
  return positions.map(({ x, y }, node) => ({ node, x, y }))
}

export function moveBody(body: Body, { x, y }: Point): void {
  Object.assign(body, { x, y, vx: 0, vy: 0 })
}
