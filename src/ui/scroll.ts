/** Scrolls without a click or a key to ask for it. */
import { isInUse } from './focus.ts'

/** Like `scrollIntoView`, which would also scroll a host page whose reader is elsewhere. */
export function scrollToElement(
  element: Element | null | undefined,
  block: 'start' | 'nearest' = 'start',
): void {
  if (!element) return
  if (isInUse()) {
    element.scrollIntoView({ block })
    return
  }
  const container = scrollContainerOf(element)
  const containerTop = container === document.documentElement ? 0 : container.getBoundingClientRect().top
  const { top, bottom } = element.getBoundingClientRect()
  const margin = Number.parseFloat(getComputedStyle(element).scrollMarginBottom)
  const above = top - containerTop
  const below = bottom + margin - containerTop - container.clientHeight
  container.scrollTop += block === 'start' ? above : Math.min(above, Math.max(0, below))
}

/** The body's overflow applies to the root, so the search ends below it. */
function scrollContainerOf({ parentElement: container }: Element): Element {
  if (container === null || container === document.body) return document.documentElement
  return getComputedStyle(container).overflowY === 'auto' ? container : scrollContainerOf(container)
}
