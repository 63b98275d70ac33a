/** Draws an arrow for each accusation in imported logs, which record no messages. */

import { type Accusation, perMoment } from '../../../model/cluster.ts'
import { curveThrough } from '../../../ui/draw/curve.ts'
import { directionOf, distance, offsetFrom, type Point } from '../../../ui/draw/geometry.ts'
import { type Ink, line, type Shape } from '../../../ui/draw/shape.ts'
import { OUTLINE_REACH } from '../layout/list-placement.ts'
import { arrowheads } from '../routes.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'

const STYLES: Readonly<Record<Accusation['kind'], { readonly ink: Ink; readonly dash: readonly number[] }>> =
  {
    suspect: { ink: 'suspect', dash: [6, 4] },
    dead: { ink: 'dead', dash: [] },
    accused: { ink: 'suspect', dash: [2, 4] },
    signal: { ink: 'soft', dash: [2, 4] },
  }

export const accusationsIn = perMoment((cluster) => cluster.accusations())

export function accusationShapes(input: SceneInput): Shape[] {
  const gap = OUTLINE_REACH * input.radius + 2
  return accusationsIn(input.cluster).flatMap((accusation) =>
    accusationArrow(accusation, positionOf(input, accusation.from), positionOf(input, accusation.to), gap),
  )
}

/**
 * Returns an arrow that stays `gap` pixels from both nodes. It is offset sideways so that opposite arrows do
 * not overlap.
 */
export function accusationArrow(
  { kind, isCurrent }: Pick<Accusation, 'kind' | 'isCurrent'>,
  from: Point,
  to: Point,
  gap: number,
): Shape[] {
  const length = distance(from, to)
  if (length <= 2 * gap) return []
  const at = (along: number): Point => offsetFrom(from, directionOf(from, to), along, Math.min(5, gap / 4))
  const { ink, dash } = STYLES[kind]
  const width = isCurrent ? 3 : 1.25
  const head = 5 + 2.5 * width
  const [start, base, tip] = [at(gap), at(length - gap - head), at(length - gap)]
  return [
    { ...line(start.x, start.y, base.x, base.y, ink, width), opacity: isCurrent ? 1 : 0.7, dash },
    { ...arrowheads([curveThrough(base, tip)], head, ink), hollow: kind === 'signal' },
  ]
}
