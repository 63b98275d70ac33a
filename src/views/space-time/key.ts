/** Draws the key above the lanes. It leaves out the marks that are not in the picture, but the layout keeps their room. */
import type { Arrow, KeyMark } from '../../model/history.ts'
import { wrapText } from '../../ui/draw/pen.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import type { Diagram } from './diagram.ts'
import { KEY_LINE_PX, KEY_PX } from './layout.ts'

/** `hasSign` tells whether the picture has the sign of a wrong belief. */
export function keyLabels(diagram: Diagram, hasSign = false): Scene {
  const { key, keyWithout, size, textScale } = diagram.layout
  const style = {
    size: KEY_PX * textScale,
    weight: 400,
    ink: diagram.silence ? 'live' : 'soft',
    anchor: 'start',
  } as const
  const shown = keyWithout?.(absentMarks(diagram, hasSign)) ?? key
  return wrapText(shown, style.size, size.width).map((text, row) => ({
    shape: 'label',
    x: 0,
    y: (KEY_PX + row * KEY_LINE_PX) * textScale,
    text,
    ...style,
  }))
}

function absentMarks({ layout, story, window, position, horizonTick }: Diagram, hasSign: boolean): KeyMark[] {
  if (!story) return []
  const { shown, fromTick, spanTicks } = layout
  const untilTick = Math.min(fromTick + spanTicks, Math.max(position, horizonTick ?? Infinity))
  const isInView = ({ to, sentTick, endTick }: Arrow): boolean =>
    shown.has(to) && endTick >= fromTick && sentTick < untilTick
  const arrows = window.arrows.filter(isInView)
  const isDrawn = {
    news: arrows.some(({ topic, accuses }) => topic === 'news' && !accuses),
    lost: arrows.some(({ end }) => end === 'lost'),
    wrong: hasSign,
  }
  return (['news', 'lost', 'wrong'] as const).filter((mark) => !isDrawn[mark])
}
