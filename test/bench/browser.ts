import { type Browser, chromium, type Page } from '@playwright/test'
import { QUIET_ARGS } from '../../scripts/browser-args.mjs'

/** A Chromium that is as quiet as the one of the tests. */
export function launchBrowser(more: readonly string[] = []): Promise<Browser> {
  const executablePath = process.env.GOSSIP_BROWSER ?? '/usr/bin/chromium'
  return chromium.launch({ executablePath, args: [...QUIET_ARGS, ...more] })
}

/** Opens the page, and waits until its door is there. */
export async function openPage(page: Page, url: string): Promise<void> {
  // From another address, or the browser would only follow a fragment.
  await page.goto('about:blank')
  await page.goto(url)
  await page.locator('.position b').waitFor()
}
