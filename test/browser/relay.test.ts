import { call, expect, openPage, test } from './fixture.ts'

test('a size that is too large for relay opens with gossip, and says why', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 5, params: { spread: 'relay' } })
  const size = page.getByRole('button', { name: '64 nodes' })
  await size.click()
  await expect(size).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByText('This cluster uses gossip. Relay runs with at most 24 nodes')).toBeVisible()
})

test('the experiment form says why relay cannot run a size', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 5, params: { spread: 'relay' } })
  await page.getByText('Experiments', { exact: true }).first().click()
  await page.locator('a[href*="custom"]').click()
  await page.getByLabel('Values').fill('8 32')
  await page.getByRole('button', { name: 'Measure', exact: true }).click()
  await expect(page.locator('.measure-form').getByRole('alert')).toContainText(
    'Relay runs with at most 24 nodes',
  )
})
