/** Decides whether a key goes to the page or to the focused element. */

/** A presenter's clicker sends these. The presenter is far from the screen and cannot see the focus. */
const CLICKER = /^Page(Up|Down)$/

/** In an open lesson, the clicker steps through the lesson. */
const LESSON_STEPPER = '[data-led]'

/** Text inputs keep all keys. */
const TEXT_INPUT = 'textarea, [contenteditable], input:not([type=range], [type=checkbox], [type=radio])'

/** Elements that the user clicks and then navigates or edits by keyboard keep those keys. */
const NAVIGABLE = '[data-walked]'
const NAVIGATION_KEYS = /^(Arrow.*|Home|End|Delete|Backspace|[-+=])$/

/** Keys that browsers handle natively. */
const NATIVE: readonly (readonly [selector: string, keys: RegExp])[] = [
  ['button, a, summary, [type=checkbox], [type=radio]', /^ $/],
  ['[type=range], [type=radio]', /^(Arrow.*|Home|End)$/],
  // A letter jumps to an option.
  ['select', /^(.|Arrow.*|Home|End)$/],
]

/** Whether the page takes a key first. After a click, keys still control the run; only Tab hands them to an element. */
export function isForPage(event: KeyboardEvent, key: string, clicked: boolean): boolean {
  if (isDialogOpen()) return false
  if (CLICKER.test(key)) return document.querySelector(LESSON_STEPPER) === null
  return clicked && isFreeAfterClick(event, key)
}

/** Whether the clicked element has no use for a key. */
export function isFreeAfterClick({ target, shiftKey }: KeyboardEvent, key: string): boolean {
  // Escape closes whatever opened last, and Shift with an arrow moves the clicked element.
  if (key === 'Escape' || (shiftKey && key.startsWith('Arrow'))) return false
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null
  return !isIn(TEXT_INPUT) && !(NAVIGATION_KEYS.test(key) && isIn(NAVIGABLE))
}

/** Presentation mode can be toggled in a dialog too. */
const PRESENT = 'p'

/** Whether an unhandled key goes to the page rather than to the browser's default action. */
export function isLeftToPage(event: KeyboardEvent, key: string): boolean {
  if (isDialogOpen() && key !== PRESENT) return false
  // Escape closes an open menu, wherever the focus is.
  if (key === 'Escape' && document.querySelector(':popover-open')) return false
  return !isHandledByFocus(event, key)
}

/** Whether the focused element handles a key natively. */
export function isHandledByFocus({ target }: KeyboardEvent, key: string): boolean {
  if (!(target instanceof Element)) return false
  const isHandled = NATIVE.some(([selector, keys]) => keys.test(key) && target.closest(selector) !== null)
  return isHandled || target.closest(TEXT_INPUT) !== null
}

/** An open dialog takes all keys. */
function isDialogOpen(): boolean {
  return document.querySelector('dialog[open]') !== null
}
