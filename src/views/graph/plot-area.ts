/**
 * Measures the plot area, which is the part of the stage that the nodes may use, and the tools that float
 * over it.
 */
import { type Box, overlaps } from '../../ui/draw/geometry.ts'
import { createSizeObserver } from '../../ui/size-observer.ts'
import type { Viewport } from './layout/projection.ts'

const TOOLS = '[data-over-stage]'

/** Returns the boxes of the plot area and of the tools that overlap it, relative to the stage. */
export function measurePlotArea(element: HTMLElement): Pick<Viewport, 'plotArea' | 'tools'> {
  const plotArea = {
    x: element.offsetLeft,
    y: element.offsetTop,
    width: element.offsetWidth || 1,
    height: element.offsetHeight || 1,
  }
  const onScreen = element.getBoundingClientRect()
  const tools = [...document.querySelectorAll(TOOLS)].map((tool): Box => {
    const { x, y, width, height } = tool.getBoundingClientRect()
    return { x: x - onScreen.x + plotArea.x, y: y - onScreen.y + plotArea.y, width, height }
  })
  return {
    plotArea,
    tools: tools.filter((tool) => tool.width > 0 && tool.height > 0 && overlaps(tool, plotArea)),
  }
}

/**
 * Calls `onChange` when the plot area or a tool is resized, added or removed. Returns a function that stops
 * watching.
 */
export function watchPlotArea(element: HTMLElement, onChange: () => void): () => void {
  const page = element.closest('main') ?? document.body
  const sizes = createSizeObserver(onChange)
  const watchNewTools = (): void => {
    for (const tool of page.querySelectorAll(TOOLS)) sizes.observe(tool)
  }
  // Ignore the picture's own SVG, which changes on most frames.
  const children = new MutationObserver((changes) => {
    if (changes.some(({ target }) => target instanceof HTMLElement)) watchNewTools()
  })
  sizes.observe(element)
  children.observe(page, { childList: true, subtree: true })
  watchNewTools()
  return () => {
    sizes.disconnect()
    children.disconnect()
  }
}
