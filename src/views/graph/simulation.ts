/**
 * Steps particles under d3's forces on demand. d3's own simulation brings a timer and events, which the
 * page's animation loop makes unnecessary and which would enlarge the opening bundle.
 */
import type { Force, SimulationNodeDatum } from 'd3'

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
