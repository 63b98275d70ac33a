/** A monkey tester: seeded random key presses, clicks, drags, scrolls and touches anywhere on the page. */
import type { CDPSession, Page } from '@playwright/test'
import { createRng, type Rng } from '../../src/sim/core/math/rng.ts'
import { showPage, showView } from './controls.ts'

export interface Monkey {
  /** Performs the event with this number. The same number always attempts the same event. */
  act(number: number): Promise<void>
  /** Performs a few scripted steps by mouse and keyboard, so that a slow machine also makes progress. */
  stroll(number: number): Promise<void>
}

interface Point {
  readonly x: number
  readonly y: number
}

const KEYS = [
  'Tab',
  'Shift+Tab',
  'Enter',
  ' ',
  'Escape',
  'ArrowLeft',
  'ArrowRight',
  'ArrowUp',
  'ArrowDown',
  'Shift+ArrowRight',
  'Alt+ArrowLeft',
  'Home',
  'End',
  'PageUp',
  'PageDown',
  'Delete',
  'Backspace',
  'Control+z',
  'Shift+F10',
  'ContextMenu',
  'j',
  'k',
  'l',
  'n',
  'r',
  'v',
  'b',
  'f',
  'x',
  '[',
  ']',
  '.',
  '?',
  '+',
  '-',
  '0',
  '1',
  '2',
  '5',
  'a',
]
const LONG_MS = 600
const STROLL_STRIKES = 4
const STROLL_ROUNDS = 8

/** Returns the centre points of the usable controls in the window. */
function controlsOf(page: Page): Promise<readonly Point[]> {
  return page.evaluate(() => {
    const all = document.querySelectorAll<HTMLElement>(
      'a[href], button, select, input, summary, label, [tabindex="0"], .grip',
    )
    const scope = document.querySelector('dialog[open]') ?? document.body
    return [...all].flatMap((element) => {
      if (!scope.contains(element)) return []
      const { left, top, width, height } = element.getBoundingClientRect()
      const x = left + width / 2
      const y = top + height / 2
      const seen = width > 0 && x > 0 && y > 0 && x < innerWidth && y < innerHeight
      return seen && element.checkVisibility({ visibilityProperty: true }) ? [{ x, y }] : []
    })
  })
}

/** Returns from the Lessons or Experiments page, if one of them is showing. */
export async function returnToPlayground(page: Page): Promise<void> {
  if (await page.locator('.content-page').isVisible()) await showPage(page, 'playground')
}

/** Creates a seeded monkey for a page. */
export function createMonkey(page: Page, touch: CDPSession, seed: number): Monkey {
  const size = page.viewportSize() ?? { width: 0, height: 0 }
  const anywhere = (rng: Rng): Point => ({ x: rng.below(size.width), y: rng.below(size.height) })
  /** Picks a point, usually on a control. */
  const somewhere = async (rng: Rng): Promise<Point> => {
    const controls = rng.below(5) > 0 ? await controlsOf(page) : []
    return controls[rng.below(Math.max(1, controls.length))] ?? anywhere(rng)
  }
  /** Injects a fault. The target is selected first, after closing anything that could cover it. */
  const strike = async (rng: Rng): Promise<void> => {
    for (let i = 0; i < 3; i++) await page.keyboard.press('Escape')
    await returnToPlayground(page)
    // Read them all at once: a cluster that is being replaced may have fewer nodes a moment later.
    const middles = await page.locator('.graph-node').evaluateAll((nodes) =>
      nodes
        .map((node) => node.getBoundingClientRect())
        .filter(({ width }) => width > 0)
        .map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 })),
    )
    const middle = middles[rng.below(Math.max(1, middles.length))]
    if (middle) await page.mouse.click(middle.x, middle.y)
    await page.keyboard.press('Delete')
  }
  const touchAt = async (at: Point, ms: number): Promise<void> => {
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [at] })
    if (ms > 0) await page.waitForTimeout(ms)
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  }
  const drag = async (from: Point, to: Point, ends: boolean): Promise<void> => {
    await page.mouse.move(from.x, from.y)
    await page.mouse.down()
    await page.mouse.move(to.x, to.y, { steps: 4 })
    // Sometimes cancel.
    if (!ends) await page.keyboard.press('Escape')
    await page.mouse.up()
  }
  const rngOf = (number: number, purpose: string): Rng =>
    createRng(seed, number & 0x3fff, number >>> 14, purpose)
  return {
    async stroll(number) {
      const rng = rngOf(number, 'stroll')
      await showView(page, 'graph')
      for (let i = 0; i < STROLL_STRIKES; i++) await strike(rng)
      for (let i = 0; i < STROLL_ROUNDS; i++) await page.keyboard.press('PageDown')
    },
    async act(number) {
      const rng = rngOf(number, 'monkey')
      const what = rng.below(100)
      if (what < 36) {
        const { x, y } = await somewhere(rng)
        await page.mouse.click(x, y)
      } else if (what < 46) {
        const { x, y } = await somewhere(rng)
        await page.mouse.click(x, y, { button: 'right' })
      } else if (what < 58) await touchAt(await somewhere(rng), 0)
      else if (what < 61) await touchAt(anywhere(rng), LONG_MS)
      else if (what < 69) await drag(await somewhere(rng), anywhere(rng), rng.below(4) > 0)
      else if (what < 73) await page.mouse.wheel(rng.below(400) - 200, rng.below(800) - 400)
      else if (what < 76) await page.mouse.dblclick((await somewhere(rng)).x, (await somewhere(rng)).y)
      else if (what < 80) await strike(rng)
      else await page.keyboard.press(KEYS[rng.below(KEYS.length)] as string)
    },
  }
}
