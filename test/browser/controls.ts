/** The controls that are behind a menu. They are found by position, so that this works in any language. */
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, type Frame, type Locator, type Page } from '@playwright/test'
import { SPEEDS } from '../../src/session/player/player-state.ts'

export const MENU_VIEWS = ['spread', 'code', 'table']
export const VIEW_NAMES = ['graph', 'matrix', 'space-time', ...MENU_VIEWS]

/** Opens a view from its tab or from the More menu. */
export async function showView(page: Page | Frame, view: string, place: 'first' | 'second' = 'first') {
  const head = page.locator(`.head-${place}`)
  await head.locator('.more-views').waitFor()
  const entry = head.locator(`.views-menu [value="${view}"]`)
  if ((await entry.count()) === 0)
    return head.locator(`#${place === 'first' ? 'tab' : 'beside'}-${view}`).click()
  await head.locator('.more-views').click()
  await entry.click()
}

export async function startComparing(page: Page) {
  await page.locator('.compare-button').waitFor({ state: 'attached' })
  if (await page.locator('.views-menu .compare-button').count())
    await page.locator('.head-first .more-views').click()
  await page.locator('.compare-button').click()
}

/** Compares the run with another timeout, from the chooser's form. That starts a race. */
export async function compareTimeout(page: Page, seconds: number) {
  await startComparing(page)
  await page.getByText('Change something else').click()
  await page.getByLabel('What if this were different').selectOption('tFailMs')
  await page.getByLabel('Value').fill(String(seconds))
  await page.getByLabel('Value').press('Enter')
}

export async function toggleSecondView(page: Page) {
  await page.locator('.head-first .more-views').click()
  await page.getByRole('button', { name: 'Second view' }).click()
}

export async function switchToChinese(page: Page | Frame) {
  await page.locator('.page-menu-button').click()
  await page.getByRole('button', { name: '中文' }).click()
}

const PAGES = ['playground', 'lessons', 'experiments'] as const

/** Follows a link of the navigation. */
export async function showPage(page: Page | Frame, name: (typeof PAGES)[number]) {
  // On a phone the playground has the links in its menu.
  if (await page.locator('.page-menu:not(:popover-open) .navigation').count())
    await page.locator('.page-menu-button').click()
  await page.locator('.navigation > *').nth(PAGES.indexOf(name)).click()
}

/** Opens the list of exercises, challenges and coding tasks. */
export async function showPractice(page: Page) {
  await showPage(page, 'lessons')
  await page.getByRole('link', { name: 'Terms and practice' }).first().click()
}

/** Opens the form for a custom experiment. */
export async function openExperimentForm(page: Page) {
  await showPage(page, 'experiments')
  await page.locator('.cards a[href*="at=custom"]').click()
}

/** Expects what Start over gives: five healthy nodes in round 4, and the guide's first prompt. */
export async function expectOpening(page: Page) {
  await expect(page.locator('.position b')).toHaveText(/^\D+4\D*$/)
  await expect(page.locator('.graph-node')).toHaveCount(5)
  // The guide has this step only under the opening's settings, without faults.
  await expect(page.locator('html')).toHaveAttribute('data-guide', 'start')
  await expect(page.locator('.guide')).toBeVisible()
}

/** Opens Share, and unfolds the parts with these headings. */
export async function openShare(page: Page, ...parts: readonly string[]) {
  await page.locator('.share').click()
  for (const part of parts) await page.locator('.share-part > summary', { hasText: part }).click()
}

/** Sets the speed of playback, without moving the focus, and also where the layout hides the menu. */
export async function setSpeed(page: Page, roundsPerSecond: number) {
  await page.locator('select.speed').selectOption({ index: SPEEDS.indexOf(roundsPerSecond) }, { force: true })
}

/** Skips the rest of a lesson's run, unless it has reached its answer already. */
export async function skipToAnswer(page: Page | Frame) {
  const skip = page.locator('.lesson-foot:has([role=status]) .quiet')
  const answer = page.locator('.lesson-happened')
  await expect(skip.or(answer)).toBeVisible()
  await skip.evaluateAll(([button]: HTMLElement[]) => button?.click())
  await expect(answer).toBeVisible()
}

/** Longer than the pause within a double tap, whose second tap the page ignores on a button that has changed. */
const DOUBLE_TAP_MS = 500

/** Taps a control that may be in the place of the last tap. */
export async function tapAgain(control) {
  await control.page().waitForTimeout(DOUBLE_TAP_MS)
  await control.tap()
}

/** Returns a function that taps a button. Unlike `tapAgain`, it counts the time since its last tap as part of the pause. */
export function tapperOf(button: Locator): () => Promise<void> {
  let pause = Promise.resolve()
  return async () => {
    await pause
    await button.tap()
    pause = sleep(DOUBLE_TAP_MS)
  }
}
