/** Draws each node's running timer as a bar at its foot. Nodes may share a bubble, but each decides by itself. */
import { stancesOf } from '../../../model/cards/stance.ts'
import { clamp } from '../../../ui/draw/geometry.ts'
import type { Ink, Strokes } from '../../../ui/draw/shape.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'
import { timeLeftInk } from '../tables/table.ts'

/** In node radii. */
const BAR = { halfWidth: 0.95, below: 1.02, height: 0.3 }

/** The bars are batched by colour, because a crowd has hundreds. */
export function timerShapes(input: SceneInput, nodes = input.cluster.order): Strokes[] {
  const { cluster, speech, radius, muted, viewport } = input
  if (!speech || !cluster.isFocusInTrouble) return []
  const bars = new Map<Ink, number[]>()
  const add = (ink: Ink, node: number, share: number): void => {
    const { x, y } = positionOf(input, node)
    const [left, level] = [x - BAR.halfWidth * radius, y + BAR.below * radius]
    const points = bars.get(ink) ?? []
    points.push(left, level, left + 2 * BAR.halfWidth * radius * share, level)
    bars.set(ink, points)
  }
  for (const node of nodes) {
    const stance = stancesOf(cluster)[node]
    if (!stance || stance.left === null || muted.beliefs.has(stance.belief)) continue
    add('line', node, 1)
    add(timeLeftInk(stance), node, stance.left)
  }
  const width = clamp(BAR.height * radius, 2, 5 * viewport.textScale)
  return [...bars].map(([ink, points]) => ({ shape: 'strokes', points, ink, width, opacity: 1, dash: [] }))
}
