/** Finds text that lies over other text or is too small to read: in HTML, in SVG and on canvases. */
import type { Page } from '@playwright/test'

/** Makes each canvas remember the texts on it. Call this before the page opens. */
export async function watchCanvasTexts(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const { prototype } = CanvasRenderingContext2D
    const after = (method, note) => {
      const original = prototype[method]
      prototype[method] = function (...args) {
        original.apply(this, args)
        this.canvas.texts ??= []
        note(this, this.canvas.texts, ...args)
      }
    }
    after('clearRect', (_, texts) => texts.splice(0))
    after('drawImage', (_, texts, source) => texts.push(...(source.texts ?? [])))
    after('fillText', (context, texts, text, x, y) => {
      const isUpright = context.getTransform().a === 0
      if (!isUpright) texts.push({ text, x, y, font: context.font, textAlign: context.textAlign })
    })
  })
}

export function illegibleTexts(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const MIN_PX = 10
    const texts = []
    /** Adds the part of a line's letters that its ancestors do not clip. */
    const add = (element, text, size, left, right, middle) => {
      let [top, bottom] = [middle - 0.4 * size, middle + 0.4 * size]
      if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return
      // These cover a part of the page on purpose, with a background of their own.
      const layer = element.closest('.toast, [popover], dialog, .lesson-foot, .lanes')
      for (let parent = element; parent; parent = parent.parentElement) {
        const { overflow, clipPath } = getComputedStyle(parent)
        if (clipPath === 'inset(50%)') return
        if (overflow === 'visible') continue
        const clip = parent.getBoundingClientRect()
        ;[left, right] = [Math.max(left, clip.left), Math.min(right, clip.right)]
        ;[top, bottom] = [Math.max(top, clip.top), Math.min(bottom, clip.bottom)]
      }
      if (right - left > 1 && bottom - top > 1) texts.push({ text, size, layer, left, right, top, bottom })
    }

    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const range = document.createRange()
    while (walker.nextNode()) {
      const { parentElement: element, data } = walker.currentNode
      if (data.trim() === '') continue
      const { a = 1, b = 0 } = element.getScreenCTM?.() ?? {}
      const size = Number.parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b)
      range.selectNodeContents(walker.currentNode)
      // A line with an ellipsis has a second box at the same height.
      const lines = new Map([...range.getClientRects()].map((box) => [box.top, box]))
      for (const { left, right, top, bottom } of lines.values())
        add(element, data, size, left, right, (top + bottom) / 2)
    }

    const ruler = document.createElement('canvas').getContext('2d')
    for (const canvas of document.querySelectorAll('canvas')) {
      const origin = canvas.getBoundingClientRect()
      for (const { text, x, y, font, textAlign } of canvas.texts ?? []) {
        const ink = Object.assign(ruler, { font, textAlign }).measureText(text)
        const size = Number(/([\d.]+)px/.exec(font)[1])
        const [left, right] = [x - ink.actualBoundingBoxLeft, x + ink.actualBoundingBoxRight]
        add(canvas, text, size, origin.x + left, origin.x + right, origin.y + y - 0.36 * size)
      }
    }

    const overlap = (a, b) =>
      a.layer === b.layer &&
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1
    const faults = texts.flatMap((one, at) => [
      ...(one.size < MIN_PX - 0.01 ? [`"${one.text}" is ${one.size.toFixed(1)} px`] : []),
      ...texts
        .slice(0, at)
        .filter((other) => overlap(one, other))
        .map((other) => `"${one.text}" lies over "${other.text}"`),
    ])
    return [...new Set(faults)]
  })
}
