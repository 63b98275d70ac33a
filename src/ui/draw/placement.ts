/** Places a label in the plane: at the first of its candidate boxes that keeps clear of all obstacles. */
import { type Box, encloses, overlaps, type Point } from './geometry.ts'

/** A box or a point. A label must stay more than `gap` pixels away from it. */
export interface Obstacle extends Box {
  readonly gap?: number
}

export function withGap(things: readonly (Box | Point)[], gap: number): Obstacle[] {
  return things.map((thing) => ({ width: 0, height: 0, ...thing, gap }))
}

/** Returns undefined if no candidate is clear, or none lies inside `area`. */
export function firstClear<Candidate extends Box>(
  candidates: readonly Candidate[],
  obstacles: readonly Obstacle[],
  area?: Box,
): Candidate | undefined {
  return candidates.find(
    (box) => (!area || encloses(area, box)) && obstacles.every((obstacle) => isClearOf(box, obstacle)),
  )
}

function isClearOf(box: Box, obstacle: Obstacle): boolean {
  if (!obstacle.gap) return !overlaps(box, obstacle)
  const gapX = Math.max(0, obstacle.x - box.x - box.width, box.x - obstacle.x - obstacle.width)
  const gapY = Math.max(0, obstacle.y - box.y - box.height, box.y - obstacle.y - obstacle.height)
  return Math.hypot(gapX, gapY) > obstacle.gap
}
