import { call, expect, openPage, test } from './fixture.ts'

test('a node and a cell show a tooltip on hover and by keyboard', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 20)
  await call(page, 'act', { kind: 'kill', node: 4 })
  await call(page, 'step', 1)
  const tip = page.locator('.tip')
  const node = page.locator('.graph-node').nth(2)
  // Keep moving the pointer until the tooltip code has loaded.
  const pointAt = async (text: RegExp): Promise<void> =>
    expect(async () => {
      await page.mouse.move(5, 5)
      const { x, y, width, height } = (await node.boundingBox()) as DOMRect
      await page.mouse.move(x + width / 2, y + height / 2)
      await expect(tip).toHaveText(text, { timeout: 500 })
    }).toPass()
  await pointAt(/^n2, up since the start; of the others, 10 believe it is alive/)
  await expect(tip).toBeInViewport({ ratio: 1 })
  await page.mouse.move(5, 5)
  await expect(tip).toHaveCount(0)
  await page.getByRole('tab', { name: 'Graph' }).focus()
  await expect(async () => {
    await page.keyboard.press('Tab')
    await expect(tip).toContainText('n0, up since the start', { timeout: 200 })
  }).toPass()
  await page.getByRole('tab', { name: 'Matrix' }).click()
  const grid = page.getByRole('grid')
  await grid.focus()
  await page.keyboard.press('ArrowRight')
  await expect(tip.filter({ hasText: 'n0 believes n1 is alive' })).toBeInViewport({ ratio: 1 })
})
