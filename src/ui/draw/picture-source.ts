/** A view's picture, in a form that can be saved or printed. */

import { paintScene } from './canvas.ts'
import type { Size } from './geometry.ts'
import type { Palette } from './palette.ts'
import type { Scene } from './shape.ts'

/** The last painted scene, with what is needed to render it again in another format. */
export interface PaintedScene {
  readonly scene: Scene
  readonly palette: Palette
  readonly size: Size
  /** The caption shown below the view. */
  readonly caption?: string
}

export interface PictureSource {
  /** Returns null before the first paint. */
  painted(): PaintedScene | null
  /** The picture as it would be on opening a link to it, for a view whose layout depends on its history. */
  settled(): PaintedScene | null
  /** What shows the picture. If it is a canvas, its pixels have more detail than the scene. */
  readonly element: HTMLElement
}

/** Resizes a canvas to a picture, and paints the picture on an opaque background. */
export function paintOnPaper(
  canvas: HTMLCanvasElement,
  { scene, palette, size }: PaintedScene,
  scale: number,
  element?: PictureSource['element'],
): void {
  canvas.width = Math.ceil(size.width * scale)
  canvas.height = Math.ceil(size.height * scale)
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  context.fillStyle = palette.paper
  context.fillRect(0, 0, canvas.width, canvas.height)
  if (element instanceof HTMLCanvasElement) context.drawImage(element, 0, 0, canvas.width, canvas.height)
  else paintScene(context, scene, palette, scale)
}
