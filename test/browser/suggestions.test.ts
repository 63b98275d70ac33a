/** What the side panel offers after a protocol or a size is picked. */
import { setSpeed } from './controls.ts'
import { expect, openPage, test } from './fixture.ts'
import { region } from './speech.ts'

test('a protocol suggests something to try and its lesson, also after the guide is closed', async ({
  page,
}) => {
  await openPage(page, '/')
  const picker = page.getByRole('combobox', { name: 'Protocol' })
  const suggestion = page.locator('.guide.suggestion')
  await picker.selectOption('swim')
  await expect(suggestion).toContainText(/An incarnation is.*Back to the guide/)
  await suggestion.getByRole('button', { name: 'Dismiss' }).click()
  await expect(suggestion).toHaveCount(0)
  await picker.selectOption('central')
  await suggestion.getByRole('button', { name: 'Kill the monitor' }).click()
  await expect(page.locator('.trade-off')).toContainText('presume n0 dead')
  await suggestion.getByRole('link').click()
  await expect(page).toHaveURL(/lesson=watchman/)
})

test('at 64 and 4,096 nodes, one click follows a timestamp and one kills a node', async ({ page }) => {
  test.slow()
  await openPage(page, '/')
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const suggestion = page.locator('.guide.suggestion')
  for (const [size, round, result] of [
    ['64', 8, /64 nodes took \d rounds\./],
    ['4,096', 14, /The timeout is 6\ss.*4,096 nodes took \d+ rounds\./],
  ] as const) {
    await button(`${size} nodes`).click()
    await expect(page.locator('.position b')).toHaveText(`round ${round}`, { timeout: 60_000 })
    await setSpeed(page, 8)
    await button('Follow one').click()
    await expect(suggestion).toContainText(result, { timeout: 60_000 })
    await expect(button('Play')).toBeVisible()
  }
  // What it says next lasts only until the failure is detected.
  await setSpeed(page, 1)
  await button('Kill a node').click()
  await expect(page.locator('.sample-status')).toContainText('will detect the failure', { timeout: 60_000 })
})

test('a suggestion is read aloud with its button, and loses its box when only links are left', async ({
  page,
}) => {
  await openPage(page, '/')
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('swim')
  await expect(region(page)).toContainText('What if a ping gets no answer? Press Kill a node.')
  await page.locator('.split-button').click()
  await expect(page.locator('.guide')).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)')
  await expect(page.getByRole('button', { name: 'Back to the guide' })).toBeVisible()
})
