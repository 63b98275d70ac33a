/**
 * Adds shapes in a local coordinate system, so that a table is laid out once and drawn at any place and size.
 */
import { unbreakablePieces } from '../../locales/words.ts'
import type { Box, Point } from './geometry.ts'
import type { Ink, Label, Rect, Shape } from './shape.ts'
import { widthInEms } from './text-width.ts'

export interface TextStyle {
  readonly size: number
  readonly ink?: Ink
  readonly bold?: boolean
  readonly anchor?: 'start' | 'middle' | 'end'
  /** Wider text is scaled down to fit. */
  readonly maxWidth?: number
}

export type RectStyle = Partial<Pick<Rect, 'fill' | 'ink' | 'line' | 'radius' | 'dash' | 'opacity'>>

export interface Pen {
  readonly scale: number
  /** Writes a line of text whose middle is at height `y`, and returns its width. */
  text(text: string, x: number, y: number, style: TextStyle): number
  /** Returns the width that `text` would return without a `maxWidth`. */
  measure(text: string, size: number, bold?: boolean): number
  rect(box: Box, style: RectStyle): void
  /** Adds line segments of one style: x1, y1, x2, y2 for each. */
  strokes(points: readonly number[], ink: Ink, width: number, dash?: readonly number[]): void
  /** A triangle that points along a unit vector. */
  triangle(at: Point, direction: Point, size: number, ink: Ink): void
}

/** Smaller text cannot be read. */
export const MIN_TEXT_PX = 10
/** Only a card that shrinks in flight is drawn smaller than this, and its text shrinks with it. */
const MIN_RESTING_SCALE = 0.8
/** To stay legible, a text may reach into the gap beside its cell. */
const MAX_OVERFLOW = 1.06
/** From the middle of a digit to its baseline, in ems. */
const BASELINE = 0.36

export function textWidth(text: string, size: number, bold = false): number {
  return widthInEms(text, bold) * size
}

/** Returns a label's bounding box. */
export function boxOfLabel({ x, y, text, size, weight, anchor }: Label): Box {
  const width = textWidth(text, size, weight > 400)
  const left = { start: x, middle: x - width / 2, end: x - width }[anchor ?? 'middle']
  return { x: left, y: y - size * 0.85, width, height: size * 1.05 }
}

/** A pen that adds to `shapes`. Its (0, 0) lies at `origin`, and its unit is `scale` pixels. */
export function createPen(shapes: Shape[], origin: Point, scale: number): Pen {
  const minSize = MIN_TEXT_PX / Math.max(scale, MIN_RESTING_SCALE)
  const toScene = (points: readonly number[]): number[] =>
    points.map((value, i) => (i % 2 === 0 ? origin.x : origin.y) + value * scale)
  const strokes: Pen['strokes'] = (points, ink, width, dash = []) => {
    if (points.length === 0) return
    const dashes = dash.map((length) => length * scale)
    shapes.push({
      shape: 'strokes',
      points: toScene(points),
      ink,
      width: width * scale,
      opacity: 1,
      dash: dashes,
    })
  }
  return {
    scale,
    strokes,
    measure: (text, size, bold) => textWidth(text, Math.max(size, minSize), bold),
    text(text, x, y, { size: requested, ink = 'ink', bold = false, anchor = 'start', maxWidth }) {
      if (text === '') return 0
      const fitting = (maxWidth ?? Infinity) / widthInEms(text, bold)
      const size = Math.max(Math.min(requested, fitting), Math.min(minSize, MAX_OVERFLOW * fitting))
      const width = textWidth(text, size, bold)
      shapes.push({
        shape: 'label',
        x: origin.x + x * scale,
        y: origin.y + (y + size * BASELINE) * scale,
        text,
        size: size * scale,
        weight: bold ? 650 : 400,
        ink,
        ...(anchor !== 'middle' && { anchor }),
      })
      return width
    },
    rect({ x, y, width, height }, { fill = null, ink = null, line = 1, radius = 0, dash = [], opacity = 1 }) {
      shapes.push({
        shape: 'rect',
        x: origin.x + x * scale,
        y: origin.y + y * scale,
        width: width * scale,
        height: height * scale,
        radius: Math.min(radius, width / 2, height / 2) * scale,
        fill,
        opacity,
        ink,
        line,
        dash,
      })
    },
    triangle({ x, y }, { x: dx, y: dy }, size, ink) {
      const [along, across] = [size * 0.55, size * 0.6]
      const [backX, backY] = [x - dx * along, y - dy * along]
      const tip = [x + dx * along, y + dy * along]
      const corners = [backX - dy * across, backY + dx * across, backX + dy * across, backY - dx * across]
      shapes.push({
        shape: 'triangles',
        points: toScene([...tip, ...corners]),
        ink,
        opacity: 1,
        hollow: false,
      })
    },
  }
}

/** Wraps text to `width`, breaking between words. Chinese that is wider than a line breaks between characters. */
export function wrapText(text: string, size: number, width: number): string[] {
  const fits = (line: string): boolean => textWidth(line.trimEnd(), size) <= width
  if (fits(text)) return [text.trimEnd()]
  const pieces = unbreakablePieces(text).flatMap((piece) =>
    fits(piece) ? piece : piece.split(/(?<=\p{Script=Han})(?=\p{Script=Han})/u),
  )
  const lines: string[] = []
  let line = ''
  for (const piece of pieces) {
    if (line !== '' && !fits(line + piece)) {
      lines.push(line.trimEnd())
      line = ''
    }
    line += piece
  }
  return [...lines, line.trimEnd()]
}
