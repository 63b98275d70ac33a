import { type RefObject, useLayoutEffect } from 'react'

interface Point {
  readonly x: number
  readonly y: number
}

const MARGIN_PX = 8

/**
 * Positions an open dialog next to a point and keeps it in the viewport as it resizes. Sets `--x` and `--y`;
 * the style sheet decides whether to use them. Without a point the dialog keeps its default position.
 */
export function useAnchoredPosition(
  ref: RefObject<HTMLElement | null>,
  at: Point | null,
  open: boolean,
): void {
  useLayoutEffect(() => {
    const dialog = ref.current
    if (!dialog || !open) return
    const position = (): void => {
      const { style, offsetWidth, offsetHeight } = dialog
      if (at === null) {
        style.removeProperty('--x')
        style.removeProperty('--y')
        return
      }
      const clampToViewport = (anchor: number, size: number, available: number): number =>
        Math.max(MARGIN_PX, Math.min(anchor + MARGIN_PX, available - size - MARGIN_PX))
      style.setProperty('--x', `${clampToViewport(at.x, offsetWidth, innerWidth)}px`)
      style.setProperty('--y', `${clampToViewport(at.y, offsetHeight, innerHeight)}px`)
    }
    const sizes = new ResizeObserver(position)
    sizes.observe(dialog)
    position()
    return () => sizes.disconnect()
  }, [ref, at, open])
}
