/**
 * Chromium reports a change of selection whenever a `select` appears or gets another value, and Orca then moves to it
 * as if it had the focus. So only the options of the focused one say that they are selected. The others keep their value.
 */

/** Watches every `select` of the page. Returns a function that stops. */
export function quietUnfocusedSelects(): () => void {
  const options = document.getElementsByTagName('option')
  const update = (): void => {
    for (const option of options) {
      const isSelected = option.closest('select') === document.activeElement ? null : 'false'
      if (option.ariaSelected !== isSelected) option.ariaSelected = isSelected
    }
  }
  const observer = new MutationObserver(update)
  observer.observe(document.body, { subtree: true, childList: true })
  document.addEventListener('focusin', update)
  update()
  return () => {
    observer.disconnect()
    document.removeEventListener('focusin', update)
  }
}
