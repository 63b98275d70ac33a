import { call, expect, openPage, type Page, test } from './fixture.ts'

/** Opens the settings form, which loads on demand. */
async function openSettings(page: Page): Promise<void> {
  await page.getByTitle('Change settings').click()
  await expect(page.getByRole('dialog').getByLabel('Nodes', { exact: true })).toBeVisible()
}

test('faults survive a settings change, and another size offers to repeat them', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 4)
  await call(page, 'act', { kind: 'kill', node: 2 })
  await call(page, 'act', { kind: 'freeze', node: 9 })
  await openSettings(page)
  const dialog = page.getByRole('dialog')
  const start = dialog.getByRole('button', { name: 'Start new run' })
  await dialog.getByRole('radio', { name: 'pull', exact: true }).check()
  await start.click()
  await expect(dialog).toHaveCount(0)
  await openSettings(page)
  await dialog.getByLabel('Nodes', { exact: true }).fill('6')
  await start.click()
  await expect(page.locator('.graph-node')).toHaveCount(6)
  await expect(page.locator('.toast')).toContainText('cannot repeat “Pause process n9”')
  await page.getByRole('button', { name: 'Repeat my faults' }).click()
  await call(page, 'step', 6)
  const { nodes } = await call(page, 'state')
  expect(nodes.map(({ truth }) => truth)).toEqual(['up', 'up', 'down', 'up', 'up', 'up'])
})

test('new settings show no notice but of a timeout that followed them, and Undo returns to the previous run', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 9)
  await openSettings(page)
  await page.getByRole('dialog').getByLabel('Nodes', { exact: true }).fill('5')
  await page.getByRole('button', { name: 'Start new run' }).click()
  await expect(page.locator('.graph-node')).toHaveCount(5)
  await expect(page.locator('.position b'), 'it opens after the join').toHaveText(/^round [1-9]/)
  await expect(page.locator('.toast')).toHaveText('Timeout: now 4.5 s, was 5 s.')
  await page.getByRole('button', { name: 'Undo: back to the previous run' }).click()
  await expect(page.locator('.graph-node')).toHaveCount(12)
  await expect.poll(async () => (await call(page, 'state')).round).toBe(9)
})

test("parameters use the real system's names and show the derived values", async ({ page }) => {
  await openPage(page)
  await openSettings(page)
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('combobox', { name: 'Protocol' }).selectOption('swim')
  await expect(dialog.getByText('probe_timeout')).toHaveCount(0)
  await dialog.getByRole('button', { name: 'memberlist, LAN' }).click()
  const fieldOf = (name: string) =>
    dialog.locator('.field').filter({ has: page.getByText(name, { exact: true }) })
  for (const name of ['probe_interval', 'probe_timeout', 'suspicion_mult', 'gossip_nodes'])
    await expect(fieldOf(name)).toHaveCount(1)
  await expect(fieldOf('suspicion_mult')).toContainText('4 × 1.08 × 1 s = 4.3 s with 12 nodes')
  await expect(dialog.getByLabel('probe_timeout'), 'the default is the real one').toHaveValue('0.5')
  await dialog.getByText('What the presets model').click()
  await expect(dialog.locator('.preset-models')).toContainText('memberlistVersion 0.6.')
})

test('the form shows that a large cluster is starting', async ({ page }) => {
  await openPage(page)
  await openSettings(page)
  await page.getByRole('dialog').getByLabel('Nodes', { exact: true }).fill('200')
  await page.getByRole('button', { name: 'Start new run' }).click()
  await expect(page.getByRole('button', { name: 'Starting …' })).toBeVisible()
  await expect(page.getByRole('dialog')).toBeHidden({ timeout: 30_000 })
})
