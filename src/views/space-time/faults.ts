/** Draws lasting faults: a shade behind the lanes that they touch, and a named bar under the plot. */
import { pairs } from 'd3'
import type { FaultSpan } from '../../model/history.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { createPen, textWidth } from '../../ui/draw/pen.ts'
import { filledRect, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import type { Diagram } from './diagram.ts'
import { type DiagramLayout, FOOT_ROW_PX, KEY_PX } from './layout.ts'

const SHADE_OPACITY = 0.09
/** More shades on top of each other would hide the lanes. */
const MAX_SHADES = 6

function edgesOf({ xOf, left, right }: DiagramLayout, { fromTick, toTick }: FaultSpan): [number, number] {
  return [clamp(xOf(fromTick), left, right), clamp(xOf(toTick), left, right)]
}

export function faultShades({ layout, faults, silence }: Diagram): Scene {
  const { top, bottom, yOf, laneHeight, textScale } = layout
  const shown = [...layout.shown]
  return faults.slice(-MAX_SHADES).flatMap((fault): Scene => {
    const [from, to] = edgesOf(layout, fault)
    const shade = (upper: number, lower: number): Shape =>
      filledRect({ x: from, y: upper, width: to - from, height: lower - upper }, 'soft', SHADE_OPACITY)
    const touches = (node: number): boolean => fault.nodes.includes(node)
    if (silence || shown.every(touches)) return [shade(top, bottom)]
    // A lane's labels are above its line, so most of its band is too.
    const below = Math.min(laneHeight * (laneHeight < 40 * textScale ? 0.2 : 0.5), 28 * textScale)
    const above = Math.min(laneHeight - below, 28 * textScale)
    const borders = pairs(shown).filter(([upper, lower]) => fault.splits && touches(upper) !== touches(lower))
    return [
      ...shown
        .filter(touches)
        .map((node) => shade(Math.max(top, yOf(node) - above), Math.min(bottom, yOf(node) + below))),
      ...borders.map(([upper, lower]) => {
        const y = (yOf(upper) + below + yOf(lower) - above) / 2
        return { ...line(from, y, to, y, 'alarm', 2), dash: [8, 5] }
      }),
    ]
  })
}

/** The latest faults get a row each. The first row counts those that have none. */
export function faultBars({ layout, faults, position, horizonTick }: Diagram): Scene {
  const { bottom, size, textScale, faultRows } = layout
  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  const [height, fontPx] = [FOOT_ROW_PX * textScale, KEY_PX * textScale]
  const more = Math.max(0, faults.length - faultRows)
  for (const [row, fault] of faults.slice(more).entries()) {
    const toTick = Math.min(fault.toTick, Math.max(position, horizonTick ?? 0))
    const [from, to] = edgesOf(layout, { ...fault, toTick })
    const y = bottom + row * height + 2
    const text = row === 0 && more > 0 ? `${fault.text} (+${more})` : fault.text
    const x = Math.max(0, Math.min(from + 4, size.width - textWidth(text, fontPx) - 1))
    pen.rect({ x: from, y, width: to - from, height: height - 2 }, { fill: 'soft', opacity: SHADE_OPACITY })
    pen.strokes([from, y, Math.max(to, from + 2), y], 'alarm', 2, fault.splits ? [8, 5] : [])
    pen.text(text, x, y + height / 2 - 1, { size: fontPx, ink: 'alarmText', maxWidth: size.width - 1 })
  }
  return shapes
}
