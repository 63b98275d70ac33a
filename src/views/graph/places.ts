/** The places of the nodes: where they are at first, and where in a picture of another size. */
import type { Size } from '../../draw/size.ts'
import type { Particle } from './simulation.ts'

/** A node's body, with what decides where it is drawn to. */
export interface NodePlace extends Particle {
  dead: boolean
  side: number
}

/**
 * A low-discrepancy sequence (Roberts 2018, R2), because d3's own start uses sine and cosine, which differ between
 * engines in the last digit.
 */
export function startingPlaces(count: number, size: Size): NodePlace[] {
  return Array.from({ length: count }, (_, index) => ({
    index,
    x: (0.15 + 0.7 * fraction(0.5 + (index + 1) * 0.7548776662466927)) * size.width,
    y: (0.15 + 0.7 * fraction(0.5 + (index + 1) * 0.5698402909980532)) * size.height,
    vx: 0,
    vy: 0,
    fx: null,
    fy: null,
    dead: false,
    side: 0,
  }))
}

/** Moves each place, and its pin, to the same part of a picture of the next size. */
export function stretchPlaces(places: readonly NodePlace[], size: Size, next: Size): void {
  for (const place of places) {
    place.x *= next.width / size.width
    place.y *= next.height / size.height
    if (place.fx !== null && place.fy !== null) {
      place.fx *= next.width / size.width
      place.fy *= next.height / size.height
    }
  }
}

function fraction(x: number): number {
  return x - Math.floor(x)
}
