/** Builds the tinted background behind a group of nodes. */
import { cross, polygonContains, polygonHull, range } from 'd3'
import { bisect, type Point } from '../../ui/draw/geometry.ts'
import type { Polygon } from '../../ui/draw/shape.ts'

type Corner = [x: number, y: number]

const OPACITY = 0.09
const ANGLES = range(0, 2 * Math.PI, Math.PI / 12)

function cornerAt([x, y]: Corner, reach: number, angle: number): Corner {
  return [x + reach * Math.cos(angle), y + reach * Math.sin(angle)]
}

/**
 * Returns a hull with rounded corners that extends `reach` pixels beyond the members. It has a hole around
 * each of the `others` that lies inside it.
 */
export function tintAround(
  members: readonly Point[],
  reach: number,
  others: readonly Point[] = [],
  holeRadius = reach,
): Polygon {
  const centres = members.map(({ x, y }): Corner => [x, y])
  const rounded = cross(polygonHull(centres) ?? centres, ANGLES, (centre, angle) =>
    cornerAt(centre, reach, angle),
  )
  const hull = polygonHull(rounded) ?? []
  const start = hull.slice(0, 1)
  // Cut each hole by tracing it in the opposite winding order. A background-coloured disc would hide the
  // messages below.
  const holes = others
    .map(({ x, y }): Corner => [x, y])
    .filter((centre) => polygonContains(hull, centre))
    .flatMap((centre) => {
      const rim = ANGLES.map((angle) => {
        const isInside = (length: number): boolean => polygonContains(hull, cornerAt(centre, length, angle))
        return cornerAt(centre, bisect(0, holeRadius, 0.25, isInside)[1], angle)
      })
      return [...rim, ...rim.slice(0, 1), ...start]
    })
  const points = [...hull, ...(holes.length > 0 ? start : []), ...holes].flat()
  return { shape: 'polygon', points, fill: 'soft', opacity: OPACITY, ink: null }
}
