/** The margin above and below the element, in multiples of its height. */
const MARGIN_LINES = 6

/**
 * Scrolls `box` so that the element matching `selector` is visible with some context. Its ancestors stay: on a
 * phone the page itself would move and could not be scrolled back.
 */
export function scrollIntoView(box: HTMLElement | null, selector: string): void {
  const element = box?.querySelector(selector)
  if (!box || !element) return
  const bounds = box.getBoundingClientRect()
  const { top, bottom, height } = element.getBoundingClientRect()
  const margin = Math.min(MARGIN_LINES * height, (bounds.height - height) / 2)
  const above = bounds.top + margin - top
  const below = bottom + margin - bounds.bottom
  if (above > 0) box.scrollTop -= above
  else if (below > 0) box.scrollTop += below
}
