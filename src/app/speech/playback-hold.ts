/**
 * Keeps playback from drowning a screen reader, which must work through every change to the page before it answers a
 * key. Once a block marked `data-hold` changes, it is hidden from screen readers until the pause, and they get a copy
 * that stands still. Both happen in the block's shadow root, so React and the style sheets see no difference.
 */

/** A block must be an element that can have a shadow root, such as `div`, `section` or `span`. */
const BLOCK = '[data-hold]'

/** In a copy these are only their names. Tab still reaches the originals. */
const CONTROLS = 'button, a, input, select, textarea, summary, svg, [role=slider]'

const CHANGES: MutationObserverInit = {
  subtree: true,
  childList: true,
  characterData: true,
  attributeFilter: ['aria-label', 'aria-valuetext', 'aria-valuenow', 'title', 'disabled'],
}

/** A view that is opened during playback fills in stages, so a block that has grown by this factor is copied again. */
const GROWTH = 1.5

interface Shadow {
  /** Wraps the slot that shows the block's own content, because a slot may not have ARIA attributes. */
  readonly original: HTMLElement
  readonly copy: HTMLElement
}

/** A shadow root cannot be removed, so it serves each later playback too. */
const shadows = new WeakMap<Element, Shadow>()

/** Holds the blocks that change from now on, except the one with the focus. Returns a function that releases them. */
export function holdChangingBlocks(): () => void {
  /** The number of elements that each block had when it was copied. */
  const held = new Map<Element, number>()
  const hold = (block: Element): void => {
    const { original, copy } = shadowOf(block)
    copy.replaceChildren(...copyChildren(block))
    original.ariaHidden = 'true'
    held.set(block, sizeOf(block))
  }
  const release = (block: Element): void => {
    const { original, copy } = shadowOf(block)
    original.ariaHidden = null
    copy.replaceChildren()
    held.delete(block)
  }
  const releaseFocused = (): void => [...held.keys()].filter(hasFocusInside).forEach(release)
  const observer = new MutationObserver((records) => {
    for (const { target, type } of records) {
      const block = (target instanceof Element ? target : target.parentElement)?.closest(BLOCK)
      if (!block || hasFocusInside(block)) continue
      const size = held.get(block)
      if (size === undefined || (type === 'childList' && sizeOf(block) > GROWTH * size)) hold(block)
    }
  })
  observer.observe(document.body, CHANGES)
  document.addEventListener('focusin', releaseFocused)
  return () => {
    observer.disconnect()
    document.removeEventListener('focusin', releaseFocused)
    for (const block of held.keys()) release(block)
  }
}

function sizeOf(block: Element): number {
  return block.getElementsByTagName('*').length
}

function hasFocusInside(block: Element): boolean {
  return block !== document.activeElement && block.contains(document.activeElement)
}

function shadowOf(block: Element): Shadow {
  const known = shadows.get(block)
  if (known) return known
  const shadow = { original: document.createElement('div'), copy: document.createElement('div') }
  const slot = shadow.original.appendChild(document.createElement('slot'))
  for (const { style } of [shadow.original, slot]) style.cssText = 'all: inherit; display: contents'
  shadow.copy.style.cssText =
    'position: fixed; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; user-select: none'
  block.attachShadow({ mode: 'closed' }).append(shadow.original, shadow.copy)
  shadows.set(block, shadow)
  return shadow
}

function copyChildren(parent: Element): Node[] {
  const isFolded = parent.matches('details:not([open])')
  // The editor is in an open shadow root. Those of the blocks are closed.
  return [...(parent.shadowRoot ?? parent).childNodes].flatMap((child) => {
    if (!(child instanceof Element)) return child.cloneNode()
    return isFolded && child.localName !== 'summary' ? [] : (copyElement(child) ?? [])
  })
}

/** Copies what a screen reader finds in an element, with its tables, lists and headings. */
function copyElement(element: Element): HTMLElement | null {
  const { display, visibility } = getComputedStyle(element)
  if (display === 'none' || visibility === 'hidden' || element.ariaHidden === 'true') return null
  const isPlain = element.matches(`${CONTROLS}, details, output`) || !(element instanceof HTMLElement)
  // An editor becomes plain text too, but keeps its content.
  const isText = isPlain || element.hasAttribute('contenteditable')
  const copy = isText ? document.createElement('span') : (element.cloneNode() as HTMLElement)
  for (const name of ['tabindex', 'aria-live', 'popover']) copy.removeAttribute(name)
  // No style sheet reaches the copy, and words that only the layout separates would run together.
  copy.style.display = display
  copy.append(...(isPlain && element.ariaLabel ? [element.ariaLabel] : copyChildren(element)))
  return copy
}
