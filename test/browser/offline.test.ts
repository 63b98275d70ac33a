import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { serve } from '../../scripts/testing/serve-page.mjs'
import { openExperimentForm, showPage, showView, switchToChinese, VIEW_NAMES } from './controls.ts'
import { expectWorkingEditor } from './editor.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

test.use({ serviceWorkers: 'allow' })

/** Waits until the browser has cached the whole page. */
const kept = (page: Page) =>
  page.evaluate(async () => {
    const { active } = await navigator.serviceWorker.ready
    if (active?.state !== 'activated')
      await new Promise((done) => active?.addEventListener('statechange', done, { once: true }))
  })

test('after one visit the whole page works without its server', async ({ page }) => {
  const server = await serve({ port: 0 })
  const [url = ''] = server.urls
  await openPage(page, url)
  await call(page, 'step', 9)
  const link = await call(page, 'link')
  const digest = await call(page, 'digest')
  await kept(page)
  await server.close()

  await page.reload()
  await expect.poll(() => call(page, 'digest')).toBe(digest)
  await page.goto('about:blank')
  await openPage(page, link)
  await expect.poll(() => call(page, 'digest')).toBe(digest)
  for (const view of VIEW_NAMES) {
    await showView(page, view)
    await expect(page.getByRole('tabpanel').locator('canvas, svg, table, figure, form').first()).toBeVisible()
  }
  await expectWorkingEditor(page)
  await switchToChinese(page)
  await expect(page.getByRole('tab').first()).toHaveText(/\p{Script=Han}/u)
  for (const button of ['.chip', '.share']) {
    await page.locator(button).click()
    await expect(page.locator('dialog[open] section, dialog[open] form').first()).toBeVisible()
    await page.keyboard.press('Escape')
  }
  for (const gallery of ['lessons', 'experiments'] as const) {
    await showPage(page, gallery)
    await expect(page.locator('.thumbnail path').first()).toBeAttached()
  }
  await showPage(page, 'playground')
  await openExperimentForm(page)
  await page.locator('.measure-form .prime').click()
  await expect(page.locator('.measure-chart .series .marker').first()).toBeVisible({ timeout: 60_000 })
  await page.goto(`${url}index.html?lesson=pause`)
  await expect(page.locator('.lesson h2')).toBeVisible()
  await page.goto(`${url}?at=logs`)
  const log = new URL('../interop/captures/serf-outage/web-1.log', import.meta.url)
  await page.locator('.logs-form input[type=file]').setInputFiles(fileURLToPath(log))
  await expect(page.locator('.import-summary')).toBeVisible()
})

test('a returning visitor follows a redirect', async ({ page }) => {
  const server = await serve({ port: 0 })
  const url = new URL(server.urls[0])
  await openPage(page, url.href)
  await kept(page)
  await page.goto('about:blank')
  await server.close()
  // Without an icon of its own, the browser would still be asking for one when the server closes.
  const login = '<link rel="icon" href="data:,"><h1>Log in</h1>'
  const moved = createServer((request, response) => {
    if (request.url === '/') response.writeHead(302, { Location: '/login' }).end()
    else response.writeHead(200, { 'Content-Type': 'text/html' }).end(login)
  })
  await new Promise<void>((listening) => moved.listen(Number(url.port), url.hostname, listening))
  try {
    await page.goto(url.href)
    await expect(page.getByRole('heading')).toHaveText('Log in')
  } finally {
    moved.close().closeAllConnections()
  }
})

test('a new version is offered but not forced, and the run continues in it', async ({ page }) => {
  const folder = await mkdtemp(join(tmpdir(), 'gossip-'))
  await cp(fileURLToPath(new URL('../../dist', import.meta.url)), folder, { recursive: true })
  const server = await serve({ port: 0, folder })
  await openPage(page, server.urls[0])
  await kept(page)
  // The page listens for updates once everything has been fetched.
  await page.waitForLoadState('networkidle')
  await call(page, 'step', 5)
  const digest = await call(page, 'digest')
  const html = await readFile(join(folder, 'index.html'), 'utf8')
  await writeFile(join(folder, 'index.html'), html.replace('<html', '<html data-version="next"'))
  const keeper = await readFile(join(folder, 'sw.js'), 'utf8')
  await writeFile(join(folder, 'sw.js'), keeper.replace(/VERSION = ".*"/, 'VERSION = "next"'))
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()))
  const offer = page.getByRole('button', { name: 'Load new version' })
  // The whole page is fetched again first.
  await expect(offer).toBeVisible()
  expect(await call(page, 'digest')).toBe(digest)
  await offer.click()
  await expect(page.locator('html')).toHaveAttribute('data-version', 'next')
  await expect(page.locator('.position b')).toHaveText('round 5')
  expect(await call(page, 'digest')).toBe(digest)
  await expect(offer).toHaveCount(0)
  await server.close()
  await rm(folder, { recursive: true })
})

test('a visit that already runs the new version is not offered it', async ({ page }) => {
  const folder = await mkdtemp(join(tmpdir(), 'gossip-'))
  await cp(fileURLToPath(new URL('../../dist', import.meta.url)), folder, { recursive: true })
  const worker = await readFile(join(folder, 'sw.js'), 'utf8')
  await writeFile(join(folder, 'sw.js'), worker.replace(/VERSION = ".*"/, 'VERSION = "previous"'))
  const server = await serve({ port: 0, folder })
  await openPage(page, server.urls[0])
  await kept(page)
  await page.waitForLoadState('networkidle')
  // The page is now ahead of its worker, as on the first visit after a release.
  await writeFile(join(folder, 'sw.js'), worker)
  await page.evaluate(async () => {
    const told = new Promise((done) => navigator.serviceWorker.addEventListener('message', done))
    await (await navigator.serviceWorker.ready).update()
    await told
  })
  await call(page, 'step', 1)
  await expect(page.locator('.position b')).toHaveText('round 1')
  await expect(page.getByRole('button', { name: 'Load new version' })).toHaveCount(0)
  await server.close()
  await rm(folder, { recursive: true })
})

test('the page can be installed as an app', async ({ page }) => {
  await openPage(page)
  const session = await page.context().newCDPSession(page)
  const { errors, data } = await session.send('Page.getAppManifest')
  expect(errors).toEqual([])
  expect(JSON.parse(data ?? '{}')).toMatchObject({ name: 'Gossip Playground', display: 'standalone' })
  const { installabilityErrors } = await session.send('Page.getInstallabilityErrors')
  // A test's browser context counts as incognito.
  expect(installabilityErrors.map(({ errorId }) => errorId).filter((id) => id !== 'in-incognito')).toEqual([])
})
