/** Draws a node's entry for the focus member as a tag: one line without a card, which names that member. */
import { lookOf } from '../../../model/belief-look.ts'
import { type Cluster, perMoment, wrongVerdict } from '../../../model/cluster.ts'
import { beliefName, isFailed, LIVE, UNKNOWN } from '../../../sim/core/members/belief.ts'
import type { Box, Size } from '../../../ui/draw/geometry.ts'
import { createPen, MIN_TEXT_PX, textWidth } from '../../../ui/draw/pen.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import { type BeliefLabel, drawBeliefLabel } from '../../beliefs/label.ts'
import { OUTLINE_REACH } from '../layout/list-placement.ts'
import { positionOf, type SceneInput } from '../scene-input.ts'

export const TAG_SIZE: Size = { width: 78, height: 16 }
const TEXT_SIZE = 12
const PADDING = 4

/** Returns the label of a node's tag. A live entry shows its number, or its timer once the member is down or paused. */
function tagLabel({ cluster, t }: SceneInput, node: number): BeliefLabel {
  const { focus, lists } = cluster
  const belief = cluster.belief(node, focus)
  const named = (text: string): string => `${cluster.name(focus)} ${text}`
  if (node === focus) return { belief: LIVE, texts: [named(t.lists.running)] }
  const state = lists?.stateText(belief) ?? t.beliefs[beliefName(belief)]
  if (belief !== LIVE) {
    const wrongTexts = wrongVerdict(cluster, node, focus) ? [named(t.verdicts.label(state))] : undefined
    return { belief, left: cluster.left(node, focus), texts: [named(state)], wrongTexts }
  }
  if (!lists) return { belief, texts: [named(cluster.metric.text(node))] }
  const row = lists.row(node, focus)
  const { number, timer } = lists.summary(node, row, false)
  if (cluster.observes(focus) || timer.length === 0) return { belief, texts: [named(number || state)] }
  return { belief, left: row.left, texts: timer.map(named) }
}

export function tagShapes(input: SceneInput, node: number, box: Box): Shape[] {
  const label = tagLabel(input, node)
  if (input.muted.beliefs.has(label.belief)) return []
  const shapes: Shape[] = []
  const widthAt = (text: string): number => textWidth(text, TEXT_SIZE, lookOf(label.belief).isBold)
  const signWidth = label.wrongTexts ? TEXT_SIZE : 0
  const wanted = label.left == null ? widthAt(label.texts[0] ?? '') + signWidth + 2 * PADDING : Infinity
  const width = Math.min(TAG_SIZE.width, wanted)
  // The shortest text must fit, or the label would lose the member's name.
  const fitting = (TEXT_SIZE * (width - 2 * PADDING)) / (widthAt(label.texts.at(-1) ?? '') + signWidth)
  const size = Math.max(0.9 * MIN_TEXT_PX, Math.min(TEXT_SIZE, fitting))
  const place = { x: (TAG_SIZE.width - width) / 2, y: 0, width, height: TAG_SIZE.height }
  const pen = createPen(shapes, box, input.scale)
  // Links must not show through a label that drains.
  if (label.left != null) pen.rect(place, { fill: 'paper', radius: 4 })
  drawBeliefLabel(pen, place, label, size)
  return shapes
}

/** A belief is an exception if no more than this share of the nodes hold it. */
const MAX_EXCEPTIONAL_SHARE = 1 / 8

/**
 * Returns the few nodes that have not given the focus member up although nearly all others have. Among so many solid
 * labels, theirs would be overlooked.
 */
export const holdoutsOf = perMoment((cluster: Cluster): readonly number[] => {
  const { focus, order, observes } = cluster
  const beliefOf = (node: number): number => cluster.belief(node, focus)
  const observers = order.filter((node) => node !== focus && observes(node) && beliefOf(node) !== UNKNOWN)
  const holdouts = observers.filter((node) => !isFailed(beliefOf(node)))
  return holdouts.length <= MAX_EXCEPTIONAL_SHARE * observers.length ? holdouts : []
})

/** Draws a frame behind a holdout and its tag. */
export function holdoutShapes(input: SceneInput, node: number, tag: Box): Shape[] {
  const top = positionOf(input, node).y - OUTLINE_REACH * input.radius
  const box = { x: tag.x - 2, y: top, width: tag.width + 4, height: tag.y + tag.height + 3 - top }
  return [{ shape: 'rect', ...box, fill: 'mute', opacity: 1, ink: 'ink', line: 2.5, radius: 8 }]
}
