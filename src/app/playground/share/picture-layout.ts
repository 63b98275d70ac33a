/** Lays out the stage's pictures side by side, with their headings, the round, the captions and the legend. */
import type { Messages } from '../../../locales/index.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import type { Run } from '../../../session/session.ts'
import { clockAt, roundOf } from '../../../sim/core/time/clock.ts'
import type { Point, Size } from '../../../ui/draw/geometry.ts'
import type { Palette } from '../../../ui/draw/palette.ts'
import { createPen, textWidth, wrapText } from '../../../ui/draw/pen.ts'
import type { PaintedScene } from '../../../ui/draw/picture-source.ts'
import type { Scene, Shape } from '../../../ui/draw/shape.ts'
import { legendItems } from '../../../views/legend/items.ts'
import { SYMBOL_SIZE } from '../../../views/legend/symbols.ts'
import { viewByName } from '../../../views/registry.ts'

const MARGIN = 12
const LINE_HEIGHT = 22
const LEGEND_SIZE = 13
const CAPTION_SIZE = 14
const HEADING_SIZE = 17

/** The room for three lines below a picture. */
export const FOOTER_HEIGHT = MARGIN / 2 + 3.5 * LINE_HEIGHT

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

/** `title` is the presenter's own caption, which stands above everything as it does on the stage. */
export function layOutPicture(
  panels: readonly [Panel, ...Panel[]],
  t: Messages,
  title: string | null = null,
): PictureLayout {
  const { palette } = panels[0]
  const scale = palette.textScale
  const text: Shape[] = []
  let width = 0
  const columns = panels.map((panel) => {
    const x = width === 0 ? 0 : width + MARGIN * scale
    width = x + panel.size.width
    return { ...panel, x }
  })
  /** Writes a paragraph, and returns where it ends. */
  const write = (words: string, at: Point, room: number, size: number): number => {
    const pen = createPen(text, at, scale)
    const lines = wrapText(words, size, room / scale - 2 * MARGIN)
    for (const [i, line] of lines.entries())
      pen.text(line, MARGIN, MARGIN / 2 + (i + 0.5) * LINE_HEIGHT, { size })
    return at.y + (MARGIN / 2 + lines.length * LINE_HEIGHT) * scale
  }

  const headingTop = title ? write(title, { x: 0, y: 0 }, width, HEADING_SIZE) : 0
  const top = Math.max(
    ...columns.map(({ heading, x, size }) =>
      heading ? write(heading, { x, y: headingTop }, size.width, HEADING_SIZE) : headingTop,
    ),
  )
  const y = top + Math.max(...panels.map(({ size }) => size.height))
  const legendTop = Math.max(
    ...columns.map((panel) => write(captionOf(panel, t), { x: panel.x, y }, panel.size.width, CAPTION_SIZE)),
  )
  const legend = drawLegend(panels, t, legendTop, width, scale)
  const comparesGraphs = panels.filter(({ view }) => view === 'graph').length > 1
  const bottom = comparesGraphs
    ? write(t.compare.marksHint, { x: 0, y: legend.bottom }, width, LEGEND_SIZE)
    : legend.bottom
  return {
    size: { width, height: bottom + (MARGIN / 2) * scale },
    palette,
    panels: columns.map((panel) => ({ ...panel, y: top })),
    text: [...text, ...legend.shapes],
  }
}

function captionOf({ run, caption }: Panel, { transport }: Messages): string {
  const { tick } = run.frame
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
