/**
 * Fetching and compiling the page's scripts costs more than most tests do. So tests with the same options share a
 * browser context, and with it the caches. Each test still gets a new tab, empty storage and no permissions or routes.
 */
import { type BrowserContextOptions, test as base, type Page } from '@playwright/test'

/** A tab that stays open. Under `--process-per-site` the tests' tabs join its process, which has the compiled scripts. */
type Anchor = Page

export const test = base.extend<
  { readonly sharesContext: boolean; readonly _combinedContextOptions: BrowserContextOptions },
  { readonly anchors: Map<string, Anchor> }
>({
  sharesContext: [false, { option: true }],

  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
  anchors: [({}, use) => use(new Map()), { scope: 'worker' }],

  // `_combinedContextOptions` is the only fixture that has all of a test's options.
  async context({ context: fresh, sharesContext, browser, anchors, _combinedContextOptions: options }, use) {
    if (!sharesContext) return use(fresh)
    const key = JSON.stringify(options)
    let anchor = anchors.get(key)
    if (anchor === undefined) {
      anchor = await (await browser.newContext()).newPage()
      await anchor.goto('/favicon.svg')
      anchors.set(key, anchor)
    }
    const context = anchor.context()
    await anchor.evaluate(() => localStorage.clear())
    await context.clearPermissions()
    if (options.permissions) await context.grantPermissions(options.permissions)

    await use(context)

    for (const page of context.pages()) if (page !== anchor) await page.close()
    await context.unrouteAll({ behavior: 'ignoreErrors' })
    // Playwright's clock belongs to the context and cannot be removed.
    if (await anchor.evaluate(() => '__pwClock' in window)) {
      anchors.delete(key)
      await context.close()
    }
  },
})
