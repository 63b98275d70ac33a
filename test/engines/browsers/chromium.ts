/** Drives Chromium with Playwright, for the tests that it shares with the other engines. */
import { chromium } from '@playwright/test'
import { SHORT_VISIT_ARGS } from '../../../scripts/testing/browser-args.mjs'
import type { Browser } from './browser.ts'

export async function startChromium(
  executablePath: string,
): Promise<Pick<Browser, 'open' | 'run' | 'press' | 'click' | 'resize' | 'close'>> {
  const browser = await chromium.launch({ executablePath, args: SHORT_VISIT_ARGS })
  const page = await browser.newPage({ reducedMotion: 'reduce' })
  return {
    open: async (url) => void (await page.goto(url)),
    run: (what, ...args) => page.evaluate(`(${what})(...${JSON.stringify(args)})`),
    async press(...keys) {
      for (const key of keys) await page.keyboard.press(key)
    },
    click: (selector) => page.locator(selector).first().click(),
    resize: (width, height) => page.setViewportSize({ width, height }),
    close: () => browser.close(),
  }
}
