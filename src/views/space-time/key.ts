/** Draws the key above the lanes. It leaves out the marks that are not in the picture, but the layout keeps their room. */
import type { Arrow } from '../../model/history.ts'
import { wrapText } from '../../ui/draw/pen.ts'
import type { Scene } from '../../ui/draw/shape.ts'
import type { Diagram } from './diagram.ts'
import { KEY_LINE_PX, KEY_PX } from './layout.ts'

/** `hasSign` tells whether the picture has the sign of a wrong belief. */
export function keyLabels(diagram: Diagram, hasSign = false): Scene {
  const { key, size, textScale } = diagram.layout
  const style = {
    size: KEY_PX * textScale,
    weight: 400,
    ink: diagram.silence ? 'live' : 'soft',
    anchor: 'start',
  } as const
  const shown = unneededSentences(diagram, hasSign).reduce(
    (text, sentence) => text.replace(` ${sentence}`, '').replace(sentence, ''),
    key,
  )
  return wrapText(shown, style.size, size.width).map((text, row) => ({
    shape: 'label',
    x: 0,
    y: (KEY_PX + row * KEY_LINE_PX) * textScale,
    text,
    ...style,
  }))
}

function unneededSentences(
  { layout, story, window, position, horizonTick }: Diagram,
  hasSign: boolean,
): string[] {
  if (!story) return []
  const { shown, fromTick, spanTicks } = layout
  const untilTick = Math.min(fromTick + spanTicks, Math.max(position, horizonTick ?? Infinity))
  const isInView = ({ to, sentTick, endTick }: Arrow): boolean =>
    shown.has(to) && endTick >= fromTick && sentTick < untilTick
  const arrows = window.arrows.filter(isInView)
  const { news, lost, wrong } = story.markKeys()
  return [
    ...(arrows.some(({ topic, accuses }) => topic === 'news' && !accuses) ? [] : [news]),
    ...(arrows.some(({ end }) => end === 'lost') ? [] : [lost]),
    ...(hasSign ? [] : [wrong]),
  ]
}
