/** The page as a classroom gets it from the teacher's laptop: an insecure context, which lacks many browser APIs. */
import { fileURLToPath } from 'node:url'
import { openExperimentForm, openShare, showView, VIEW_NAMES } from './controls.ts'
import { expectWorkingEditor } from './editor.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

test.use({
  sharesContext: false,
  baseURL: `http://classroom.test:${process.env.GOSSIP_PORT}/`,
  launchOptions: async ({ launchOptions }, use) => {
    const args = [...launchOptions.args, '--host-resolver-rules=MAP classroom.test 127.0.0.1']
    await use({ ...launchOptions, args })
  },
})

test.afterEach(async ({ page }) => expect(await page.evaluate(() => isSecureContext)).toBe(false))

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

/** Presses a copy button, and returns what can then be pasted in another tab. */
async function copyWith(page: Page, name: string): Promise<string> {
  await button(page, name).click()
  await expect(button(page, 'Copied').last()).toBeFocused()
  const other = await page.context().newPage()
  await other.setContent('<textarea></textarea>')
  await other.getByRole('textbox').press('ControlOrMeta+v')
  const text = await other.getByRole('textbox').inputValue()
  await other.close()
  return text
}

test('a link and an embed code are copied', async ({ page }) => {
  await openPage(page)
  await openShare(page, 'Embed')
  expect(await copyWith(page, 'Copy')).toBe(await call(page, 'link'))
  expect(await copyWith(page, 'Copy the code')).toMatch(/^<iframe src="http:\/\/classroom\.test/)
})

test('answers are copied, or shown if the browser refuses', async ({ page }) => {
  await openPage(page, '/?lesson=noticing&at=4-ask')
  const answers = await copyWith(page, 'Copy my answers')
  expect(answers).toContain('\nNo answer is recorded.')
  await page.evaluate(() => Object.assign(document, { execCommand: () => false }))
  await button(page, 'Copied').click()
  await expect(page.getByLabel('copy it yourself')).toHaveValue(answers)
  await page.keyboard.press('Escape')
  await expect(button(page, 'Copy my answers')).toBeVisible()
})

// Playwright accepts every download, so this shows only that the page explains those that Chrome would block.
test('the page says what to press for a file that the browser blocks', async ({ page }) => {
  const advice = page.getByRole('dialog', { name: 'Finish saving in your browser' })
  await openPage(page)
  await openShare(page, 'Picture')
  await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'PNG' }).click()])
  await expect(advice).toHaveCount(0)
  const svg = page.getByRole('button', { name: 'SVG' })
  await svg.click()
  await expect(advice).toContainText(/block gossip-seed-.*\.svg\. .*“Keep”/)
  await page.keyboard.press('Escape')
  await expect(svg).toBeFocused()

  await page.goto('/?at=lab')
  await button(page, 'Save .js').click()
  await expect(advice).toContainText('block gossip.js.')
})

test('the views, exports, experiments, large clusters and logs work', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 3)
  await openShare(page, 'Animation')
  await page.getByLabel('To round').fill('1')
  await page.getByLabel('Played at').selectOption('16')
  const status = page.locator('.share-animation p[aria-live]')
  await button(page, 'Save as MP4').click()
  await expect(status).toContainText('a page opened over HTTPS')
  await button(page, 'Save as GIF').click()
  await expect(status).toContainText('Saved')
  await page.keyboard.press('Escape')
  for (const view of VIEW_NAMES) {
    await showView(page, view)
    await expect(page.getByRole('tabpanel').locator('canvas, svg, table, figure, form').first()).toBeVisible()
  }
  await expectWorkingEditor(page)
  await openExperimentForm(page)
  await page.locator('.measure-form .prime').click()
  await expect(page.locator('.measure-chart .series .marker').first()).toBeVisible({ timeout: 60_000 })
  await openPage(page)
  await call(page, 'load', { nodes: 300 })
  await call(page, 'step', 2)
  expect(await call(page, 'state')).toMatchObject({ round: 2 })
  await page.goto('/?at=logs')
  const log = new URL('../interop/captures/serf-outage/web-1.log', import.meta.url)
  await page.locator('.logs-form input[type=file]').setInputFiles(fileURLToPath(log))
  await expect(page.locator('.import-summary')).toBeVisible()
})
