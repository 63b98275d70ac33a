/**
 * Moves bodies by d3's forces, a step whenever it is asked to. d3's own simulation does the same and brings a timer and
 * events, which the page's loop makes superfluous and the opening page would wait for.
 */
import type { Force, SimulationNodeDatum } from 'd3'

/** What a force moves: it changes how far the body goes in the next step, before friction. */
export interface Particle extends SimulationNodeDatum {
  index: number
  x: number
  y: number
  vx: number
  vy: number
  /** Where it is kept, whatever pushes it; null where it is free. */
  fx: number | null
  fy: number | null
}

/** What is left of a step after friction. */
export const AFTER_FRICTION = 0.55
/** The forces act the less the longer the bodies have been moving, and at last not at all. */
const COOLING = 0.03
const RESTING = 0.004

export interface Simulation<B extends Particle> {
  /** Puts these forces in the place of those before; each has its turn in every step. */
  apply(forces: readonly Force<B, undefined>[]): void
  /** Lets the forces act at least so strongly again, from 0 to 1. */
  warm(alpha: number): void
  /** Takes a step; false when all is at rest. */
  tick(): boolean
}

/** A simulation of bodies that are moved in place. */
export function createSimulation<B extends Particle>(bodies: B[]): Simulation<B> {
  let forces: readonly Force<B, undefined>[] = []
  let alpha = 1
  return {
    apply(next) {
      forces = next
      // d3 asks for dice to part two bodies in the very same place. Any direction will do, and always the same one.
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
