/**
 * Listens for keys, names them across layouts, and decides whether the page or the focused element gets each.
 */

/** Whether the focus was last moved by a click, and not by Tab. */
let clicked = false

/**
 * Listens for keys on the window. `commandOf` returns a key's command, or null. Returns a function that stops listening.
 */
export function addKeyListener(
  commandOf: (event: KeyboardEvent, key: string) => (() => void) | null,
): () => void {
  let taken: string | null = null
  const handle = (event: KeyboardEvent, isTaken: (key: string) => boolean): void => {
    const key = keyName(event)
    const hasAlt = event.altKey && !isTypedWithAlt(event)
    if (event.defaultPrevented || hasAlt || isForSlider(event) || !isTaken(key)) return
    const command = commandOf(event, clickerKeyOf(event) ?? key)
    if (command === null) return
    event.preventDefault()
    event.stopPropagation()
    taken = event.key
    command()
  }
  const controller = new AbortController()
  const [capturing, bubbling] = [{ capture: true, signal: controller.signal }, { signal: controller.signal }]
  const onMouseDown = (): void => {
    clicked = true
  }
  window.addEventListener('mousedown', onMouseDown, capturing)
  window.addEventListener(
    'keydown',
    (event) => {
      if (event.key === 'Tab') clicked = false
      handle(event, (key) => isForPage(event, key))
    },
    capturing,
  )
  window.addEventListener('keydown', (event) => handle(event, (key) => isLeftToPage(event, key)), bubbling)
  // Some browsers activate a button on keyup even if keydown was prevented.
  window.addEventListener(
    'keyup',
    (event) => {
      if (event.key === taken) event.preventDefault()
      taken = null
    },
    capturing,
  )
  return () => controller.abort()
}

/** Many layouts need Option for a bracket, or AltGr, which Windows reports as Ctrl and Alt. */
export function isTypedWithAlt({ altKey, key }: Pick<KeyboardEvent, 'altKey' | 'key'>): boolean {
  return altKey && (key === '[' || key === ']')
}

/** Symbols that other layouts put elsewhere, by their physical key on the layout that the help describes. */
const KEYS_BY_CODE: Readonly<Record<string, string>> = { BracketLeft: '[', BracketRight: ']' }

/**
 * Returns a key's name for command lookup: its character or, on a non-Latin layout, its physical position.
 * Returns an empty string while an input method is composing.
 */
export function keyName({
  key,
  code,
  isComposing,
}: Pick<KeyboardEvent, 'key' | 'code' | 'isComposing'>): string {
  if (isComposing) return ''
  if (key.length > 1) return key
  const isLatin = key <= '\u024f'
  const [, letter] = /^Key(.)$/.exec(code) ?? []
  return (isLatin ? key : (letter ?? KEYS_BY_CODE[code] ?? key)).toLowerCase()
}

/** A presenter's clicker sends these. The presenter is far from the screen and cannot see the focus. */
const CLICKER = /^Page(Up|Down)$/

const PAGE_KEYS_BY_ARROW: Readonly<Record<string, string>> = { ArrowDown: 'PageDown', ArrowUp: 'PageUp' }

/** Some clickers send Up and Down instead. Returns the Page key that one of those stands for in a presentation. */
function clickerKeyOf({ key, shiftKey, isComposing }: KeyboardEvent): string | undefined {
  return isPresenting() && !shiftKey && !isComposing ? PAGE_KEYS_BY_ARROW[key] : undefined
}

function isPresenting(): boolean {
  return document.documentElement.dataset.present === 'true'
}

const SLIDER = '[type=range], [role=slider]'

/**
 * Whether a Page key belongs to the focused slider. It does not in a presentation, or after a click on a slider that
 * does not keep the arrow keys either, such as the timeline.
 */
function isForSlider({ key, target }: KeyboardEvent): boolean {
  if (!CLICKER.test(key) || isPresenting() || !(target instanceof Element)) return false
  return target.matches(SLIDER) && (!clicked || target.matches(NAVIGABLE))
}

/** In an open lesson, the clicker steps through the lesson. */
const LESSON_STEPPER = '[data-led]'

/** After a click on the code's step buttons, Up and Down go on stepping by lines. */
const LINE_STEPPER = '.step-buttons'

/** Text inputs keep all keys. One in a shadow root is hidden from the window, so its host is marked. */
const TEXT_INPUT = 'textarea, [data-text-input], input:not([type=range], [type=checkbox], [type=radio])'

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

/**
 * Whether the page takes a key before the focused element sees it. After a click, keys still control the run; only
 * Tab hands them to an element.
 */
function isForPage(event: KeyboardEvent, key: string): boolean {
  if (isDialogOpen()) return false
  if (lessonStepOf(event) !== 0 && document.querySelector(LESSON_STEPPER) !== null) return false
  return CLICKER.test(key) || (clicked && isFreeAfterClick(event, key))
}

/** Returns 1 or -1 if a key steps through a lesson. Some clickers send arrows, which count in a presentation. */
export function lessonStepOf(event: KeyboardEvent): number {
  const { key, target, shiftKey, altKey, ctrlKey, metaKey } = event
  if (isDialogOpen() || isForSlider(event) || shiftKey || altKey || ctrlKey || metaKey) return 0
  const isArrow =
    key.startsWith('Arrow') &&
    isPresenting() &&
    !isHandledByFocus(event, key) &&
    !(target instanceof Element && target.closest(NAVIGABLE))
  const isUpOrDown = clickerKeyOf(event) !== undefined && clicked && isFreeAfterClick(event, key)
  if (!isArrow && !isUpOrDown && !CLICKER.test(key)) return 0
  return /Down|Right/.test(key) ? 1 : -1
}

/** Whether the clicked element has no use for a key. */
function isFreeAfterClick(event: KeyboardEvent, key: string): boolean {
  const { target, shiftKey } = event
  // Escape closes whatever opened last, and Shift with an arrow moves the clicked element.
  if (key === 'Escape' || (shiftKey && key.startsWith('Arrow'))) return false
  const isIn = (selector: string): boolean => target instanceof Element && target.closest(selector) !== null
  if (isIn(TEXT_INPUT)) return false
  if (clickerKeyOf(event) !== undefined) return !isIn(LINE_STEPPER)
  return !(NAVIGATION_KEYS.test(key) && isIn(NAVIGABLE))
}

/** Presentation mode can be toggled in a dialog too. */
const PRESENT = 'p'

/** Whether an unhandled key goes to the page rather than to the browser's default action. */
function isLeftToPage(event: KeyboardEvent, key: string): boolean {
  if (isDialogOpen() && key !== PRESENT) return false
  // Escape closes an open menu, wherever the focus is.
  if (key === 'Escape' && document.querySelector('.menu:popover-open')) return false
  return !isHandledByFocus(event, key)
}

/** Whether the focused element handles a key natively. */
function isHandledByFocus({ target }: KeyboardEvent, key: string): boolean {
  if (!(target instanceof Element)) return false
  const isHandled = NATIVE.some(([selector, keys]) => keys.test(key) && target.closest(selector) !== null)
  return isHandled || target.closest(TEXT_INPUT) !== null
}

/** An open dialog takes all keys. */
function isDialogOpen(): boolean {
  return document.querySelector('dialog[open]') !== null
}
