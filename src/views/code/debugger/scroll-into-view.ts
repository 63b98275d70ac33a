/** Scrolls an element of the code view into sight, without scrolling the page. */
import { type RefObject, useEffect } from 'react'

/**
 * Scrolls a container so that the element matching `selector` is visible with some context. Runs again when
 * `key` changes.
 */
export function useScrollIntoView(box: RefObject<HTMLElement | null>, selector: string, key: unknown): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands in for DOM state.
  useEffect(() => {
    const element = box.current?.querySelector(selector)
    if (box.current && element) scrollWithin(box.current, element)
  }, [selector, key])
}

/** The margin above and below the element, in multiples of its height. */
const MARGIN_LINES = 6

/**
 * Scrolls only `box`, not its ancestors: on a phone the page itself would move and could not be scrolled
 * back.
 */
function scrollWithin(box: HTMLElement, element: Element): void {
  const bounds = box.getBoundingClientRect()
  const { top, bottom, height } = element.getBoundingClientRect()
  const margin = Math.min(MARGIN_LINES * height, (bounds.height - height) / 2)
  const above = bounds.top + margin - top
  const below = bottom + margin - bounds.bottom
  if (above > 0) box.scrollTop -= above
  else if (below > 0) box.scrollTop += below
}
