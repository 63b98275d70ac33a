/** Lays out the stage's pictures side by side, with their headings, captions and legend, and a race's result. */

import type { Messages } from '../../../locales/index.ts'
import { shownTickOf } from '../../../model/read.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import type { Run } from '../../../session/session.ts'
import { clockAt, roundOf } from '../../../sim/core/time/clock.ts'
import type { Point, Size } from '../../../ui/draw/geometry.ts'
import type { Palette } from '../../../ui/draw/palette.ts'
import { createPen, textWidth, wrapText } from '../../../ui/draw/pen.ts'
import type { PaintedScene } from '../../../ui/draw/picture-source.ts'
import type { Scene, Shape } from '../../../ui/draw/shape.ts'
import { marksOf } from '../../../views/graph/marks.ts'
import { legendItems } from '../../../views/legend/items.ts'
import { SYMBOL_SIZE } from '../../../views/legend/symbols.ts'
import { viewByName } from '../../../views/registry.ts'
import type { PictureText } from './picture-text.ts'

export const MARGIN = 12
const LINE_HEIGHT = 22
const LEGEND_SIZE = 13
const CAPTION_SIZE = 14
const HEADING_SIZE = 17

/** Returns the room for some lines below a picture. */
export function footerHeight(lines: number): number {
  return MARGIN / 2 + (lines + 0.5) * LINE_HEIGHT
}

export interface Panel extends PaintedScene {
  readonly run: Run
  readonly view: string
  readonly heading?: string | undefined
  readonly element?: HTMLElement
}

export interface PictureLayout {
  readonly size: Size
  readonly palette: Palette
  readonly panels: readonly (Panel & Point)[]
  /** Everything around the panels. */
  readonly text: Scene
}

/** `footerScale` shrinks the text below the panels, without moving them. */
export function layOutPicture(
  panels: readonly [Panel, ...Panel[]],
  { title, banner, race }: PictureText,
  t: Messages,
  footerScale = 1,
): PictureLayout {
  const { palette } = panels[0]
  const text: Shape[] = []
  let scale = palette.textScale
  let width = 0
  const columns = panels.map((panel) => {
    const x = width === 0 ? 0 : width + MARGIN * scale
    width = x + panel.size.width
    return { ...panel, x }
  })
  /** Writes a paragraph, if there is one, and returns where it ends. */
  const write = (words: string | null | undefined, at: Point, room: number, size: number): number => {
    if (!words) return at.y
    const pen = createPen(text, at, scale)
    const lines = words.split('\n').flatMap((line) => wrapText(line, size, room / scale - 2 * MARGIN))
    for (const [i, line] of lines.entries())
      pen.text(line, MARGIN, MARGIN / 2 + (i + 0.5) * LINE_HEIGHT, { size })
    return at.y + (MARGIN / 2 + lines.length * LINE_HEIGHT) * scale
  }
  let y = 0
  const writeAcross = (words: string | null | undefined, size: number): void => {
    y = write(words, { x: 0, y }, width, size)
  }
  const writeInColumns = (
    wordsOf: (panel: Panel, index: number) => string | undefined,
    size: number,
  ): void => {
    y = Math.max(...columns.map((one, i) => write(wordsOf(one, i), { x: one.x, y }, one.size.width, size)))
  }

  writeAcross(title, HEADING_SIZE)
  writeAcross(race?.question, HEADING_SIZE)
  writeAcross(banner, CAPTION_SIZE)
  writeInColumns(({ heading }) => heading, race ? CAPTION_SIZE : HEADING_SIZE)
  const top = y
  y += Math.max(...panels.map(({ size }) => size.height))
  scale *= footerScale
  // A view that only one of the runs has is saved without standings, since it may be either run's.
  if (columns.length === 2) writeInColumns((_, side) => race?.standings[side], HEADING_SIZE)
  writeInColumns((panel) => captionOf(panel, t), CAPTION_SIZE)
  writeAcross(race?.answer, HEADING_SIZE)
  writeAcross(race && [...race.figures, ...race.notes].join('\n'), CAPTION_SIZE)
  const legend = drawLegend(panels, t, y, width, scale)
  y = legend.bottom
  if (panels.some(hasRingedMessages)) writeAcross(t.compare.marksHint, LEGEND_SIZE)
  return {
    size: { width, height: y + (MARGIN / 2) * scale },
    palette,
    panels: columns.map((panel) => ({ ...panel, y: top })),
    text: [...text, ...legend.shapes],
  }
}

function hasRingedMessages({ run, view }: Panel): boolean {
  return view === 'graph' && marksOf(run).get().names?.has('only in this run') === true
}

function captionOf({ run, caption }: Panel, { transport }: Messages): string {
  const tick = shownTickOf(run)
  const timeBase = runTimeBase(run)
  const position = `${transport.round(roundOf(tick, timeBase))} · ${transport.time(clockAt(tick, timeBase))}`
  return caption ? `${position} — ${caption}` : position
}

/** Explains the symbols of all panels, each once. */
function drawLegend(panels: readonly Panel[], t: Messages, top: number, width: number, scale: number) {
  const items = panels
    .flatMap(({ run, view }) => legendItems(run, t, viewByName(view).legend ?? null))
    // A picture has no side panel, and so none of the marks that refer to it.
    .filter(({ isInMenu, name }) => !isInMenu && name !== 'charted' && name !== 'numbers')
  const shapes: Shape[] = []
  const pen = createPen(shapes, { x: 0, y: top }, scale)
  let x = MARGIN
  let lines = 0
  for (const { sign, text } of new Map(items.map((item) => [`${item.name} ${item.text}`, item])).values()) {
    const itemWidth = SYMBOL_SIZE + 4 + textWidth(text, LEGEND_SIZE) + MARGIN
    if (lines === 0 || x + itemWidth > width / scale) {
      x = MARGIN
      lines++
    }
    const y = (lines - 0.5) * LINE_HEIGHT
    const left = x + SYMBOL_SIZE + 4
    shapes.push(...sign({ x: (x + SYMBOL_SIZE / 2) * scale, y: top + y * scale }, scale))
    pen.text(text, left, y, { size: LEGEND_SIZE, ink: 'soft', maxWidth: width / scale - left })
    x += itemWidth
  }
  return { shapes, bottom: top + lines * LINE_HEIGHT * scale }
}
