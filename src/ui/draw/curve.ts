/** Quadratic Bézier curves. A share is the curve's parameter, from 0 at its start to 1 at its end. */
import { between, type Point } from './geometry.ts'

export type Curve = readonly [start: Point, control: Point, end: Point]

/** Returns the curve that passes through `middle` half-way. By default it is straight. */
export function curveThrough(start: Point, end: Point, middle = between(start, end, 0.5)): Curve {
  return [start, between(between(start, end, 0.5), middle, 2), end]
}

function blossom([start, control, end]: Curve, one: number, other: number): Point {
  return between(between(start, control, one), between(control, end, one), other)
}

export function pointOn(curve: Curve, share: number): Point {
  return blossom(curve, share, share)
}

/** The direction of travel, as a unit vector. */
export function headingOn(curve: Curve, share: number): Point {
  const [behind, ahead] = [blossom(curve, share, 0), blossom(curve, share, 1)]
  const length = Math.hypot(ahead.x - behind.x, ahead.y - behind.y) || 1
  return { x: (ahead.x - behind.x) / length, y: (ahead.y - behind.y) / length }
}

export function sliceOf(curve: Curve, from: number, to: number): Curve {
  return [pointOn(curve, from), blossom(curve, from, to), pointOn(curve, to)]
}

/** Returns the coordinates that a `Curves` shape takes. */
export function coordinatesOf(curves: readonly Curve[]): number[] {
  const points: number[] = []
  for (const curve of curves) for (const { x, y } of curve) points.push(x, y)
  return points
}
