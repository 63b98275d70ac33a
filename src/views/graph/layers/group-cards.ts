/** Draws the cards beside a crowd's dial. Each has a sample of its group's mark, because a pointer would be taken for a link. */
import { type GroupCard, groupCardsOf } from '../../../model/cards/group-cards.ts'
import { moved } from '../../../ui/draw/geometry.ts'
import { wrapText } from '../../../ui/draw/pen.ts'
import type { Group } from '../../../ui/draw/svg-layer.ts'
import { type TextLine, textBox } from '../../../ui/draw/text-box.ts'
import { type SceneInput, showsGroups } from '../scene-input.ts'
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
  const cards = groupCardsOf(input.cluster, input.t)
  return [...boxes].flatMap(([kind, box]) => {
    const card = cards.find((card) => card.kind === kind)
    if (!card) return []
    if (kind !== 'fact' && card.stances.every(({ belief }) => muted.beliefs.has(belief))) return []
    const width = box.width / scale
    const maxLines = Math.max(1, Math.floor((box.height / scale - 2 * padding.y) / lineHeight))
    const maxWidth = width - indent - 2 * padding.x
    const lines = isCompact ? rowLines(card, maxWidth, maxLines) : cardLines(input, card)
    const text = textBox(lines.slice(0, maxLines), { ...style, scale, width })
    const sampleAt = moved(box, { x: (padding.x + indent) / 2, y: padding.y + lineHeight / 2 }, scale)
    const sample = sampleShapes(input, card.stances, sampleAt, 0.29 * indent * scale)
    return { kind: 'group-card', label: card.claim, shapes: [...text.at(box), ...sample] }
  })
}

function cardLines(input: SceneInput, { kind, claim, details, key }: GroupCard): TextLine[] {
  const strong = (text: string): TextLine => ({ text, size: 13.5, bold: true })
  const plain = (text: string): TextLine => ({ text, size: 12.5, ink: 'soft' })
  const rest = key && !hasDots(input) ? [...details, key] : details
  return [strong(claim), ...rest.map(kind === 'fact' ? strong : plain)]
}

/** The last line takes whatever is left, and shrinks to fit. */
function rowLines({ kind, claim, details }: GroupCard, width: number, maxLines: number): TextLine[] {
  const brief = [claim, ...details.slice(0, 1)].join(kind === 'fact' ? ' ' : ' · ')
  const texts = wrapText(kind === 'fact' || width > MIN_DETAILED_ROW ? brief : claim, 11, width)
  if (texts.length > maxLines) texts.push(texts.splice(maxLines - 1).join(' '))
  return texts.map((text) => ({ text, size: 11 }))
}
