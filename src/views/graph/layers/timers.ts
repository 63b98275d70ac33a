/**
 * Draws each node's running timer as a bar below its body. Nodes that share a bubble still have separate
 * timers.
 */
import { stancesOf } from '../../../model/cards/stance.ts'
import { type Box, boxAround, clamp } from '../../../ui/draw/geometry.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Ink, Shape, Strokes } from '../../../ui/draw/shape.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'
import { timeLeftInk } from '../tables/table.ts'

/** The bar's dimensions and its offset below the node's centre, in node radii. */
const BAR = { halfWidth: 0.95, below: 1.02, height: 0.3 }

/** The minimum filled fraction of a bar, so that a running timer does not look expired. */
const MIN_SHARE = 0.08

/** Returns the bars, batched by colour because a large cluster has hundreds. */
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
    add(timeLeftInk(stance), node, Math.max(stance.left, MIN_SHARE))
  }
  const width = clamp(BAR.height * radius, 2, 5 * viewport.textScale)
  return [...bars].map(([ink, points]) => ({ shape: 'strokes', points, ink, width, opacity: 1, dash: [] }))
}

/**
 * Labels one bar as a timer, while playback is paused. It prefers the lowest nodes, which have no arrows
 * below them.
 */
export function timerTag(input: SceneInput, taken: () => readonly Box[]): Shape[] {
  const { cluster, positions, radius, viewport, t } = input
  if (cluster.motion !== 'still' || cluster.step || !input.speech) return []
  const timed = cluster.order.filter((node) => timerShapes(input, [node]).length > 0)
  if (timed.length === 0) return []
  const tag = textTag({ text: t.picture.timer, size: 11, ink: 'soft' }, Math.sqrt(viewport.textScale), {
    fill: null,
    lineHeight: 13,
  })
  const below = (BAR.below + BAR.height) * radius + tag.height / 2 + 1
  const lowestFirst = timed.map((node) => positionOf(input, node)).sort((a, b) => b.y - a.y)
  const boxes = lowestFirst.map(({ x, y }) => boxAround({ x, y: y + below }, tag))
  const box = firstClear(boxes, [...taken(), ...withGap(positions, radius)], { x: 0, y: 0, ...viewport.size })
  return box ? tag.at(box) : []
}
