/**
 * Chromium reports a change of selection whenever a `select` appears or gets another value, and Orca then moves to it
 * as if it had the focus. So the options of such a `select` say that they are not selected until it gets the focus.
 */

/** Watches every `select` of the page. Returns a function that stops. */
export function quietUnfocusedSelects(): () => void {
  const selects = document.getElementsByTagName('select')
  /** The value that screen readers know. Those that are there already have been reported. */
  const known = new WeakMap([...selects].map((select) => [select, select.value]))
  const update = (): void => {
    for (const select of selects) {
      const hasFocus = select === document.activeElement
      if (!hasFocus && known.get(select) === select.value) continue
      if (hasFocus) known.set(select, select.value)
      else known.delete(select)
      const isSelected = hasFocus ? null : 'false'
      for (const option of select.options)
        if (option.ariaSelected !== isSelected) option.ariaSelected = isSelected
    }
  }
  // A new value is no mutation, but some text changes with it.
  const observer = new MutationObserver(update)
  observer.observe(document.body, { subtree: true, childList: true, characterData: true })
  const events = ['focusin', 'change']
  for (const name of events) document.addEventListener(name, update)
  return () => {
    observer.disconnect()
    for (const name of events) document.removeEventListener(name, update)
  }
}
