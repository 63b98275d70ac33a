/**
 * Hands the focus on when the control that has it is removed, hidden or disabled. Browsers drop it on `<body>`,
 * where a keyboard or screen reader user loses their place.
 */

/** Text fields, lists and sliders are left out: they would take the keys that control the run. */
const CANDIDATES = 'button, a[href], summary, [role=tabpanel]'

/** The attributes through which the page hides or disables something. Some browsers send no event for that. */
const HIDING_ATTRIBUTES = ['class', 'hidden', 'inert', 'disabled', 'open', 'data-mode', 'data-step']

interface Place {
  readonly element: Element
  /** A live range, which keeps its position in the document when the element is removed. */
  readonly range: Range
}

/** The control that was handed the focus, until the focus moves again. */
let standIn: Element | null = null

/** Whether the page is on its own, or the reader is using its frame. Otherwise the focus and the scrolling are the host's. */
export function isInUse(): boolean {
  return parent === window || document.hasFocus()
}

/** Moves the focus without a click or a key to ask for it. It never takes the focus from a host page. */
export function offerFocus(element: HTMLElement | null | undefined): void {
  if (isInUse()) element?.focus({ preventScroll: true })
}

/** Whether the user's control has gone, so that lazily loaded content may take the focus without stealing it. */
export function isFocusUnclaimed(): boolean {
  return isInUse() && (document.activeElement === document.body || document.activeElement === standIn)
}

/** Watches the focus for as long as the page lives. */
export function keepFocusInPage(): void {
  let current: Place | null = null
  let outsideDialog: Place | null = null
  let isScheduled = false

  const remember = (element: Element): void => {
    const range = document.createRange()
    range.setStartBefore(element)
    range.collapse(true)
    current = { element, range }
    if (!element.closest('dialog')) outsideDialog = current
    standIn = null
  }
  const check = (): void => {
    isScheduled = false
    if (current === null) return
    const isDropped = document.activeElement === document.body
    if (isUsable(current.element)) {
      // The user has clicked on the background, or on the page that embeds this one.
      if (isDropped) current = null
      return
    }
    if (!document.hasFocus() || (!isDropped && document.activeElement !== current.element)) return
    // A dialog that has closed returns the focus to its opener, which may have gone too.
    const { range } = document.querySelector('dialog[open]') ? current : (outsideDialog ?? current)
    standIn = focusNearest(range)
  }
  // Waiting for the next frame lets a component put the focus somewhere better.
  const schedule = (): void => {
    if (isScheduled || current === null) return
    isScheduled = true
    requestAnimationFrame(check)
  }

  if (document.activeElement && document.activeElement !== document.body) remember(document.activeElement)
  document.addEventListener('focusin', ({ target }) => target instanceof Element && remember(target))
  document.addEventListener('focusout', schedule)
  window.addEventListener('focus', schedule)
  window.addEventListener('resize', schedule)
  new MutationObserver(schedule).observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: HIDING_ATTRIBUTES,
  })
}

export function isUsable(element: Element): boolean {
  return (
    element.getClientRects().length > 0 &&
    getComputedStyle(element).visibility === 'visible' &&
    !element.matches(':disabled, [inert], [inert] *')
  )
}

/**
 * Focuses a control in the smallest container around a position that has one: the next, which includes a
 * replacement, or else the previous.
 */
function focusNearest(position: Range): Element | null {
  const isAfter = (control: Element): boolean => position.comparePoint(control, 0) >= 0
  for (
    let container = position.startContainer as Element | null;
    container;
    container = container.parentElement
  ) {
    const controls = [...container.querySelectorAll<HTMLElement>(CANDIDATES)].filter(
      (control) => control.tabIndex >= 0 && isUsable(control),
    )
    const nearest = controls.find(isAfter) ?? controls.at(-1)
    nearest?.focus({ preventScroll: true })
    if (nearest === document.activeElement) return nearest
  }
  return null
}
