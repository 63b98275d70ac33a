/** An experiment's files say what its page says. */
import { readFile } from 'node:fs/promises'
import { compareTimeout } from './controls.ts'
import { expect, openPage, type Page, test } from './fixture.ts'

async function save(page: Page, format: string): Promise<string> {
  await page.getByRole('button', { name: 'Save or share' }).click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: `Save as ${format}` }).click(),
  ])
  return readFile(await download.path(), 'utf8')
}

test('the chart of a race’s experiment is saved under its own heading and conditions', async ({ page }) => {
  await openPage(page, `/#run=${btoa('{"scenario":{"nodes":4}}')}`)
  await compareTimeout(page, 1)
  await page.getByRole('button', { name: 'Measure over many runs' }).click()
  await expect(page.locator('.raced-details')).toBeVisible({ timeout: 60_000 })
  await page.locator('.measure-choices select').selectOption('falsePositives')
  const heading = page.locator('.measure-results > h3')
  await expect(heading).toContainText('False positives')
  const svg = await save(page, 'SVG')
  expect(svg).toContain(`<title>${await heading.textContent()}</title>`)
  expect(svg).toContain(`<desc>${await page.locator('.measure-results > h3 + .note').textContent()}</desc>`)
})

test('results that the page leaves out as meaningless are not saved either', async ({ page }) => {
  const plan = {
    scenario: { nodes: 4 },
    measure: 'noticing',
    across: { name: 'protocol', values: ['timestamps', 'rumour'] },
    trials: 2,
  }
  await openPage(page, `/#plan=${btoa(JSON.stringify(plan))}`)
  await expect(page.getByText('4 runs, done.')).toBeVisible({ timeout: 60_000 })
  await expect(page.getByRole('alert')).toContainText('does not apply')
  const { rows } = JSON.parse(await save(page, 'JSON'))
  const trialsOf = (protocol: string) => [
    ...new Set(rows.filter(({ across }) => across === protocol).map(({ trials }) => trials)),
  ]
  expect([trialsOf('timestamps'), trialsOf('rumour')]).toEqual([[2], [0]])
})
