/** Draws the partners on offer and the calls that the user has chosen. Both are dashed, because they have not happened. */
import { coordinatesOf } from '../../../ui/draw/curve.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import { RING_REACH } from '../layout/list-placement.ts'
import { arrowheads, routeBetween } from '../routes.ts'
import { positionOf, radiusOf, type SceneInput } from '../scene-input.ts'

const DASH = [7, 5]
const HEAD_PX = 14

export function choiceShapes(input: SceneInput): Shape[] {
  const { pending = [], offered = [] } = input.cluster.choices ?? {}
  // Every dashed circle is taken: by the ring of a stale or dead member, and by the outlines.
  const boxes = offered.map((node): Shape => {
    const { x, y } = positionOf(input, node)
    const reach = RING_REACH * radiusOf(input, node)
    const box = { x: x - reach, y: y - reach, width: 2 * reach, height: 2 * reach }
    return { shape: 'rect', ...box, fill: null, opacity: 1, ink: 'ink', line: 2, dash: DASH }
  })
  if (pending.length === 0) return boxes
  const routes = pending.map(([from, to]) => routeBetween(input, from, to))
  return [
    ...boxes,
    { shape: 'curves', points: coordinatesOf(routes), ink: 'ink', width: 2.5, opacity: 1, dash: DASH },
    arrowheads(routes, HEAD_PX, 'ink'),
  ]
}
