/** Whose a key is: the page's, or that of what has the focus. */

/** A clicker's two keys. Whoever holds one stands far from the page, and does not see where the focus is. */
const CLICKER = /^Page(Up|Down)$/

/** Where a lesson is open, the clicker leads through it. */
const LED = '[data-led]'

/** Where one types, every key is a letter or moves among letters. */
const TEXT = 'textarea, [contenteditable], input:not([type=range], [type=checkbox], [type=radio])'

/** Where one clicks on a thing to walk on from it, or to change it, the keys for that stay. */
const WALKED = '[data-walked]'
const WALKING = /^(Arrow.*|Home|End|Delete|Backspace|[-+=])$/

/** What browsers themselves do with a key. */
const NATIVE: readonly (readonly [selector: string, keys: RegExp])[] = [
  ['button, a, summary, [type=checkbox], [type=radio]', /^ $/],
  ['[type=range], [type=radio]', /^(Arrow.*|Home|End)$/],
  // A letter looks for an entry.
  ['select', /^(.|Arrow.*|Home|End)$/],
]

/**
 * Whether the page takes a key before anything else sees it. Who has clicked on something goes on watching the run: only
 * the Tab key brings the focus somewhere for the keys' sake.
 */
export function isForPage(event: KeyboardEvent, key: string, clicked: boolean): boolean {
  if (isCovered()) return false
  if (CLICKER.test(key)) return document.querySelector(LED) === null
  return clicked && isFreeAfterClick(event, key)
}

/** Whether what was clicked on has no use for a key. */
export function isFreeAfterClick({ target, shiftKey }: KeyboardEvent, key: string): boolean {
  // Escape closes what was opened last, and with Shift the arrows move what was clicked.
  if (key === 'Escape' || (shiftKey && key.startsWith('Arrow'))) return false
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null
  return !isIn(TEXT) && !(WALKING.test(key) && isIn(WALKED))
}

/** A class is shown what lies over the page, too, and large. */
const PRESENT = 'p'

/** Whether a key that nothing has taken is for the page: the browser may still do something with it. */
export function isLeftToPage(event: KeyboardEvent, key: string): boolean {
  if (isCovered() && key !== PRESENT) return false
  // Escape closes a menu that is open, wherever the focus is.
  if (key === 'Escape' && document.querySelector(':popover-open')) return false
  return !isKeptByFocus(event, key)
}

/** Whether what has the focus does something with a key by itself. */
export function isKeptByFocus({ target }: KeyboardEvent, key: string): boolean {
  if (!(target instanceof Element)) return false
  const isKept = NATIVE.some(([selector, keys]) => keys.test(key) && target.closest(selector) !== null)
  return isKept || target.closest(TEXT) !== null
}

/** A dialog that lies over the page has all keys. */
function isCovered(): boolean {
  return document.querySelector('dialog[open]') !== null
}
