import { call, expect, openPage, test } from './fixture.ts'

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
])
  test(`at ${viewport.width} px every menu opens beside its button, inside the window`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await openPage(page)
    for (const node of [1, 2]) await call(page, 'act', { kind: 'kill', node })
    await call(page, 'step', 1)
    const buttons = page.locator('button:has(+ .menu):visible')
    await expect.poll(() => buttons.count()).toBeGreaterThanOrEqual(5)
    for (const button of await buttons.all()) {
      await button.click()
      const menu = page.locator('.menu:popover-open')
      await expect(menu).toBeInViewport({ ratio: 1 })
      await expect(async () => {
        const [anchor, box] = [await button.boundingBox(), await menu.boundingBox()]
        const gap = Math.max(box.y - anchor.y - anchor.height, anchor.y - box.y - box.height)
        expect(gap).toBeGreaterThan(0)
        expect(gap).toBeLessThan(8)
        expect(box.x).toBeLessThan(anchor.x + anchor.width)
        expect(box.x + box.width).toBeGreaterThan(anchor.x)
      }).toPass({ timeout: 5000 })
      await page.keyboard.press('Escape')
    }
  })

test('an error leaves the side panel uncovered', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 650 })
  await openPage(page, '/#run=eyJzY2VuYXJpbyI6eyJub2')
  const notice = await page.getByRole('alert').boundingBox()
  const panel = await page.locator('aside').boundingBox()
  expect(notice.x + notice.width).toBeLessThanOrEqual(panel.x)
})
