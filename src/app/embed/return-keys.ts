/** A frame that has been clicked gets every key, including those of the clicker that drives the slides around it. */

/** Makes Escape move the focus to the host page, unless the key has something to close. */
export function returnKeysOnEscape(): void {
  if (parent === window) return
  addEventListener('keydown', ({ key, target, isComposing }) => {
    if (key !== 'Escape' || isComposing || document.querySelector('dialog[open], .menu:popover-open')) return
    // In the code editor, Escape frees the Tab key.
    if (target instanceof Element && target.closest('[data-text-input]')) return
    // The SCORM package's launch page has no use for keys.
    if (!frameElement?.hasAttribute('data-keeps-keys')) parent.focus()
  })
}
