/** Keeps a canvas renderer in step with its container's size, the device pixel ratio and the theme. */
import { type RefObject, useEffect } from 'react'
import type { Size } from '../../ui/draw/geometry.ts'
import { TYPEFACE_LOADED } from '../../ui/draw/typeface.ts'
import { createSizeObserver } from '../../ui/size-observer.ts'

/** The notifications that a canvas renderer receives. */
export interface CanvasRenderer {
  /** `size` is the container's, in CSS pixels; `scale` is the device pixel ratio. */
  resize(size: Size, scale: number): void
  /** Called when the theme's colours or font change. */
  repaintTheme(): void
}

/** Notifies the renderer of size, pixel ratio and theme changes while it is mounted. */
export function useCanvasHost(
  stage: RefObject<HTMLElement | null>,
  picture: RefObject<CanvasRenderer | null>,
): void {
  useEffect(() => {
    const box = stage.current
    if (!box) return
    const measure = (): void => {
      const size = { width: Math.max(box.clientWidth, 1), height: Math.max(box.clientHeight, 1) }
      picture.current?.resize(size, pixelRatio())
    }
    const repaint = (): void => picture.current?.repaintTheme()
    const sizes = createSizeObserver(measure)
    sizes.observe(box)
    const stopDensity = watchPixelRatio(measure)
    const theme = new MutationObserver(repaint)
    // Presentation mode changes the font size.
    const attributeFilter = ['data-theme', 'data-present']
    theme.observe(document.documentElement, { attributes: true, attributeFilter })
    const dark = matchMedia('(prefers-color-scheme: dark)')
    dark.addEventListener('change', repaint)
    document.addEventListener(TYPEFACE_LOADED, repaint)
    // A canvas that the browser has lost comes back blank. The event does not bubble.
    box.addEventListener('contextrestored', measure, true)
    measure()
    return () => {
      box.removeEventListener('contextrestored', measure, true)
      sizes.disconnect()
      stopDensity()
      theme.disconnect()
      dark.removeEventListener('change', repaint)
      document.removeEventListener(TYPEFACE_LOADED, repaint)
    }
  }, [stage, picture])
}

/** A higher pixel ratio lowers the frame rate for no visible gain. */
const MAX_PIXEL_RATIO = 2

/** Returns the device pixel ratio to draw at. */
export function pixelRatio(): number {
  return Math.min(devicePixelRatio, MAX_PIXEL_RATIO)
}

const PIXEL_RATIO_POLL_MS = 250

/**
 * Calls `changed` when the pixel ratio changes (zoom, or a move to another screen). Polls, because no event reports
 * this in every browser. Returns a function that stops watching.
 */
function watchPixelRatio(changed: () => void): () => void {
  let last = devicePixelRatio
  const timer = setInterval(() => {
    if (last === devicePixelRatio) return
    last = devicePixelRatio
    changed()
  }, PIXEL_RATIO_POLL_MS)
  return () => clearInterval(timer)
}
