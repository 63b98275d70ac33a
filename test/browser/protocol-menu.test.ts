import { EVERY_PROTOCOL } from '../support/every-protocol.ts'
import { call, expect, openPage, test } from './fixture.ts'

test('the header’s menu leads from every protocol, with and without a script, to another', async ({
  page,
}) => {
  await openPage(page)
  const menu = page.getByRole('combobox', { name: 'Protocol' })
  for (const [name, scenario] of EVERY_PROTOCOL)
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
