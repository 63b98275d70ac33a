/**
 * Draws the partners that the user can pick and the calls that the user has chosen. Both are dashed, because
 * they have not happened yet.
 */
import { outlinedRect, type Shape } from '../../../ui/draw/shape.ts'
import { RING_REACH, squareAt } from '../layout/list-placement.ts'
import { arrowheads, curved, routeBetween } from '../routes.ts'
import { positionOf, radiusOf, type SceneInput } from '../scene-input.ts'

const DASH = [7, 5]
const HEAD_PX = 14

export function choiceShapes(input: SceneInput): Shape[] {
  const { pending = [], offered = [] } = input.cluster.choices ?? {}
  // Use squares, because dashed circles already mark rings of beliefs and outlined nodes.
  const boxes = offered.map((node): Shape => {
    const box = squareAt(positionOf(input, node), RING_REACH * radiusOf(input, node))
    return { ...outlinedRect(box, 'ink', 2), dash: DASH }
  })
  if (pending.length === 0) return boxes
  const routes = pending.map(([from, to]) => routeBetween(input, from, to))
  return [...boxes, curved(routes, 'ink', 2.5, DASH), arrowheads(routes, HEAD_PX, 'ink')]
}
