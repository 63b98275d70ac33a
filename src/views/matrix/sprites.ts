/** A sprite sheet of the cell styles, so that a frame only copies pixels. */
import { clearCanvas, paintScene } from '../../ui/draw/canvas.ts'
import type { Palette } from '../../ui/draw/palette.ts'
import { beliefInk, beliefOfStyle, isInked, opacityOfStyle, STYLE_COUNT, styleShapes } from './cell-style.ts'
import { isTinyCell } from './scene.ts'

export interface Sprites {
  /** Repaints every style at `cellPx` device pixels. */
  renew(palette: Palette, cellPx: number, scale: number): void
  /** Copies a style to a cleared area of the canvas. */
  draw(context: CanvasRenderingContext2D, style: number, x: number, y: number): void
}

export function createSprites(): Sprites {
  const canvas = document.createElement('canvas')
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  let size = 1
  return {
    renew(palette, cellPx, scale) {
      size = cellPx
      canvas.width = STYLE_COUNT * size
      canvas.height = size
      clearCanvas(context)
      for (let style = 0; style < STYLE_COUNT; style++) {
        if (isTinyCell(size / scale)) paintPixels(context, palette, style, size)
        else paintScene(context, styleShapes(style, (style * size) / scale, 0, size / scale), palette, scale)
      }
    },
    draw(target, style, x, y) {
      target.drawImage(canvas, style * size, 0, size, size, x, y, size, size)
    },
  }
}

function paintPixels(context: CanvasRenderingContext2D, palette: Palette, style: number, size: number): void {
  const belief = beliefOfStyle(style)
  if (belief === null) return
  context.setTransform(1, 0, 0, 1, 0, 0)
  context.fillStyle = palette[beliefInk(belief)]
  context.globalAlpha = opacityOfStyle(style)
  for (let y = 0; y < size; y++)
    for (let x = 0; x < size; x++)
      if (isInked(belief, x, y, size)) context.fillRect(style * size + x, y, 1, 1)
  context.globalAlpha = 1
}
