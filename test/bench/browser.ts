import { type Browser, chromium, type Page } from '@playwright/test'
import { QUIET_ARGS } from '../../scripts/testing/browser-args.mjs'

/** Launches Chromium with the same quiet flags as the tests. */
export function launchBrowser(more: readonly string[] = []): Promise<Browser> {
  const executablePath = process.env.GOSSIP_BROWSER ?? '/usr/bin/chromium'
  return chromium.launch({ executablePath, args: [...QUIET_ARGS, ...more] })
}

/** Opens the page and waits for its API. */
export async function openPage(page: Page, url: string): Promise<void> {
  // Navigate away first, or the browser would only change the fragment.
  await page.goto('about:blank')
  await page.goto(url)
  await page.locator('.position b').waitFor()
}
