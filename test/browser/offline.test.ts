import { once } from 'node:events'
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import sirv from 'sirv'
import { serve } from '../../scripts/testing/serve-page.mjs'
import { openExperimentForm, showPage, showView, switchToChinese, VIEW_NAMES } from './controls.ts'
import { expectWorkingEditor } from './editor.ts'
import { call, expect, openPage, type Page, test, unwatched } from './fixture.ts'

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
  await openPage(page, `${url}#run=${btoa('{"scenario":{}}')}`)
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
  await expect(page.locator('.position b')).toHaveText('round 9')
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
  await expect(page.locator('.position b')).toHaveText('round 5')
  await expect(page.getByRole('button', { name: 'Load new version' })).toHaveCount(0)
  await server.close()
  await rm(folder, { recursive: true })
})

/** Serves a copy of the page as a release that `release` can replace. Each release has one asset of its own. */
async function serveReleases() {
  const folder = await mkdtemp(join(tmpdir(), 'gossip-'))
  await cp(fileURLToPath(new URL('../../dist', import.meta.url)), folder, { recursive: true })
  const worker = await readFile(join(folder, 'sw.js'), 'utf8')
  let current = ''
  const files = sirv(folder, { dev: true })
  const server = createServer((request, response) => {
    if (request.url === `/assets/${current}.svg`)
      response.writeHead(200, { 'Content-Type': 'image/svg+xml' }).end(SVG)
    // Longer than the service worker waits for the page itself.
    else if (request.url === '/course/slow.html')
      setTimeout(() => response.writeHead(200, { 'Content-Type': 'text/html' }).end(SLOW_PAGE), 5000)
    else files(request, response)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${server.address().port}/`,
    async release(version, { isComplete = true } = {}) {
      current = isComplete ? version : ''
      const text = worker
        .replace(/FILES = .*/, `FILES = ["./", "assets/${version}.svg"]`)
        .replace(/VERSION = ".*"/, `VERSION = "${version}"`)
      await writeFile(join(folder, 'sw.js'), text)
    },
    async [Symbol.asyncDispose]() {
      server.close().closeAllConnections()
      await rm(folder, { recursive: true })
    },
  }
}

const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="1" height="1"/>'
const SLOW_PAGE = '<link rel="icon" href="data:,"><h1>Week 3</h1>'

/** Checks for an update, and returns the state in which its worker ends. */
const update = (page: Page) =>
  page.evaluate(async () => {
    const { installing, waiting } = await (await navigator.serviceWorker.ready).update()
    const worker = installing ?? waiting
    while (worker.state !== 'activated' && worker.state !== 'redundant')
      await new Promise((done) => worker.addEventListener('statechange', done, { once: true }))
    return worker.state
  })

const cachedVersions = (page: Page) =>
  page.evaluate(async () => (await caches.keys()).map((name) => name.split(' ').at(-1)))

const canLoad = (page: Page, src: string) =>
  page.evaluate(
    (address) =>
      Object.assign(new Image(), { src: address })
        .decode()
        .then(
          () => true,
          () => false,
        ),
    src,
  )

test('a slow page below the playground’s folder is left to the browser', async ({ page }) => {
  await using site = await serveReleases()
  await site.release('first')
  await openPage(page, site.url)
  await kept(page)
  const response = await page.goto(`${site.url}course/slow.html`)
  await expect(page.getByRole('heading')).toHaveText('Week 3')
  expect(response.fromServiceWorker()).toBe(false)
})

unwatched('an open tab keeps its files through failed and later updates', async ({ page }) => {
  await using site = await serveReleases()
  await site.release('first')
  await openPage(page, site.url)
  await kept(page)
  await page.evaluate(() => caches.open('another-app'))
  await site.release('broken', { isComplete: false })
  expect(await update(page)).toBe('redundant')
  for (const version of ['second', 'third']) {
    await site.release(version)
    expect(await update(page)).toBe('activated')
    expect(await cachedVersions(page)).toContain('first')
  }
  expect(await canLoad(page, 'assets/first.svg')).toBe(true)
  expect(await cachedVersions(page)).toEqual(['first', 'another-app', 'second', 'third'])

  await page.goto('about:blank')
  await openPage(page, site.url)
  await expect.poll(() => cachedVersions(page)).toEqual(['another-app', 'third'])
})

test('the page can be installed as an app', async ({ page }) => {
  await openPage(page, '/')
  const session = await page.context().newCDPSession(page)
  const { errors, data } = await session.send('Page.getAppManifest')
  expect(errors).toEqual([])
  expect(JSON.parse(data ?? '{}')).toMatchObject({ name: 'Gossip Playground', display: 'standalone' })
  const { installabilityErrors } = await session.send('Page.getInstallabilityErrors')
  // A test's browser context counts as incognito.
  expect(installabilityErrors.map(({ errorId }) => errorId).filter((id) => id !== 'in-incognito')).toEqual([])
})
