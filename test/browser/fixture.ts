import { type ConsoleMessage, expect, type Page, test as plain, type WebError } from '@playwright/test'
import type { Playground } from '../../src/app/api/api.ts'
import { writeLink } from '../../src/session/share/link.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { some } from '../support/some.ts'
import { test as base } from './shard-limit.ts'

declare global {
  interface Window {
    readonly violations: string[]
  }
}

/** Whether a console message is a real error, rather than the result of a test blocking offline caching. */
export const isConsoleProblem = (message: ConsoleMessage): boolean =>
  ['error', 'warning'].includes(message.type()) &&
  !/^Service Worker registration blocked/.test(message.text())

/**
 * Removes the routes, so that requests pending for a finished page cannot fail the next test. This takes
 * effect immediately. The result is not awaited: it needs a response from every worker, and may only arrive
 * when the page closes.
 */
function letRoutesGo(page: Page): void {
  page.unrouteAll({ behavior: 'ignoreErrors' }).catch(() => undefined)
}

/** For tests that provoke errors or check the console themselves. Each has a fresh context. */
export const unwatched = plain.extend({
  async page({ page }, use) {
    await use(page)
    letRoutesGo(page)
  },
})

/** Monitors every page: a CSP violation, an error or a warning fails the test. */
export const test = base.extend<{ readonly watched: undefined }>({
  watched: [
    async ({ context }, use) => {
      const errors: string[] = []
      const script = await context.addInitScript(() => {
        // A popup keeps the window of its initial blank document, where this script has already run.
        if (Object.hasOwn(window, 'violations')) return
        const violations: string[] = []
        Object.defineProperty(window, 'violations', { value: violations })
        addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) =>
          violations.push(`${violatedDirective} ${blockedURI}`),
        )
      })
      const onConsole = (message: ConsoleMessage): void => {
        if (isConsoleProblem(message)) errors.push(message.text())
      }
      const onError = (error: WebError): void =>
        void errors.push(error.error().stack || String(error.error()))
      context.on('console', onConsole).on('weberror', onError)
      await use(undefined)
      for (const page of context.pages()) errors.push(...(await page.evaluate(() => window.violations ?? [])))
      context.off('console', onConsole).off('weberror', onError)
      await script.dispose()
      context.pages().forEach(letRoutesGo)
      expect(errors).toEqual([])
    },
    { auto: true },
  ],
})

/** The URL of the scenario with all defaults, which differs from the opening scenario. */
const USUAL = `/#run=${btoa('{"scenario":{}}')}`

/** Returns the URL fragment of a run. Opening it costs less than opening the page and then loading the scenario. */
export const linkTo = (scenario: object, view: object = {}): string =>
  writeLink('run', JSON.stringify({ rules: RULES_EDITION, scenario, ...view }))

/** Opens the page, and waits until its nodes run or, on Lessons and Experiments, until they show. */
export async function openPage(page: Page, address = USUAL): Promise<void> {
  await page.goto(address)
  await expect(page.locator('.position b:visible, .content > h2'), 'the page has started').toBeVisible()
  await waitForTypeface(page)
}

/** Text reflows when the typeface arrives. */
export async function waitForTypeface(page: Page): Promise<void> {
  await expect.poll(() => page.evaluate(() => document.fonts.size), { intervals: [30] }).toBe(1)
}

/** Withholds `pagehide`, so that a reload finds what a crash would have left. Playwright cannot reload a crashed tab. */
export async function crashOnReload(page: Page): Promise<void> {
  await page.addInitScript(() => addEventListener('pagehide', (event) => event.stopImmediatePropagation()))
}

/** Calls a command of the page's API. */
export function call<Name extends keyof Playground>(
  page: Page,
  name: Name,
  ...args: Parameters<Playground[Name]>
): ReturnType<Playground[Name]> {
  return page.evaluate(
    async ([command, given]) => {
      // A page that has just been reloaded has no API yet. One that has navigated away never gets it.
      const deadlineMs = performance.now() + 30_000
      while (window.playground === undefined) {
        if (performance.now() > deadlineMs)
          throw new Error(`window.playground is missing at ${location.href}`)
        await new Promise((done) => setTimeout(done, 20))
      }
      const api = window.playground[command as keyof Playground] as (...all: unknown[]) => Promise<unknown>
      return api(...(given as unknown[]))
    },
    [name, args] as const,
  ) as ReturnType<Playground[Name]>
}

/** Replaces the run with twelve nodes at tick 0, which have the opening run's settings. */
export async function loadTwelveNodes(page: Page): Promise<void> {
  const params = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
  await call(page, 'load', { nodes: 12, params })
}

/** Returns the other nodes' beliefs about a node. There must be at least one. */
export async function beliefsOf(page: Page, subject: number): Promise<readonly string[]> {
  const { beliefs } = await call(page, 'frame')
  return some(beliefs.filter((_, observer) => observer !== subject)).map((row) => row[subject] as string)
}

export { expect, type Page }
