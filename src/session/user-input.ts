/** Calls `listener` whenever a person uses the page, before the page's own handlers. */
export function onUserInput(page: EventTarget, listener: () => void): void {
  for (const type of ['pointerdown', 'click', 'keydown', 'input', 'drop'])
    page.addEventListener(type, listener, { capture: true })
}
