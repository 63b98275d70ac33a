/** Topologies and the indicators of completeness and accuracy. */
import { readLink } from '../../src/session/share/link.ts'
import { violations } from './axe.ts'
import { call, expect, openPage, test } from './fixture.ts'

test('the form starts a line whose members are removed without a further wait', async ({ page }) => {
  await openPage(page)
  await page.getByTitle('Change settings').click()
  await page.getByRole('radio', { name: 'line', exact: true }).check()
  const warning = page.getByText('A timeout of 14 s')
  await expect(warning).toBeVisible()
  await page.getByRole('spinbutton', { name: '(T_fail)' }).fill('14')
  await expect(warning).toBeHidden()
  await page.getByRole('spinbutton', { name: 'T_cleanup' }).fill('14')
  await page.getByRole('button', { name: 'Start new run' }).click()
  await expect(page.getByTitle('Change settings')).toContainText('timestamps, push, line')
  expect(readLink(await call(page, 'link'))).toMatchObject({
    value: { scenario: { params: { topology: 'line', tFailMs: 14_000, tCleanupMs: 14_000 } } },
  })
  // The line turns round at the end of its first row, so the second row runs from right to left.
  const left = async (node: number) => (await page.locator(`[data-node="${node}"]`).boundingBox())?.x ?? 0
  await expect.poll(async () => (await left(6)) - (await left(7))).toBeGreaterThan(100)
})

test('the indicators name a missed crash and the first false positive, and jump to them', async ({
  page,
}) => {
  await openPage(page)
  const actions = [
    { at: 20, kind: 'one-way', from: 6, to: 7, forTicks: 60 },
    ...[2, 3, 4].map((node) => ({ at: 100, kind: 'kill', node })),
  ]
  await call(page, 'load', { protocol: 'ring', nodes: 8, params: { watchers: 2, repair: false }, actions })
  await call(page, 'seek', 300)
  const [completeness, accuracy] = [0, 1].map((at) => page.locator('.detector-properties li').nth(at))
  await expect(completeness).toContainText(/Completeness is pending.*n2 went down 5\.00\ss ago, and 5 nodes/)
  await expect(accuracy).toContainText(/Accuracy is violated.*round 5: n7 reported n6, which was running/)
  expect(await violations(page)).toEqual([])
  await completeness.getByRole('button').click()
  await expect.poll(async () => (await call(page, 'state')).tick).toBe(101)
  await accuracy.getByRole('button').press('Enter')
  await expect(completeness).toHaveText('Completeness holds so far')
  await expect(accuracy).toContainText('Accuracy is violated')
  await call(page, 'seek', (await call(page, 'state')).tick - 1)
  await expect(accuracy).toBeHidden()
})
