/** Draws lasting faults: a shade on the lanes that they touch, and a named bar under the plot. */
import { pairs } from 'd3'
import type { FaultSpan } from '../../model/history.ts'
import { clamp } from '../../ui/draw/geometry.ts'
import { createPen, textWidth } from '../../ui/draw/pen.ts'
import { filledRect, line, type Scene, type Shape } from '../../ui/draw/shape.ts'
import type { Diagram } from './diagram.ts'
import { FOOT_ROW_PX, KEY_PX } from './layout.ts'

const SHADE_OPACITY = 0.07
/** More shades on top of each other would hide the lanes. */
const MAX_SHADES = 6

export function faultShapes(diagram: Diagram): Scene {
  return [...shades(diagram), ...bars(diagram)]
}

/** A fault is drawn up to the cursor. */
function edgesOf({ layout: { xOf, left, right }, position }: Diagram, fault: FaultSpan): [number, number] {
  return [
    clamp(xOf(fault.fromTick), left, right),
    clamp(xOf(Math.min(fault.toTick, Math.floor(position))), left, right),
  ]
}

function shades(diagram: Diagram): Scene {
  const { layout, faults, silence } = diagram
  const { top, bottom, yOf, laneHeight, textScale } = layout
  const shown = [...layout.shown]
  return faults.slice(-MAX_SHADES).flatMap((fault): Scene => {
    const [from, to] = edgesOf(diagram, fault)
    const shade = (upper: number, lower: number): Shape =>
      filledRect({ x: from, y: upper, width: to - from, height: lower - upper }, 'alarm', SHADE_OPACITY)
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
function bars(diagram: Diagram): Scene {
  const { layout, faults } = diagram
  const { bottom, size, textScale, faultRows } = layout
  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: 0, y: 0 }, 1)
  const [height, fontPx] = [FOOT_ROW_PX * textScale, KEY_PX * textScale]
  const more = Math.max(0, faults.length - faultRows)
  for (const [row, fault] of faults.slice(more).entries()) {
    const [from, to] = edgesOf(diagram, fault)
    const y = bottom + row * height + 2
    const text = row === 0 && more > 0 ? `${fault.text} (+${more})` : fault.text
    const x = Math.max(0, Math.min(from + 4, size.width - textWidth(text, fontPx) - 1))
    pen.rect(
      { x: from, y, width: Math.max(2, to - from), height: height - 2 },
      { fill: 'alarm', opacity: 2 * SHADE_OPACITY },
    )
    pen.text(text, x, y + height / 2 - 1, { size: fontPx, ink: 'alarmText', maxWidth: size.width - 1 })
  }
  return shapes
}
