/** The shapes of a speech bubble. Its words or its sign tell the beliefs apart without colour. */
import { paleLookOf } from '../../model/belief-look.ts'
import type { Stance } from '../../model/cards/stance.ts'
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
import { createPen } from '../../ui/draw/pen.ts'
import { filledRect, type Ink, isLabel, type Shape } from '../../ui/draw/shape.ts'
import { type TextBox, type TextBoxStyle, type TextLine, textBox } from '../../ui/draw/text-box.ts'

export type Believed = Pick<Stance, 'belief' | 'isWrong'>

/** Text that is measured before it is placed. Its tail ends at `tip`. */
export interface Balloon extends Size {
  draw(box: Box, tip: Point): Shape[]
}

/** At scale 1. */
export const SIGN_SIZE: Size = { width: 14, height: 13 }

/** Line segments around (0, 0), because a sign may be smaller than any legible letter. */
const SIGNS = {
  question: [
    ...[-2.4, -1.8, -1.7, -3.6, -2, -3.3, 0, -4, -0.3, -4, 2, -3.4, 1.7, -3.7, 2.4, -1.9],
    ...[2.5, -2.3, 0, 0, 0, -0.4, 0, 1.6, 0, 2.8, 0, 4.5],
  ],
  exclamation: [0, -4.3, 0, 1.4, 0, 2.7, 0, 4.5],
  tick: [-3.4, 0, -0.6, 3.2, -1.4, 3.2, 3.5, -3.2],
}

/** Returns a wedge from inside a box to a point outside it. Draw it before the box. */
function tailShape(box: Box, tip: Point, width: number, ink: Ink): Shape {
  const inset = Math.min(width, box.height / 2)
  const root = {
    x: clamp(tip.x, box.x + inset, box.x + box.width - inset),
    y: clamp(tip.y, box.y + inset, box.y + box.height - inset),
  }
  const heading = directionOf(root, tip)
  // A long tail is thin, so that it hides nothing on its way.
  const spread = distance(root, tip) > 4 * width ? 0.45 * width : width
  const [left, right] = [offsetFrom(root, heading, 0, -spread), offsetFrom(root, heading, 0, spread)]
  const points = [tip.x, tip.y, left.x, left.y, right.x, right.y]
  return { shape: 'triangles', points, ink, opacity: 1, hollow: false }
}

/** Returns a bubble's body. It is pale, because a solid mark beside a node is read as that node's own state. */
function paleBody(box: Box, radius: number, line: number, believed: Believed): Shape[] {
  const { fill, outline, opacity } = paleLookOf(believed.belief, believed.isWrong)
  return [
    { ...filledRect(box, 'panel'), radius },
    { ...filledRect(box, fill, opacity), radius, ink: outline, line },
  ]
}

/** A question mark is a suspicion. As in the charts, a tick is a detection and an exclamation mark a false positive. */
export function signBubble(box: Box, tip: Point, believed: Believed): Shape[] {
  const { outline, text } = paleLookOf(believed.belief, believed.isWrong)
  const scale = box.height / SIGN_SIZE.height
  const verdict = believed.isWrong ? SIGNS.exclamation : SIGNS.tick
  const shapes = [tailShape(box, tip, 4.5 * scale, outline), ...paleBody(box, 4 * scale, 1, believed)]
  createPen(shapes, centreOf(box), scale).strokes(
    believed.belief === SUSPECT ? SIGNS.question : verdict,
    text,
    1.6,
  )
  return shapes
}

/** A bubble with a sign, on its own, for a key. At scale 1 it fits a square of 16 pixels. */
export function sampleBubble(believed: Believed, { x, y }: Point, scale: number): Shape[] {
  const box = { x: x - 6 * scale, y: y - 8 * scale, width: 14 * scale, height: 13 * scale }
  return signBubble(box, { x: x - 7 * scale, y: y + 8.5 * scale }, believed)
}

export function wordBubble(lines: readonly TextLine[], believed: Believed, style: TextBoxStyle): Balloon {
  const { outline, text: ink } = paleLookOf(believed.belief, believed.isWrong)
  const text = textBox(
    lines.map((line) => ({ ...line, ink })),
    style,
  )
  const { radius = 0, line = 1, scale } = style
  return balloon(text, outline, (box) => [
    ...paleBody(box, radius * scale, line, believed),
    ...text.at(box).filter(isLabel),
  ])
}

/** Gives a box of text a tail. */
export function balloon(text: TextBox, ink: Ink, body: (box: Box) => Shape[] = text.at): Balloon {
  const { width, height } = text
  return { width, height, draw: (box, tip) => [tailShape(box, tip, 0.4 * height, ink), ...body(box)] }
}
