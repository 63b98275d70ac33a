import { readFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { Frame, Page } from '@playwright/test'
import { buildFileIfNeeded, oneFile } from '../../scripts/build/build-page.mjs'
import { inProject } from '../../scripts/project.mjs'
import { scenarioOf } from '../support/play.ts'
import { atNight } from '../support/sample.ts'
import { digestFromStart } from '../support/small-run.ts'
import { openShare, showPage, showView, switchToChinese, VIEW_NAMES } from './controls.ts'
import { expectWorkingEditor } from './editor.ts'
import { expect, test } from './fixture.ts'

const ROUNDS = 15
const SCENARIO = { nodes: 9, seed: 5, actions: [{ at: 30, kind: 'kill', node: 2 }] }
const HOST = 'http://host.test'

test.beforeAll(() => {
  expect(buildFileIfNeeded()).toBe(true)
})

/** Serves only the file and a page that embeds it in a frame. */
const serveFramed = (page: Page, attributes: string) =>
  page.route(`${HOST}/**`, (route) => {
    const isFile = route.request().url().endsWith('playground.html')
    const body = isFile
      ? readFileSync(inProject(oneFile))
      : `<iframe ${attributes} src="playground.html" style="width:100%;height:95vh"></iframe>`
    return route.fulfill({ contentType: 'text/html; charset=utf-8', body })
  })

const places = [
  {
    where: 'opened by a double click',
    open: async (page: Page) => {
      await page.goto(pathToFileURL(inProject(oneFile)).href)
      return page.mainFrame()
    },
  },
  {
    where: 'in a frame that may do nothing but run scripts',
    open: async (page: Page) => {
      await serveFramed(page, 'sandbox="allow-scripts"')
      await page.goto(HOST)
      return page.frames()[1] as Frame
    },
  },
  ...atNight([
    {
      where: 'in a frame',
      open: async (page: Page) => {
        await serveFramed(page, '')
        await page.goto(HOST)
        return page.frames()[1] as Frame
      },
    },
  ]),
]

for (const { where, open } of places)
  test(`the single-file build gives the same run ${where}`, async ({ page }) => {
    const frame = await open(page)
    await expect(frame.locator('.position b')).toBeVisible()
    const digest = await frame.evaluate(
      async ([scenario, rounds]) => {
        await window.playground.load(scenario)
        await window.playground.step(rounds as number)
        return window.playground.digest()
      },
      [SCENARIO, ROUNDS],
    )
    expect(digest).toBe(digestFromStart(scenarioOf(SCENARIO), ROUNDS))
    for (const view of VIEW_NAMES) {
      await showView(frame, view)
      await expect(
        frame.getByRole('tabpanel').locator('canvas, svg, table, figure, form').first(),
      ).toBeVisible()
    }
    await expectWorkingEditor(frame)
    await showPage(frame, 'lessons')
    await expect(frame.getByRole('link', { name: '2.7 Clock skew' }).locator('circle').first()).toBeVisible()
    await showPage(frame, 'playground')
    await switchToChinese(frame)
    await expect(frame.getByRole('tab').first()).toHaveText(/\p{Script=Han}/u)
    expect(await frame.evaluate(() => window.violations)).toEqual([])
    // The URL is updated, if there is one.
    await expect.poll(() => frame.evaluate(() => location.hash)).toContain('#run=')
  })

test('the single-file build exports a GIF, and an MP4 or the reason why not', async ({ page }) => {
  await page.goto(pathToFileURL(inProject(oneFile)).href)
  await openShare(page, 'Animation')
  await page.getByLabel('To round').fill('1')
  await page.getByLabel('Played at').selectOption('16')
  const status = page.locator('.share-animation p[aria-live]')
  await page.getByRole('button', { name: 'Save as GIF' }).click()
  await expect(status).toContainText('Saved')
  await page.getByRole('button', { name: 'Save as MP4' }).click()
  await expect(page.getByRole('button', { name: 'Cancel' })).toBeVisible()
  await expect(status).toContainText(/Saved|cannot encode MP4/, { timeout: 60_000 })
})

test('the single-file build reads logs', async ({ page }) => {
  await page.goto(`${pathToFileURL(inProject(oneFile)).href}?at=logs`)
  await page
    .locator('.logs-form input[type=file]')
    .setInputFiles(inProject('test/interop/captures/serf-outage/web-1.log'))
  await expect(page.locator('.import-summary')).toContainText('Serf: 5 members')
})
