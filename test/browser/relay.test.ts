import { call, expect, openPage, test } from './fixture.ts'

test('a size that is too large for relay opens with gossip, and says why', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 5, params: { spread: 'relay' } })
  const size = page.getByRole('button', { name: '64 nodes' })
  await size.click()
  await expect(size).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByText('This cluster uses gossip. Relay runs with at most 24 nodes')).toBeVisible()
})
