import type { Page } from '@playwright/test'

/** Waits until the page has drawn this many frames: the way to show that something does not happen while it draws. */
export function waitForFrames(page: Page, count: number): Promise<void> {
  return page.evaluate(async (frames) => {
    for (let i = 0; i < frames; i++) await new Promise(requestAnimationFrame)
  }, count)
}

/** Waits until the graph's layout has come to rest: no node has moved for twenty frames. */
export function waitForLayout(page: Page): Promise<void> {
  return page.evaluate(async () => {
    const positions = () =>
      JSON.stringify(
        [...document.querySelectorAll('.graph-node')].map((node) => node.getBoundingClientRect()),
      )
    const deadlineMs = performance.now() + 30_000
    for (let still = 0; still < 20;) {
      if (performance.now() > deadlineMs) throw new Error('The graph does not come to rest.')
      const before = positions()
      await new Promise(requestAnimationFrame)
      still = positions() === before && !document.querySelector('.graph[data-moving]') ? still + 1 : 0
    }
  })
}
