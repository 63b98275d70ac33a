/** Draws the cards of a crowd. Each has a sample of its group's mark, because a pointer would be taken for a link. */
import { type GroupCard, groupCardsOf, sharedCardsOf } from '../../../model/cards/group-cards.ts'
import type { Stance } from '../../../model/cards/stance.ts'
import { moved } from '../../../ui/draw/geometry.ts'
import { wrapText } from '../../../ui/draw/pen.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { type TextLine, textBox } from '../../../ui/draw/text-box.ts'
import { type SceneInput, showsBubbles, showsGroups } from '../scene-input.ts'
import { hasDots, sampleShapes } from './nodes.ts'

const CARD = { indent: 30, lineHeight: 16, padding: { x: 6, y: 7 }, fill: 'panel', ink: 'line' } as const
const ROW = { indent: 18, lineHeight: 12, padding: { x: 3, y: 0 } }
const MIN_DETAILED_ROW = 330

export function groupCards(input: SceneInput): Group[] {
  const { viewport, muted } = input
  if (!viewport.groupPlaces || !showsGroups(input)) return []
  const { boxes, scale, isCompact } = viewport.groupPlaces
  const style = isCompact ? ROW : CARD
  const { indent, lineHeight, padding } = style
  const cards = cardsOf(input)
  return [...boxes].flatMap(([kind, box]) => {
    const card = cards.find((card) => card.kind === kind)
    if (!card) return []
    if (kind !== 'fact' && card.stances.every(({ belief }) => muted.beliefs.has(belief))) return []
    const width = box.width / scale
    const maxLines = Math.max(1, Math.floor((box.height / scale - 2 * padding.y) / lineHeight))
    const maxWidth = width - indent - 2 * padding.x
    const lines = isCompact ? rowLines(card, maxWidth, maxLines) : cardLines(input, card, maxWidth)
    const text = textBox(lines.slice(0, maxLines), { ...style, scale, width })
    const sampleAt = moved(box, { x: (padding.x + indent) / 2, y: padding.y + lineHeight / 2 }, scale)
    const sample = sampleShapes(input, card.stances, sampleAt, 0.29 * indent * scale)
    return { kind: 'group-card', label: card.claim, shapes: [...text.at(box), ...sample] }
  })
}

/** Leaves out what the picture says already: in the focus member's label, or in shared bubbles. */
function cardsOf(input: SceneInput): readonly GroupCard[] {
  const { cluster, speech, viewport, t } = input
  if (!speech) return groupCardsOf(cluster, t)
  const { cards } = sharedCardsOf(cluster, speech.shared, t)
  const isLabelEnough = !cluster.topicSides && !cluster.network.sides && viewport.zoom.k === 1
  return cards.filter(({ kind }) => kind !== 'fact' || !isLabelEnough)
}

function cardLines(
  input: SceneInput,
  { kind, claim, details, key, ink, stances }: GroupCard,
  width: number,
): TextLine[] {
  const claims = input.cluster.topicSides && kind !== 'unknown' ? wrapText(claim, 14.5, width) : [claim]
  const strong = (text: string): TextLine => ({ text, size: 13.5, ink, bold: true })
  const plain = (text: string): TextLine => ({ text, size: 12.5, ink: 'soft' })
  const isShaded = ({ node }: Stance): boolean => input.cluster.metric.shade(node) > 0
  const needsKey = showsBubbles(input) ? stances.some(isShaded) : !hasDots(input)
  const rest = key && needsKey ? [...details, key] : details
  return [...claims.map(strong), ...rest.map(kind === 'fact' ? strong : plain)]
}

/** The last line takes whatever is left, and shrinks to fit. */
function rowLines({ kind, claim, brief, ink }: GroupCard, width: number, maxLines: number): TextLine[] {
  const texts = wrapText(kind === 'fact' || width > MIN_DETAILED_ROW ? brief : claim, 11, width)
  if (texts.length > maxLines) texts.push(texts.splice(maxLines - 1).join(' '))
  return texts.map((text) => ({ text, size: 11, ink }))
}
