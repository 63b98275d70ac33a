import { violations } from './axe.ts'
import { showView } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

test('a run is shown beside a comparison run that differs in one thing, and both share a cursor', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 4)
  const digest = await call(page, 'digest')
  await showView(page, 'compare')
  await page.getByLabel('What if this were different').selectOption('tFailMs')
  await page.getByLabel('Value').fill('1000')
  await page.getByLabel('Value').press('Enter')
  const twin = page.getByRole('region', { name: 'Stale after (T_fail): 1,000 ms' })
  await expect(twin.locator('.graph-node')).toHaveCount(12)
  await expect(page.locator('.compare-parting')).toHaveText('The two runs are identical so far.')
  // An action on the run also applies to the comparison run.
  await call(page, 'act', { kind: 'kill', node: 4 })
  await call(page, 'step', 12)
  const killed = page.getByRole('button', { name: /^n4, killed/ })
  await expect(killed).toHaveCount(2)
  await expect(killed.first()).toHaveAccessibleName(/^n4, killed 3\.0\ss ago; .*11 believe it is alive/)
  await expect(killed.last()).toHaveAccessibleName(/^n4, killed 3\.0\ss ago; .* 0 believe it is alive/)
  await expect(page.locator('.compare-parting')).toContainText(
    /The runs diverge in round 4\.1 \(1\.025\ss\)\..* \d+ events identical before/,
  )
  await expect(page.locator('.compare-parting')).toContainText(/[1-9]\d* beliefs differ \(marked\), about n/)
  await expect(page.getByRole('columnheader').first()).toHaveText('Failures detected by all')
  for (const [heading, noticed] of Object.entries({
    'This run': '0',
    'Comparison run': '1',
    Difference: '+1',
  }))
    await expect(page.getByRole('row', { name: heading }).getByRole('cell').first()).toHaveText(noticed)
  expect(await violations(page)).toEqual([])
  // Selecting a node in one selects it in both.
  await killed.last().press('Enter')
  await expect(killed.first()).toHaveAttribute('aria-pressed', 'true')

  // Both are in the link.
  const other = await page.context().newPage()
  await openPage(other, await call(page, 'link'))
  await expect(other.getByRole('region', { name: 'Stale after (T_fail): 1,000 ms' })).toBeVisible()
  await expect(other.getByRole('button', { name: /^n4, killed/ })).toHaveCount(2)
  await other.close()

  await page.getByRole('button', { name: 'Stop comparing' }).click()
  await expect(twin).toHaveCount(0)
  await expect.poll(() => page.workers().length).toBe(12)
  await call(page, 'seek', 40)
  expect(await call(page, 'digest')).toBe(digest)
})
