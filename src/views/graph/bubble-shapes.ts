/** Draws speech bubbles. Each has a text or a symbol, so that beliefs can be told apart without colour. */
import { paleLookOf } from '../../model/belief-look.ts'
import { SUSPECT } from '../../sim/core/members/belief.ts'
import {
  type Box,
  centreOf,
  clamp,
  directionOf,
  distance,
  offsetFrom,
  type Point,
  type Size,
} from '../../ui/draw/geometry.ts'
import { createPen, wrapText } from '../../ui/draw/pen.ts'
import { filledRect, type Ink, isLabel, type Shape } from '../../ui/draw/shape.ts'
import { type TextBox, type TextBoxStyle, type TextLine, textBox } from '../../ui/draw/text-box.ts'

/**
 * A bubble that has been measured but not yet placed. `draw` adds a tail that ends at `tip`, if that is
 * given.
 */
export interface Balloon extends Size {
  draw(box: Box, tip?: Point): Shape[]
}

/** The size of a bubble that holds only a symbol, in pixels at scale 1. */
export const SIGN_SIZE: Size = { width: 14, height: 13 }

/**
 * The symbols, as line segments around (0, 0). They are not text, because they may be smaller than the
 * minimum font size.
 */
const SIGNS = {
  question: [
    ...[-2.4, -1.8, -1.7, -3.6, -2, -3.3, 0, -4, -0.3, -4, 2, -3.4, 1.7, -3.7, 2.4, -1.9],
    ...[2.5, -2.3, 0, 0, 0, -0.4, 0, 1.6, 0, 2.8, 0, 4.5],
  ],
  dagger: [0, -4.5, 0, 4.5, -3, -1.6, 3, -1.6],
}

/** Returns a wedge from inside a box to a point outside it. Draw it before the box. */
function tailShapes(box: Box, tip: Point | undefined, width: number, ink: Ink): Shape[] {
  if (!tip) return []
  const inset = Math.min(width, box.height / 2)
  const root = {
    x: clamp(tip.x, box.x + inset, box.x + box.width - inset),
    y: clamp(tip.y, box.y + inset, box.y + box.height - inset),
  }
  const heading = directionOf(root, tip)
  // Make a long tail thin, so that it covers less of the picture.
  const spread = distance(root, tip) > 4 * width ? Math.min(2, 0.45 * width) : width
  const [left, right] = [offsetFrom(root, heading, 0, -spread), offsetFrom(root, heading, 0, spread)]
  const points = [tip.x, tip.y, left.x, left.y, right.x, right.y]
  return [{ shape: 'triangles', points, ink, opacity: 1, hollow: false }]
}

/** Returns a bubble's body. It is pale, because a solid mark beside a node is read as that node's own state. */
function paleBody(box: Box, radius: number, line: number, belief: number): Shape[] {
  const { fill, outline, opacity } = paleLookOf(belief)
  return [
    { ...filledRect(box, 'panel'), radius },
    { ...filledRect(box, fill, opacity), radius, ink: outline, line },
  ]
}

/** Returns a bubble with only a symbol: a question mark for a suspicion, or a dagger for a verdict. */
export function signBubble(box: Box, tip: Point | undefined, belief: number): Shape[] {
  const { outline, text } = paleLookOf(belief)
  const scale = box.height / SIGN_SIZE.height
  const shapes = [...tailShapes(box, tip, 4.5 * scale, outline), ...paleBody(box, 4 * scale, 1, belief)]
  createPen(shapes, centreOf(box), scale).strokes(
    belief === SUSPECT ? SIGNS.question : SIGNS.dagger,
    text,
    1.6,
  )
  return shapes
}

/** Returns a symbol bubble for a legend. At scale 1 it fits a square of 16 pixels. */
export function sampleBubble(belief: number, { x, y }: Point, scale: number): Shape[] {
  const box = { x: x - 6 * scale, y: y - 8 * scale, width: 14 * scale, height: 13 * scale }
  return signBubble(box, { x: x - 7 * scale, y: y + 8.5 * scale }, belief)
}

export function wordBubble(lines: readonly TextLine[], belief: number, style: TextBoxStyle): Balloon {
  const { outline, text: ink } = paleLookOf(belief)
  const text = textBox(
    lines.map((line) => ({ ...line, ink })),
    style,
  )
  const { radius = 0, line = 1, scale } = style
  return balloon(text, outline, (box) => [
    ...paleBody(box, radius * scale, line, belief),
    ...text.at(box).filter(isLabel),
  ])
}

const CLAIM_STYLES = {
  regular: { claim: 13.5, reason: 11.5, lineHeight: 15.5, padding: { x: 8, y: 3 } },
  compact: { claim: 11, reason: 10, lineHeight: 12, padding: { x: 4, y: 2 } },
}

interface ClaimStyle {
  readonly scale: number
  readonly isCompact: boolean
  /** In pixels. A line that is longer is wrapped. */
  readonly maxWidth?: number
  /** The width reserved for a symbol before the text, in pixels at scale 1. */
  readonly indent?: number
}

/** Returns a bubble with a belief in bold, and the reason for that belief below it. */
export function claimBubble(
  claim: string,
  reason: string | undefined,
  belief: number,
  style: ClaimStyle,
): Balloon {
  const { scale, isCompact, maxWidth = Number.POSITIVE_INFINITY, indent } = style
  const sizes = CLAIM_STYLES[isCompact ? 'compact' : 'regular']
  const width = maxWidth / scale - 2 * sizes.padding.x - (indent ?? 0)
  const lines = [
    // `wrapText` assumes regular weight, so pass a larger size for bold text.
    ...wrapText(claim, 1.08 * sizes.claim, width).map((text) => ({ text, size: sizes.claim, bold: true })),
    ...(reason ? wrapText(reason, sizes.reason, width) : []).map((text) => ({ text, size: sizes.reason })),
  ]
  return wordBubble(lines, belief, { ...sizes, scale, indent, line: 1.25, radius: 8 })
}

/** Returns a bubble made of a text box and a tail. */
export function balloon(text: TextBox, ink: Ink, body: (box: Box) => Shape[] = text.at): Balloon {
  const { width, height } = text
  return {
    width,
    height,
    draw: (box, tip) => [...tailShapes(box, tip, Math.min(0.4 * height, 8), ink), ...body(box)],
  }
}
