import { call, expect, openPage, test } from './fixture.ts'

test('on a phone, the settings of Your turn take one row', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openPage(page, '/?lesson=patience&at=3-ask')
  await expect(page.getByRole('slider', { name: 'Timeout', exact: true })).toBeVisible()
  const select = await page.locator('.control-bar select').boundingBox()
  const chip = await page.locator('.control-bar .chip').boundingBox()
  expect(chip.y).toBeLessThan(select.y + select.height / 2)
  expect(chip.x + chip.width).toBeLessThanOrEqual(390)
})

test('a presented crash has one large figure, and the false positives in view below it', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openPage(page)
  await page.keyboard.press('p')
  await expect(page.locator('html')).toHaveAttribute('data-present', 'true')
  await page.locator('.actions .kill').click()
  await expect(page.locator('.trade-off dt')).toHaveText(['Detection so far'])
  await expect(page.locator('.small-figure')).toBeInViewport({ ratio: 1 })
})

for (const locale of ['en', 'zh'])
  test(`on a laptop, the header has the whole title and the settings in one low row (${locale})`, async ({
    page,
  }) => {
    await openPage(page, `/?locale=${locale}`)
    await expect(page.locator('.chip')).toBeVisible()
    for (const width of [1121, 1280, 1366, 1537]) {
      await page.setViewportSize({ width, height: 650 })
      const box = (selector) => page.locator(selector).boundingBox()
      expect((await box('.run-header')).height, `at ${width} px`).toBe(48)
      await expect(page.locator('h1')).toBeInViewport({ ratio: 0.99 })
      const chip = await box('.chip')
      expect(chip.x + chip.width, `at ${width} px`).toBeLessThanOrEqual((await box('header > .start-over')).x)
    }
  })

test('on the narrowest phone, the sizes that the guide offers leave Share free', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 568 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openPage(page, '/')
  await page.locator('[data-guide="start"] .next-message').click()
  await page.locator('[data-guide="merge"] .next-round').click()
  await page.locator('[data-guide="choose"] .graph-node[data-node="4"]').click()
  await page.locator('[data-guide="kill"] .actions .kill').click()
  await expect(page.locator('html')).toHaveAttribute('data-guide', 'wait')
  await call(page, 'step', 10)
  await expect(page.locator('html')).toHaveAttribute('data-next', 'larger')
  await expect(page.getByRole('button', { name: '12 nodes', exact: true })).toBeInViewport({ ratio: 0.99 })
  await page.locator('.share').click()
  await expect(page.getByRole('dialog')).toBeVisible()
})
