/** Draws a belief as a label, and the sign of a wrong one. Lengths are in the pen's units. */
import { type BeliefLook, DRAIN_OPACITY, lookOf } from '../../model/belief-look.ts'
import type { Box, Point } from '../../ui/draw/geometry.ts'
import type { Pen } from '../../ui/draw/pen.ts'
import type { Ink } from '../../ui/draw/shape.ts'

export interface BeliefLabel {
  /** An index into BELIEFS. */
  readonly belief: number
  /** The ways to word the label, longest first. The first that fits is written. */
  readonly texts: readonly string[]
  /** Set if the belief is wrong: the ways to say so, longest first. If none fits, a text gets the sign instead. */
  readonly wrongTexts?: readonly string[] | undefined
  /** The share of its timer that is left; null if none is running. */
  readonly left?: number | null
}

const PADDING = 3
const CORNER = 4

/** Returns the width that a label needs for its shortest text in words. */
export function labelWidthOf(pen: Pen, { belief, texts, wrongTexts }: BeliefLabel, size: number): number {
  return pen.measure((wrongTexts ?? texts).at(-1) ?? '', size, lookOf(belief).isBold) + 2 * PADDING
}

export function drawBeliefLabel(pen: Pen, box: Box, label: BeliefLabel, size: number): void {
  const { belief, texts, wrongTexts, left = null } = label
  const look = lookOf(belief, wrongTexts !== undefined)
  drawBackground(pen, box, look, left)

  const room = box.width - 2 * PADDING
  const fitting = (all: readonly string[], width: number): string | undefined =>
    all.find((text) => pen.measure(text, size, look.isBold) <= width)
  const style = { size, ink: look.text, bold: look.isBold, anchor: 'middle' } as const
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 }
  const worded = wrongTexts ? fitting(wrongTexts, room) : (fitting(texts, room) ?? texts.at(-1) ?? '')
  if (worded !== undefined) {
    pen.text(worded, middle.x, middle.y, { ...style, maxWidth: room + PADDING })
    return
  }

  const signWidth = 0.9 * size
  const text = fitting(texts, room - signWidth) ?? ''
  const start = middle.x - (pen.measure(text, size, look.isBold) + signWidth) / 2
  const sign = { x: text === '' ? middle.x : start + 0.38 * size, y: middle.y }
  drawWrongSign(pen, sign, 0.42 * size, look.isSolid ? look : undefined)
  pen.text(text, start + signWidth, middle.y, { ...style, anchor: 'start' })
}

function drawBackground(pen: Pen, box: Box, look: BeliefLook, left: number | null): void {
  const { fill, outline, isSolid, tone } = look
  if (isSolid) {
    pen.rect(box, { fill, radius: CORNER })
    return
  }
  if (tone === 'alive' && left === null) return
  pen.rect(box, { fill, opacity: DRAIN_OPACITY.track, radius: CORNER })
  pen.rect(
    { ...box, width: box.width * (left ?? 1) },
    { fill, opacity: DRAIN_OPACITY.filled, radius: CORNER },
  )
  if (outline) pen.rect(box, { ink: outline, line: 1.5, radius: CORNER })
}

/**
 * Draws the one sign of a wrong belief, an exclamation mark on a disc of radius `r`. It stands where the word does not
 * fit. `on` is the look of the solid label or cell behind it, against which its colours are swapped.
 */
export function drawWrongSign(pen: Pen, { x, y }: Point, r: number, on?: BeliefLook): void {
  const [disc, mark]: readonly [Ink, Ink] = on ? [on.text, on.fill] : ['alarmText', 'paper']
  pen.rect({ x: x - r, y: y - r, width: 2 * r, height: 2 * r }, { fill: disc, radius: r })
  pen.strokes([x, y - 0.62 * r, x, y + 0.16 * r, x, y + 0.36 * r, x, y + 0.66 * r], mark, 0.32 * r)
}
