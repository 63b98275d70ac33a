/** A hidden tab gets no animation frames, but its cluster must still start. */
const MAX_WAIT_MS = 500

/** Resolves once the element's first content is on screen, canvases included. */
export function afterFirstPaint(element: Element): Promise<void> {
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      observer.disconnect()
      setTimeout(resolve, MAX_WAIT_MS)
      // The first frame shows the elements, the second what was painted on them.
      requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)))
    })
    observer.observe(element, { childList: true })
  })
}
