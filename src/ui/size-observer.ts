/** Observes the sizes of elements, also in an iframe that is out of sight, where a `ResizeObserver` reports nothing. */

export interface SizeObserver {
  observe(element: Element): void
  disconnect(): void
}

const checks = new Set<() => void>()

/** Calls `onResize` when an element is first observed, and whenever one changes its size. */
export function createSizeObserver(onResize: () => void): SizeObserver {
  const elements = new Set<Element>()
  const observer = new ResizeObserver(onResize)
  let checkedSizes = ''
  const check = (): void => {
    const sizes = [...elements].map(({ clientWidth, clientHeight }) => [clientWidth, clientHeight]).join()
    if (sizes !== checkedSizes) onResize()
    checkedSizes = sizes
  }
  checks.add(check)
  return {
    observe(element) {
      // Observing it again would report it again.
      if (!elements.has(element)) observer.observe(element)
      elements.add(element)
    },
    disconnect() {
      observer.disconnect()
      checks.delete(check)
    },
  }
}

/** Measures the observed elements now, and reports those that have changed since the last call. */
export function reportSizes(): void {
  for (const check of checks) check()
}
