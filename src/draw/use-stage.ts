import { type RefObject, useEffect } from 'react'
import { densityNow, watchDensity } from './density.ts'
import type { Size } from './size.ts'

/** What a picture on a canvas is told. */
export interface StagedPicture {
  /** How large its place is, and how many device pixels a pixel has. */
  resize(size: Size, scale: number): void
  /** The theme's colours have changed, or how large its letters are. */
  repaintTheme(): void
}

/** Tells a picture of the size of its place and of the theme, as long as it is on the page. */
export function useStage(
  stage: RefObject<HTMLElement | null>,
  picture: RefObject<StagedPicture | null>,
): void {
  useEffect(() => {
    const box = stage.current
    if (!box) return
    const measure = (): void => {
      const size = { width: Math.max(box.clientWidth, 1), height: Math.max(box.clientHeight, 1) }
      picture.current?.resize(size, densityNow())
    }
    const repaint = (): void => picture.current?.repaintTheme()
    const sizes = new ResizeObserver(measure)
    sizes.observe(box)
    const stopDensity = watchDensity(measure)
    const theme = new MutationObserver(repaint)
    // In a hall the letters are larger, too.
    const attributeFilter = ['data-theme', 'data-present']
    theme.observe(document.documentElement, { attributes: true, attributeFilter })
    const dark = matchMedia('(prefers-color-scheme: dark)')
    dark.addEventListener('change', repaint)
    measure()
    return () => {
      sizes.disconnect()
      stopDensity()
      theme.disconnect()
      dark.removeEventListener('change', repaint)
    }
  }, [stage, picture])
}
