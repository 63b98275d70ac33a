/** Draws the card that replaces a node's table when tables do not fit. Lengths are in pixels at scale 1. */
import type { Wording } from '../../../locales/en/sentences.ts'
import { paleLookOf } from '../../../model/belief-look.ts'
import { type CardSize, type Sentence, textFor } from '../../../model/cards/sentence.ts'
import type { TableParts } from '../../../model/lists/member-lists.ts'
import { isSuspectedOrFailed } from '../../../sim/core/members/belief.ts'
import type { Size } from '../../../ui/draw/geometry.ts'
import type { Pen, TextStyle } from '../../../ui/draw/pen.ts'
import { drawTimeLeft } from './table.ts'

export interface CardFormat extends Size {
  readonly textSize: number
}

export const FULL_CARD: CardFormat = { width: 132, height: 36, textSize: 13 }
/** A smaller card with only a few words, used when the full sentence does not fit. */
export const SHORT_CARD: CardFormat = { width: 66, height: 32, textSize: 11 }

const BAR_HEIGHT = 3

/**
 * Returns which length of wording to use, which is the same for all cards in a picture. A card below scale 1
 * needs shorter wording, because its text has a minimum size.
 */
function sizeOf(card: CardFormat, pen: Pen): CardSize {
  if (card === SHORT_CARD) return 'short'
  return pen.scale < 1 ? 'shrunk' : 'full'
}

/** Draws the belief, its evidence below it, and a bar for its timer. */
export function drawSentence(pen: Pen, card: CardFormat, sentence: Sentence, isShaded: boolean): void {
  const { belief, left, claim, evidence } = sentence
  const { width, height, textSize } = card
  const maxWidth = 0.97 * width
  const size = sizeOf(card, pen)
  const write = (wording: Wording, y: number, style: Partial<TextStyle>): void => {
    pen.text(textFor(wording, size), width / 2, y, { size: textSize, anchor: 'middle', maxWidth, ...style })
  }
  const lineHeight = (height - BAR_HEIGHT) / 2
  const claimHeight = evidence.length > 0 ? lineHeight + 0.5 : height
  const y = 1.5 * lineHeight + (left === null ? BAR_HEIGHT / 2 : -0.5)
  const box = { x: 0, y: 0, width, height }
  if (sentence.isAccused) {
    // An accused member's own card shows its actual state, so it is filled to be more prominent than the
    // beliefs.
    pen.rect(box, { fill: 'okText', radius: 4 })
    write(claim, claimHeight / 2 + 0.5, { ink: 'paper', bold: true })
    write(evidence, y, { ink: 'paper' })
    return
  }
  const { fill, opacity, outline, text } = paleLookOf(belief)
  const accuses = isSuspectedOrFailed(belief)
  if (accuses) pen.rect(box, { fill, opacity, ink: outline, radius: 4 })
  write(claim, claimHeight / 2 + 0.5, { bold: accuses || sentence.isOwn })
  const unshadedInk = sentence.isOwn || accuses ? text : 'soft'
  write(evidence, y, { ink: isShaded ? 'follow' : unshadedInk })
  if (left !== null)
    drawTimeLeft(pen, { x: 2, y: height - BAR_HEIGHT, width: width - 4, height: BAR_HEIGHT }, sentence)
}

/** Draws a node's data table as two lines. The second has the main values and is bold. */
export function drawLines(pen: Pen, table: TableParts, node: number, { width, height }: Size): void {
  for (const [line, texts] of table.lines(node).entries()) {
    const pitch = width / texts.length
    const style = { size: 13, anchor: 'middle', maxWidth: pitch } as const
    const emphasis = line === 0 ? ({ ink: 'soft' } as const) : { bold: true }
    for (const [column, text] of texts.entries())
      pen.text(text, (column + 0.5) * pitch, ((line + 0.5) * height) / 2, { ...style, ...emphasis })
  }
}
