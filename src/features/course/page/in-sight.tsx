/** Keeps choices and feedback from going unnoticed under the sticky buttons and playback controls. */
import { useEffect, useRef, useState } from 'react'
import { Icon } from '../../../ui/icon.tsx'
import { PHONE_UPRIGHT } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { scrollToElement } from '../../../ui/scroll.ts'

/** Clears the fade above the sticky buttons. */
const GAP_PX = 32

function scrollingPanelOf(element: Element): Element | null {
  const panel = element.closest('.panel')
  return panel && getComputedStyle(panel).overflowY === 'auto' ? panel : null
}

/** Shows a passage. A phone's low panel starts at its `first` element; elsewhere it is enough to reach its `last`. */
export function readFrom(first: Element | null | undefined, last: Element | null | undefined): void {
  const panel = first && matchMedia(PHONE_UPRIGHT).matches && scrollingPanelOf(first)
  // `scrollIntoView` would also scroll a page that embeds this one.
  if (panel) panel.scrollTop += first.getBoundingClientRect().top - panel.getBoundingClientRect().top
  else bringIntoView(last)
}

/** Scrolls as little as it takes to show an element above whatever sticks to the bottom. */
export function bringIntoView(element: Element | null | undefined): void {
  if (!(element instanceof HTMLElement)) return
  // The playback controls lie outside a panel that scrolls by itself.
  const bars = (scrollingPanelOf(element) ?? document).querySelectorAll<HTMLElement>('footer, .lesson-foot')
  const covered = [...bars]
    .filter((one) => getComputedStyle(one).position === 'sticky')
    .reduce((height, one) => height + one.offsetHeight, GAP_PX)
  element.style.scrollMarginBottom = `${covered}px`
  scrollToElement(element, 'nearest')
}

/** Belongs in the sticky footer. It shows while the footer covers part of what comes before it, and scrolls there. */
export function MoreBelow() {
  const { lessons } = useMessages()
  const button = useRef<HTMLButtonElement>(null)
  const [covered, setCovered] = useState<Element | null>(null)
  useEffect(() => {
    const foot = button.current?.parentElement
    if (!foot?.parentElement) return
    const measure = (): void => {
      let last = foot.previousElementSibling
      while (last?.clientHeight === 0) last = last.previousElementSibling
      setCovered(last && last.getBoundingClientRect().bottom > foot.getBoundingClientRect().top ? last : null)
    }
    const observer = new ResizeObserver(measure)
    observer.observe(foot.parentElement)
    const listening = new AbortController()
    // The panel scrolls on a wide screen, and the window on a phone.
    for (const type of ['scroll', 'resize'])
      window.addEventListener(type, measure, { capture: true, signal: listening.signal })
    return () => {
      observer.disconnect()
      listening.abort()
    }
  }, [])
  const show = (): void => {
    // The button is about to disappear, and would take the focus with it.
    covered?.parentElement?.focus({ preventScroll: true })
    bringIntoView(covered)
  }
  return (
    <button ref={button} type="button" className="lesson-more" inert={covered === null} onClick={show}>
      {lessons.moreBelow} <Icon name="down" />
    </button>
  )
}
