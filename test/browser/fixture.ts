import { test as base, type ConsoleMessage, expect, type Page } from '@playwright/test'
import type { Playground } from '../../src/app/api/api.ts'
import { some } from '../support/some.ts'

declare global {
  interface Window {
    readonly violations: string[]
  }
}

/** What the page complains of, and not that a test keeps it from being kept. */
export const isComplaint = (message: ConsoleMessage): boolean =>
  ['error', 'warning'].includes(message.type()) &&
  !/^Service Worker registration blocked/.test(message.text())

/**
 * What is still being fetched for a page that nobody looks at any more would fail the next test. That is prevented at
 * once. The answer is not waited for: it needs one of every worker, and may only come when the page is closed.
 */
function letRoutesGo(page: Page): void {
  page.unrouteAll({ behavior: 'ignoreErrors' }).catch(() => undefined)
}

/** Every page of these tests is watched: a breach of the policy, an error or a warning fails the test. */
export const test = base.extend<{ readonly watched: undefined }>({
  watched: [
    async ({ context }, use) => {
      const complaints: string[] = []
      await context.addInitScript(() => {
        const violations: string[] = []
        Object.defineProperty(window, 'violations', { value: violations })
        addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) =>
          violations.push(`${violatedDirective} ${blockedURI}`),
        )
      })
      context.on('console', (message) => {
        if (isComplaint(message)) complaints.push(message.text())
      })
      context.on('weberror', (error) => complaints.push(String(error.error())))
      await use(undefined)
      for (const page of context.pages())
        complaints.push(...(await page.evaluate(() => window.violations ?? [])))
      context.pages().forEach(letRoutesGo)
      expect(complaints).toEqual([])
    },
    { auto: true },
  ],
})

/** The address of the scenario in which everything is as usual, which is not the one that the page opens with. */
const USUAL = `/#run=${btoa('{"scenario":{}}')}`

/** Opens the page, and waits until its workers run. */
export async function openPage(page: Page, address = USUAL): Promise<void> {
  await page.goto(address)
  await expect(page.locator('.position b'), 'the cluster has started').toBeVisible()
}

/** Calls a command of the page's door. */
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

/** What the others believe of a node; there is one of them at least. */
export async function beliefsOf(page: Page, subject: number): Promise<readonly string[]> {
  const { beliefs } = await call(page, 'frame')
  return some(beliefs.filter((_, observer) => observer !== subject)).map((row) => row[subject] as string)
}

export { expect, type Page }
