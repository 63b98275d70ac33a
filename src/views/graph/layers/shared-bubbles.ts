/** Draws the large bubble of a cluster or a side that agrees, and a shade behind the nodes that share it. */
import { least, mean, min } from 'd3'
import type { Messages } from '../../../locales/index.ts'
import type { Agreement } from '../../../model/cards/agreement.ts'
import { type GroupCard, sharedCardsOf } from '../../../model/cards/group-cards.ts'
import type { Stance } from '../../../model/cards/stance.ts'
import { type Box, clamp, type Point } from '../../../ui/draw/geometry.ts'
import { textWidth, wrapText } from '../../../ui/draw/pen.ts'
import type { Shape } from '../../../ui/draw/shape.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import type { TextLine } from '../../../ui/draw/text-box.ts'
import { wordBubble } from '../bubble-shapes.ts'
import { positionOf, type SceneInput, showsBubbles } from '../scene-input.ts'
import { tintAround } from '../tint.ts'
import { hasWall } from './faults.ts'

const LARGE = { claim: 14, detail: 12, lineHeight: 16, padding: { x: 10, y: 3 } }
const SMALL = { claim: 11, detail: 10, lineHeight: 12, padding: { x: 4, y: 2 } }
/** In pixels, how far the shade reaches beyond a body. */
const REACH = 9

function sharedBubbles(input: SceneInput): readonly Agreement[] {
  const isShown = ({ stances }: Agreement): boolean =>
    stances.some(({ belief }) => !input.muted.beliefs.has(belief))
  return showsBubbles(input) ? (input.speech?.shared.filter(isShown) ?? []) : []
}

function reachOf({ radius }: SceneInput): number {
  return radius + Math.min(REACH, radius)
}

export function sharedShades(input: SceneInput): Shape[] {
  const shared = sharedBubbles(input)
  if (shared.length === 0) return []
  const { order, observes, focus, topicSides } = input.cluster
  const at = (node: number): Point => positionOf(input, node)
  const outsiders = order.filter((node) => !observes(node) || (node === focus && !topicSides)).map(at)
  const holeRadius = Math.min(2.4 * input.radius, 0.5 * input.spacing)
  // A side behind a wall has a shade already.
  return shared
    .filter(({ side }) => side === null || !hasWall(input, side))
    .map(({ stances }) => stances.map(({ node }) => at(node)))
    .map((members) => tintAround(members, reachOf(input), outsiders, holeRadius))
}

export function sharedBubbleGroups(input: SceneInput): (Group & { readonly box: Box })[] {
  const { cluster, speech, viewport, t } = input
  const { band, scale = 1, isCompact } = viewport.groupPlaces ?? {}
  if (!band || !speech) return []
  const style = isCompact ? SMALL : LARGE
  return sharedBubbles(input).map((agreement, index, all) => {
    const slotWidth = band.width / all.length
    const card = sharedCardsOf(cluster, speech.shared, t).bubbles[
      speech.shared.indexOf(agreement)
    ] as GroupCard
    const lines = linesOf(card, style, (slotWidth - 6) / scale - 2 * style.padding.x, t)
    const bubble = wordBubble(lines, agreement.stances[0] as Stance, {
      ...style,
      scale,
      line: 1.5,
      radius: 9,
    })

    const tip = topOf(input, agreement)
    const slotX = band.x + index * slotWidth
    const x = clamp(tip.x - bubble.width / 2, slotX + 3, slotX + slotWidth - 3 - bubble.width)
    const box = { x, y: band.y, width: bubble.width, height: bubble.height }
    const tailTip = { x: tip.x, y: Math.max(tip.y, box.y + box.height + 7 * scale) }
    return { kind: 'shared-bubble', label: card.claim, shapes: bubble.draw(box, tailTip), box }
  })
}

/** The claim shrinks a little before it takes the detail's line. */
function linesOf(
  { claim, details, stances }: GroupCard,
  style: typeof LARGE,
  width: number,
  t: Messages,
): TextLine[] {
  const size = Math.min(style.claim, width / textWidth(claim, 1, true))
  const detail = [details.join(' · '), ...details].find((text) => textWidth(text, style.detail) <= width)
  if (size >= style.detail && detail !== undefined) {
    const heading = { text: claim, size, bold: true }
    return detail === '' ? [heading] : [heading, { text: detail, size: style.detail }]
  }
  const whole = stances.every(({ isWrong }) => isWrong) ? t.sentences.groups.wrongly(claim) : claim
  // `wrapText` measures thinner letters than bold ones.
  return wrapText(whole, 1.08 * style.detail, width).map((text) => ({ text, size: style.detail, bold: true }))
}

/** Returns a point on the upper edge of a group's shade. It lies between two nodes, or it would seem to mean one. */
function topOf(input: SceneInput, { stances }: Agreement): Point {
  const positions = stances.map(({ node }) => positionOf(input, node))
  const top = min(positions, ({ y }) => y) ?? 0
  const topRow = positions.filter(({ y }) => y < top + input.radius)
  const middle = mean(topRow, ({ x }) => x) ?? 0
  const nearest = least(topRow, ({ x }) => Math.abs(x - middle)) as Point
  const isAboveNode = topRow.length > 1 && Math.abs(nearest.x - middle) < input.radius
  return { x: middle + (isAboveNode ? input.projection.scale.x / 2 : 0), y: top - reachOf(input) + 2 }
}
