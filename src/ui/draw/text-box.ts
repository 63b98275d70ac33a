/** Lines of text on a background, which are measured before they are placed. */
import { type Point, type Size, scaled } from './geometry.ts'
import { createPen, type RectStyle, type TextStyle, textWidth } from './pen.ts'
import type { Shape } from './shape.ts'

export interface TextLine extends TextStyle {
  readonly text: string
}

/** Lengths are in pixels at scale 1. */
export interface TextBoxStyle extends RectStyle {
  readonly scale: number
  readonly lineHeight: number
  readonly padding: Point
  /** With this much room for a symbol before them, the lines are aligned to the left. Otherwise they are centred. */
  readonly indent?: number
  /** Defaults to what the longest line needs. */
  readonly width?: number
}

export interface TextBox extends Size {
  /** Returns its shapes, with the top left corner at a point. */
  at(corner: Point): Shape[]
}

export function textBox(lines: readonly TextLine[], style: TextBoxStyle): TextBox {
  const { scale, lineHeight, padding, indent } = style
  const margins = 2 * padding.x + (indent ?? 0)
  const width =
    style.width ?? margins + Math.max(...lines.map(({ text, size, bold }) => textWidth(text, size, bold)))
  const height = 2 * padding.y + lines.length * lineHeight
  return {
    ...scaled({ width, height }, scale),
    at(corner) {
      const shapes: Shape[] = []
      const pen = createPen(shapes, corner, scale)
      pen.rect({ x: 0, y: 0, width, height }, { fill: 'paper', radius: 4, ...style })
      const [x, anchor] =
        indent === undefined ? [width / 2, 'middle' as const] : [padding.x + indent, 'start' as const]
      for (const [index, line] of lines.entries())
        pen.text(line.text, x, padding.y + (index + 0.5) * lineHeight, {
          ...line,
          anchor,
          maxWidth: width - margins,
        })
      return shapes
    },
  }
}

/** A box around one line. */
export function textTag(line: TextLine, scale: number, style: Partial<TextBoxStyle> = {}): TextBox {
  return textBox([line], { scale, lineHeight: 1.4 * line.size, padding: { x: 4, y: 0 }, ...style })
}
