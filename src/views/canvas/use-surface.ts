/** A canvas's size and theme as React state. */
import { type RefObject, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { clearCanvas } from '../../ui/draw/canvas.ts'
import type { Size } from '../../ui/draw/geometry.ts'
import { type Palette, readPalette } from '../../ui/draw/palette.ts'
import { type CanvasRenderer, useCanvasHost } from './use-canvas-host.ts'

export interface Surface extends Size {
  /** The device pixel ratio. */
  readonly scale: number
  readonly palette: Palette
}

/** Tracks an element's size and theme. Null until it is laid out. */
export function useSurface(stage: RefObject<HTMLElement | null>): Surface | null {
  const [surface, setSurface] = useState<Surface | null>(null)
  const palette = (): Palette => readPalette(stage.current ?? document.body)
  const host = useRef<CanvasRenderer>({
    resize: (size, scale) => setSurface({ ...size, scale, palette: palette() }),
    // Printing switches the theme, and takes its picture before React would render.
    repaintTheme: () => flushSync(() => setSurface((old) => old && { ...old, palette: palette() })),
  })
  useCanvasHost(stage, host)
  return surface
}

/** Sizes a canvas for a surface, and clears it. */
export function clearedContext(
  canvas: HTMLCanvasElement,
  { width, height, scale }: Surface,
): CanvasRenderingContext2D {
  const size = { width: Math.round(width * scale), height: Math.round(height * scale) }
  // Setting the size allocates the pixels again.
  if (canvas.width !== size.width || canvas.height !== size.height) Object.assign(canvas, size)
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  clearCanvas(context)
  return context
}
