import { EVERY_PROTOCOL } from '../support/every-protocol.ts'
import { call, expect, openPage, test } from './fixture.ts'

const STARTS = ['swim', 'timestamps as a script', 'own']

// test/app/playground/controls/control-bar.test.tsx starts from every protocol.
test('the header’s menu leads from a protocol, a script and the user’s own to another', async ({ page }) => {
  await openPage(page)
  const menu = page.getByRole('combobox', { name: 'Protocol' })
  for (const [name, scenario] of EVERY_PROTOCOL.filter(([name]) => STARTS.includes(name)))
    await test.step(name, async () => {
      await call(page, 'load', { ...scenario, nodes: 2 })
      const label = scenario.protocol === 'swim' ? 'timestamps' : 'SWIM'
      await menu.selectOption({ label })
      await expect(menu.locator('option:checked')).toContainText(label)
      await expect(page.locator('.chip .summary')).toContainText(label)
    })
  await call(page, 'undo')
  await expect(menu.locator('option:checked')).toHaveText('My own protocol')
})

test('a phone offers to repeat the faults under another protocol', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openPage(page)
  await call(page, 'step', 20)
  await call(page, 'act', { kind: 'kill', node: 2 })
  await page.locator('.settings-toggle').click()
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('swim')
  const offer = page.getByRole('status').getByRole('button', { name: 'Repeat my faults' })
  await expect(offer).toBeInViewport({ ratio: 1 })
  const [offered, stage] = [await offer.boundingBox(), await page.locator('main').boundingBox()]
  expect(offered.y + offered.height, 'it covers nothing').toBeLessThanOrEqual(stage.y)
  await offer.click()
  await expect(page.locator('.stage-caption')).toContainText('n2 is down')
  await expect(page.locator('.position b')).toHaveText('round 20')
  await expect(offer).toHaveCount(0)
})

test('on a phone, the original system is below timestamps, and its panel leads to the code', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openPage(page)
  await page.locator('.settings-toggle').click()
  const menu = page.getByRole('combobox', { name: 'Protocol' })
  await menu.selectOption({ index: 1 })
  await expect(menu.locator('option:checked')).toHaveText('the original system')
  await page.locator('.settings-toggle').click()
  await page.locator('aside .handle').click()
  await page.getByRole('button', { name: 'Show the playground’s version of the code' }).click()
  await expect(page.locator('.code-panel')).toContainText('Original:')
  await expect(page.locator('aside .handle')).toHaveAttribute('aria-expanded', 'false')
})
