import { clearCanvas, paintScene } from './canvas.ts'
import type { Palette } from './palette.ts'
import type { Scene } from './shape.ts'

/**
 * An offscreen canvas that caches a view's static background, so that a frame copies it instead of repainting
 * hundreds of shapes.
 */
export interface BackgroundCache {
  /** In device pixels. */
  resize(width: number, height: number): void
  /** Forces the next `paint` to redraw, even if the scene is the same. */
  invalidate(): void
  /** Returns the canvas, repainted only if the scene has changed. */
  paint(scene: Scene, palette: Palette, scale: number): HTMLCanvasElement
}

export function createBackgroundCache(): BackgroundCache {
  const canvas = document.createElement('canvas')
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  let painted: Scene | null = null
  return {
    resize(width, height) {
      canvas.width = width
      canvas.height = height
      painted = null
    },
    invalidate() {
      painted = null
    },
    paint(scene, palette, scale) {
      if (scene === painted) return canvas
      painted = scene
      clearCanvas(context)
      paintScene(context, scene, palette, scale)
      return canvas
    },
  }
}
