import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buildFileIfNeeded, oneFile } from '../../scripts/build/build-page.mjs'
import { inProject } from '../../scripts/project.mjs'
import { openShare } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'

/** The embedding script from the docs. */
const documented = (): string => {
  const text = readFileSync(inProject('docs/embedding.md'), 'utf8')
  const [, script] = /```html\n(<script type="module">[\s\S]*?<\/script>)\n```/.exec(text) ?? []
  if (script === undefined) throw new Error('docs/embedding.md has no script')
  return script
}

/** The beliefs of twelve nodes about a dead one, which has no belief about itself. */
const GIVEN_UP = /^((stale|removed|unknown) ?){12}$/

/** Each node starts a worker, so a small cluster opens sooner. */
const SMALL_RUN = `#run=${btoa('{"scenario":{"nodes":3}}')}`

let server: Server
let answer = ''
test.beforeAll(async () => {
  server = createServer(({ url }, response) => {
    response.setHeader('Content-Type', 'text/html; charset=utf-8')
    response.end(url === '/file' ? readFileSync(inProject(oneFile)) : url === '/' ? answer : '')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
})
test.afterAll(() => void server.close())

/** Opens a cross-origin host page that embeds the app in a frame. */
const host = async (page: Page, frame: string, script = documented()) => {
  answer = `<link rel="icon" href="data:,"><iframe ${frame}></iframe><output></output>${script}`
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
}

test('a host page can control a sandboxed frame that only allows scripts', async ({ page }) => {
  expect(buildFileIfNeeded()).toBe(true)
  await host(page, 'sandbox="allow-scripts" src="/file" width="900" height="500"')
  await expect(page.locator('output')).toHaveText(GIVEN_UP)
})

test('a host page’s act stops following the link’s update, and its undo resumes it', async ({
  page,
  baseURL,
}) => {
  const followed = { member: 2, stamp: 750 }
  const run = Buffer.from(JSON.stringify({ scenario: { nodes: 8 }, tick: 50, rules: 7, followed }))
  await host(page, `src="${baseURL}?embed=1#run=${run.toString('base64url')}" width="900" height="500"`, '')
  const port = await page.evaluateHandle(
    () =>
      new Promise((resolve) => {
        const ping = setInterval(() => frames[0]?.postMessage('PING', '*'), 50)
        window.onmessage = ({ data, ports }) => {
          if (data !== 'PONG') return
          clearInterval(ping)
          resolve(ports[0])
        }
      }),
  )
  const send = (command, ...args) =>
    port.evaluate(
      (own, message) =>
        new Promise((resolve) => {
          own.onmessage = ({ data }) => data.id === message.id && resolve(data.answer)
          own.postMessage(message)
        }),
      { id: command, command, args },
    )
  const linked = async () => JSON.parse(Buffer.from((await send('link')).split('#run=')[1], 'base64url'))
  await send('act', { kind: 'loss', percent: 30 })
  expect(await linked()).toMatchObject({ scenario: { actions: [{ kind: 'loss' }] } })
  expect(await linked()).not.toHaveProperty('followed')
  await send('undo')
  expect(await linked()).toMatchObject({ followed })
})

test('a host page controls the run, and after a backlog of PINGs every port answers', async ({
  page,
  baseURL,
}) => {
  await host(page, `src="${baseURL}?embed=1" width="900" height="300"`)
  await expect(page.locator('output')).toHaveText(GIVEN_UP)
  // The frame has grown to the height that the page requested.
  await expect(page.locator('iframe')).toHaveAttribute('height', '558')

  const backlog = 30
  // The second time, the host connects again while the first backlog's ports still receive events.
  for (const connection of ['first', 'second']) {
    // A longer pause than between retries marks a new connection.
    await page.waitForTimeout(2500)
    const ports = await page.evaluateHandle(async (count) => {
      const all: { readonly port: MessagePort; readonly received: unknown[] }[] = []
      await new Promise<void>((resolve) => {
        window.onmessage = ({ data, ports: [port] }) => {
          if (data !== 'PONG' || !port) return
          const received: unknown[] = []
          port.onmessage = ({ data }) => received.push(data.event ?? data.id)
          if (all.push({ port, received }) === count) resolve()
        }
        for (let i = 0; i < count; i++) frames[0]?.postMessage('PING', '*')
      })
      return all
    }, backlog)
    const received = () => ports.evaluate((all) => all.map(({ received }) => received))
    // No port has made a call yet, like the SCORM wrapper's, which only listens.
    await page.frames()[1]?.evaluate(() => window.playground.step())
    await expect.poll(async () => (await received())[0], connection).toContain('state')
    await expect.poll(async () => (await received()).at(-1), connection).toContain('state')
    expect((await received()).filter((each) => each.includes('state')).length).toBeLessThanOrEqual(8)
    await ports.evaluate((all) => all[15]?.port.postMessage({ id: 'step', command: 'step' }))
    await expect
      .poll(async () => (await received())[15], connection)
      .toEqual(expect.arrayContaining(['step', 'state']))
    await ports.evaluate((all) => {
      for (const { port } of all) port.postMessage({ id: 'link', command: 'link' })
    })
    await expect
      .poll(async () => (await received()).filter((each) => each.includes('link')).length, connection)
      .toBe(backlog)
  }
})

test('ten thousand hostile messages are all rejected without harm', async ({ page, baseURL }) => {
  await host(page, `src="${baseURL}" width="900" height="500"`, '')
  const frame = page.frames()[1]
  await expect(page.frameLocator('iframe').locator('.position b')).toBeVisible()
  await frame?.evaluate(() => window.playground.step(5))
  const digest = await frame?.evaluate(() => window.playground.digest())
  const answers = await page.evaluate(async () => {
    const { contentWindow } = document.querySelector('iframe') as HTMLIFrameElement
    const port = await new Promise<MessagePort>((resolve) => {
      const ping = setInterval(() => contentWindow?.postMessage('PING', '*'), 50)
      addEventListener('message', ({ data, ports: [first] }) => {
        if (data !== 'PONG' || !first) return
        clearInterval(ping)
        resolve(first)
      })
    })
    const heard: { readonly id?: unknown; readonly answer?: unknown }[] = []
    port.onmessage = ({ data }) => heard.push(data)
    const cyclic: Record<string, unknown> = { id: 1, command: 'load' }
    cyclic.args = [cyclic]
    const commands = ['constructor', '__proto__', 'toString', 'hasOwnProperty', 'eval', '', 'x'.repeat(1e5)]
    const junk = [
      null,
      0,
      Number.NaN,
      '',
      'step',
      [],
      {},
      new Date(),
      new Map(),
      10n,
      new ArrayBuffer(8),
      cyclic,
    ]
    const bad = [
      ...junk,
      ...junk.map((id) => ({ id, command: 'step', args: 'one' })),
      ...commands.map((command) => ({ id: 1, command, args: [] })),
      ...junk.map((arg) => ({ id: 2, command: 'seek', args: [arg === 0 ? -1 : arg] })),
      ...junk.map((arg) => ({ id: 3, command: 'act', args: [arg] })),
      { id: 4, command: 'step', args: [1, 2, 3, 4, 5] },
      JSON.parse('{"id":5,"command":"load","args":[{"__proto__":{"nodes":1}}]}'),
      { id: 6, command: 'load', args: [{ nodes: 1e9 }] },
    ]
    for (let sent = 0; sent < 10_000; sent++) {
      const message = bad[sent % bad.length]
      if (sent % 2 === 0) port.postMessage(message)
      else contentWindow?.postMessage(message, '*')
    }
    port.postMessage({ id: 'last', command: 'state' })
    while (!heard.some(({ id }) => id === 'last')) await new Promise((done) => setTimeout(done, 50))
    return heard.filter(({ id, answer }) => id !== 'last' && answer !== undefined)
  })
  expect(answers).toEqual([])
  expect(await frame?.evaluate(() => window.playground.digest())).toBe(digest)
})

test('only messages from the host page are accepted', async ({ page, baseURL }) => {
  const other = `<iframe id="other" src="/other"></iframe>`
  await host(page, `src="${baseURL}" width="900" height="500"`, other)
  await expect(page.frameLocator('iframe').first().locator('.position b')).toBeVisible()
  const stranger = page.frames().find((frame) => frame.url().endsWith('/other'))
  const pingAsHost = () =>
    page.evaluate(
      () =>
        new Promise<void>((resolve) => {
          const ping = setInterval(() => frames[0]?.postMessage('PING', '*'), 50)
          addEventListener('message', ({ data }) => {
            if (data !== 'PONG') return
            clearInterval(ping)
            resolve()
          })
        }),
    )
  await pingAsHost()
  const heard = await stranger?.evaluateHandle(() => {
    const answers: unknown[] = []
    addEventListener('message', ({ data }) => answers.push(data))
    for (let i = 0; i < 10; i++) parent.frames[0]?.postMessage('PING', '*')
    return answers
  })
  // Messages are handled in order, so an answer to the other frame would have come before this one.
  await pingAsHost()
  expect(await heard?.jsonValue()).toEqual([])
})

for (const kind of ['frame', 'element'])
  test(`Escape in an embedded ${kind} closes what is open, and then hands the keys back to the slides`, async ({
    page,
    baseURL,
  }) => {
    // Another site, as a deck would be.
    const src = baseURL.replace('127.0.0.1', 'localhost')
    const deck = `<script>onkeydown = ({ key }) => { document.querySelector('output').value += key }</script>`
    if (kind === 'frame') await host(page, `src="${src}?embed=1" width="900" height="560"`, deck)
    else
      await host(
        page,
        'hidden',
        `${deck}<script src="${src}element.js"></script><gossip-playground></gossip-playground>`,
      )
    const playground = page.frameLocator('iframe[src]')
    await playground.getByRole('button', { name: 'Break something' }).click()
    await expect(playground.getByRole('dialog')).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(playground.getByRole('dialog')).toBeHidden()
    await page.keyboard.press('p')
    await expect(playground.locator('html')).toHaveAttribute('data-present', 'true')
    await page.keyboard.press('Escape')
    await expect.poll(() => page.evaluate(() => document.activeElement?.tagName)).toBe('BODY')
    await page.keyboard.press('PageDown')
    await expect(page.locator('output')).toHaveText('PageDown')
    await expect(playground.locator('html')).toHaveAttribute('data-present', 'true')
  })

test('the URL sets the hidden parts, the language and the theme', async ({ page }) => {
  await openPage(page, '/?embed=1&hide=panel&locale=zh&theme=dark')
  await expect(page.getByRole('banner')).toBeHidden()
  await expect(page.getByRole('complementary')).toBeHidden()
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await openPage(page, '/?hide=__proto__,%3Cb%3E&locale=xx&theme=pink')
  await expect(page.getByRole('banner')).toBeVisible()
  await expect(page.locator('html')).toHaveAttribute('lang', 'en')
})

test('at any frame width the timeline fills its row and a fault can be injected', async ({ page }) => {
  await page.setViewportSize({ width: 374, height: 496 })
  await openPage(page, '/?embed=1&hide=panel')
  for (const width of [374, 800, 1000, 1200]) {
    await page.setViewportSize({ width, height: 496 })
    await waitForFrames(page, 2)
    const place = await page.locator('.timeline-place').boundingBox()
    // It shares the row with the playback controls, and takes all that they leave.
    expect(place.x + place.width, `of ${width} px`).toBeGreaterThan(width - 30)
    expect(place.width, `of ${width} px`).toBeGreaterThan(Math.min(width / 2, 300))
    await expect(page.getByRole('button', { name: 'Break something' })).toBeVisible()
  }
})

test('the embed code from Share contains the current run', async ({ page }) => {
  await openPage(page, `/${SMALL_RUN}`)
  await call(page, 'step', 6)
  await openShare(page, 'Embed')
  await page.getByLabel('Width').fill('600')
  const line = await page.getByLabel('Embed code').inputValue()
  const [, src = ''] = /src="([^"]*)" width="600" height="640"/.exec(line) ?? []
  const digest = await call(page, 'digest')
  await openPage(page, src.replaceAll('&amp;', '&'))
  await expect.poll(() => call(page, 'digest')).toBe(digest)
  await expect(page.getByRole('banner')).toBeHidden()
})

test('an embedded page links to its full form, unless its address names a run or a lesson', async ({
  page,
  baseURL,
}) => {
  const link = page.getByRole('link', { name: 'Open the full page' })
  await openPage(page, '/?embed=1&theme=dark')
  await call(page, 'step', 2)
  await expect(page.locator('header')).toBeHidden()
  await expect(link).toHaveAttribute('href', `${baseURL}?theme=dark`)
  const [full] = await Promise.all([page.context().waitForEvent('page'), link.click()])
  await expect(full.getByRole('link', { name: 'Lessons' })).toBeVisible()
  await full.close()
  for (const address of [`/?embed=1${SMALL_RUN}`, '/?embed=1&lesson=rumour', '/']) {
    await openPage(page, address)
    await expect(link).toHaveCount(0)
  }
})

test('in a frame of Moodle’s size, the caption has the stage’s width', async ({ page }) => {
  await page.setViewportSize({ width: 714, height: 666 })
  for (const address of ['/?lesson=rumour', '/']) {
    await openPage(page, address)
    const [stage, caption, tools] = await Promise.all(
      ['.stage', '.caption-words', '.caption-tools'].map((part) => page.locator(part).boundingBox()),
    )
    expect(caption.width).toBeGreaterThan(0.9 * stage.width)
    expect(caption.width).toBeLessThanOrEqual(stage.width)
    expect(tools.y).toBeGreaterThanOrEqual(caption.y + caption.height)
  }
})
