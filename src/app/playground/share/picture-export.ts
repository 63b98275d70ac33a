/** Exports the current view as a standalone picture, with the round, the caption and the legend below it. */

import type { Messages } from '../../../locales/index.ts'
import { runTimeBase } from '../../../model/simulated/actual-state.ts'
import type { Run } from '../../../session/session.ts'
import { clockAt, roundOf } from '../../../sim/core/clock.ts'
import { showControls } from '../../../sim/core/control-characters.ts'
import { paintScene } from '../../../ui/draw/canvas.ts'
import { createPen, textWidth, wrapText } from '../../../ui/draw/pen.ts'
import type { PaintedScene, PictureSource } from '../../../ui/draw/picture-source.ts'
import type { Scene, Shape } from '../../../ui/draw/shape.ts'
import { sceneSvg } from '../../../ui/draw/svg.ts'
import { pixelRatio } from '../../../ui/draw/use-canvas-host.ts'
import { legendItems } from '../../../views/legend/items.ts'
import { SYMBOL_SIZE } from '../../../views/legend/symbols.ts'

const MARGIN = 12
const LINE_HEIGHT = 22
const TEXT_SIZE = 13
const MAX_LEGEND_ITEMS = 7

interface Footer {
  readonly height: number
  readonly shapes: Scene
}

function footerOf(run: Run, t: Messages, { size, palette, caption }: PaintedScene): Footer {
  const { tick } = run.frame
  const timeBase = runTimeBase(run)
  const shapes: Shape[] = []
  const scale = palette.textScale
  const width = size.width / scale - 2 * MARGIN
  const origin = { x: MARGIN * scale, y: size.height }
  const pen = createPen(shapes, origin, scale)
  let y = LINE_HEIGHT / 2 + MARGIN / 2
  const position = `${t.transport.round(roundOf(tick, timeBase))} · ${t.transport.time(clockAt(tick, timeBase))}`
  for (const line of wrapText(caption ? `${position} — ${caption}` : position, TEXT_SIZE + 1, width)) {
    pen.text(line, 0, y, { size: TEXT_SIZE + 1 })
    y += LINE_HEIGHT
  }
  let x = 0
  const items = legendItems(run, t).filter(({ isAbsent }) => !isAbsent)
  for (const { sign, text } of items.slice(0, MAX_LEGEND_ITEMS)) {
    const itemWidth = SYMBOL_SIZE + 4 + textWidth(text, TEXT_SIZE)
    if (x > 0 && x + itemWidth > width) [x, y] = [0, y + LINE_HEIGHT]
    shapes.push(...sign({ x: origin.x + (x + SYMBOL_SIZE / 2) * scale, y: origin.y + y * scale }, scale))
    pen.text(text, x + SYMBOL_SIZE + 4, y, { size: TEXT_SIZE, ink: 'soft' })
    x += itemWidth + MARGIN
  }
  const height = (y + LINE_HEIGHT) * scale
  // Cover whatever a zoomed view draws below its lower edge.
  const paper = {
    x: 0,
    y: size.height,
    width: size.width,
    height,
    fill: 'paper',
    opacity: 1,
    ink: null,
    line: 0,
  } as const
  return { height, shapes: [{ shape: 'rect', ...paper }, ...shapes] }
}

/** The room for a footer of three lines. */
export const FOOTER_HEIGHT = MARGIN / 2 + 3.5 * LINE_HEIGHT

/**
 * Paints a frame of an animation, whose canvas has room for `FOOTER_HEIGHT` below the scene. A higher footer
 * shrinks, so that the scene stays in place from frame to frame.
 */
export function paintFrame(
  context: CanvasRenderingContext2D,
  run: Run,
  t: Messages,
  painted: PaintedScene,
): void {
  const { scene, palette, size } = painted
  const { canvas } = context
  const scale = canvas.width / size.width
  context.resetTransform()
  context.fillStyle = palette.paper
  context.fillRect(0, 0, canvas.width, canvas.height)
  paintScene(context, scene, palette, scale)
  const footers = [1, 0.85, 0.7].map((textScale) =>
    footerOf(run, t, { ...painted, palette: { ...palette, textScale } }),
  )
  const footer = footers.find(({ height }) => height <= FOOTER_HEIGHT) ?? (footers.at(-1) as Footer)
  paintScene(context, footer.shapes, palette, scale)
}

/** Returns the scene for a still picture, which does not depend on how the user got to it. */
export function stillOf(source: PictureSource | null): PaintedScene | null {
  return source?.settled?.() ?? source?.painted() ?? null
}

export function pictureSvg(run: Run, t: Messages, painted: PaintedScene): string {
  const { height, shapes } = footerOf(run, t, painted)
  const { scene, palette, size } = painted
  const svg = sceneSvg([...scene, ...shapes], palette, { width: size.width, height: size.height + height })
  return showControls(svg, '\n')
}

/**
 * Paints the picture on a canvas, which is resized to fit unless `keepsSize` is set, as video frames require.
 */
export function paintPicture(
  canvas: HTMLCanvasElement,
  run: Run,
  t: Messages,
  source: PictureSource,
  keepsSize = false,
): void {
  const painted = keepsSize ? source.painted() : stillOf(source)
  if (painted === null) return
  const { scene, palette, size } = painted
  const footer = footerOf(run, t, painted)
  if (!keepsSize) {
    canvas.width = Math.round(size.width * pixelRatio())
    canvas.height = Math.round((size.height + footer.height) * pixelRatio())
  }
  const scale = Math.min(canvas.width / size.width, canvas.height / (size.height + footer.height))
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  context.resetTransform()
  context.fillStyle = palette.paper
  context.fillRect(0, 0, canvas.width, canvas.height)
  if (source.canvas) context.drawImage(source.canvas, 0, 0, size.width * scale, size.height * scale)
  else paintScene(context, scene, palette, scale)
  paintScene(context, footer.shapes, palette, scale)
}
