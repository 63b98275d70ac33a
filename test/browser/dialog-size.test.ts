import type { Locator } from '@playwright/test'
import { expect, openPage, type Page, test } from './fixture.ts'

/** Holds back matching requests until the returned function is called. */
async function holdBack(page: Page, url: RegExp): Promise<() => void> {
  let release = (): void => {}
  const gate = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(url, async (route) => {
    await gate
    await route.continue()
  })
  return release
}

const boxesOf = async (locator: Locator) => Promise.all((await locator.all()).map((one) => one.boundingBox()))

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
])
  test.describe(`${viewport.width} pixels wide`, () => {
    test.use({ viewport })

    test('the controls of an experiment stay in place while its results arrive', async ({ page }) => {
      const release = await holdBack(page, /sweep\.worker/)
      await openPage(page, '/?page=experiments')
      await page.getByRole('link', { name: /^How many nodes does a rumour miss/ }).click()
      await expect(page.getByText('0 of 160 runs')).toBeVisible()
      const controls = page.locator('.measure :is(.measure-progress button, select, summary)')
      const before = await boxesOf(controls)
      expect(before).toHaveLength(4)
      release()
      await expect(page.getByText('160 runs, done.')).toBeVisible({ timeout: 60_000 })
      expect(await boxesOf(controls)).toEqual(before)
    })
  })
