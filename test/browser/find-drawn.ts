import type { Page } from '@playwright/test'

/** Returns a point of the graph's canvas where the pointer is over a message or a link. */
export function findDrawn(page: Page, kind: 'message' | 'link'): Promise<{ x: number; y: number }> {
  return page.locator('.graph').evaluate((graph: HTMLElement, wanted) => {
    const { left, top, width, height } = graph.getBoundingClientRect()
    // Each point costs a hit test, and a coarse grid usually finds one.
    for (const stride of [48, 16, 4])
      for (let x = left + 8; x < left + width; x += stride)
        for (let y = top + 8; y < top + height; y += stride) {
          if (document.elementFromPoint(x, y)?.tagName !== 'CANVAS') continue
          const place = { clientX: x, clientY: y, pointerType: 'mouse', bubbles: true }
          graph.dispatchEvent(new PointerEvent('pointermove', place))
          if (graph.dataset.over === wanted) return { x, y }
        }
    throw new Error(`No ${wanted} is drawn.`)
  }, kind)
}
