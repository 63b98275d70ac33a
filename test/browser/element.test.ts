import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { inProject } from '../../scripts/project.mjs'
import type { GossipPlaygroundElement } from '../../src/element/index.ts'
import { simulate } from '../../src/index.ts'
import { TWELVE_NODE_DIGEST } from '../support/opening.ts'
import { expect, type Page, test } from './fixture.ts'

let html = ''
const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(html))
test.beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'))
test.afterAll(() => void server.close())

/** Opens a blog post on another origin than the page's. */
async function openPost(page: Page, body: string): Promise<void> {
  html = `<!doctype html><link rel="icon" href="data:,"><body style="margin:0">${body}`
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
}

const onElement = <T>(page: Page, action: (element: GossipPlaygroundElement) => Promise<T>) =>
  page.locator('gossip-playground').evaluate(action)

test('the documented example runs its scenario and is controlled through its methods', async ({
  page,
  baseURL,
}) => {
  const docs = readFileSync(inProject('docs/embedding.md'), 'utf8')
  const [, example = ''] = /```html\n(<script src=.*?)```/s.exec(docs) ?? []
  await openPost(page, example.replace('https://example.org/gossip/', `${baseURL}`))
  const { digest, events } = await onElement(page, async (element) => {
    const events = new Set<string>()
    for (const name of ['state', 'news']) element.addEventListener(name, () => events.add(name))
    const news = new Promise((resolve) => element.addEventListener('news', resolve))
    await element.step(10)
    await element.act({ kind: 'kill', node: 3 })
    await element.step(20)
    await news
    return { digest: await element.digest(), events: [...events].sort() }
  })
  const scenario = { protocol: 'swim', nodes: 8, actions: [{ at: 200, kind: 'kill', node: 3 }] }
  expect(digest).toBe(simulate(scenario, { rounds: 30 }).digest)
  expect(events).toEqual(['news', 'state'])
  await expect(page.locator('gossip-playground')).toHaveCSS('height', '820px')
  await expect(onElement(page, (element) => element.step(1.5))).rejects.toThrow('whole number')
})

test('an element without a scenario has the twelve-node run', async ({ page, baseURL }) => {
  await openPost(page, `<script src="${baseURL}element.js"></script><gossip-playground></gossip-playground>`)
  await expect(page.frameLocator('iframe').locator('.graph-node')).toHaveCount(12)
  const digest = await onElement(page, (element) => element.step(10).then(() => element.digest()))
  expect(digest).toBe(TWELVE_NODE_DIGEST)
})

test('attributes can change, and two elements are independent', async ({ page, baseURL }) => {
  await openPost(
    page,
    `<gossip-playground scenario='{"nodes":3}' style="height:300px"></gossip-playground>
     <gossip-playground scenario='{"nodes":4}'></gossip-playground><script src="${baseURL}element.js"></script>`,
  )
  const sizes = () =>
    page.evaluate(() =>
      Promise.all(
        [...document.querySelectorAll('gossip-playground')].map(
          async (one) => (await one.state()).nodes.length,
        ),
      ),
    )
  expect(await sizes()).toEqual([3, 4])
  const first = page.locator('gossip-playground').first()
  await expect(first).toHaveCSS('height', '300px')
  await first.evaluate((element) => element.setAttribute('scenario', '{"nodes":5}'))
  expect(await sizes()).toEqual([5, 4])
  await first.evaluate((element) => element.setAttribute('locale', 'zh'))
  expect(await sizes()).toEqual([5, 4])
  await expect(first.locator('iframe').contentFrame().locator('html')).toHaveAttribute('lang', /^zh/)
})

test('it survives a reload of its page and a move, and rejects calls once removed', async ({
  page,
  baseURL,
}) => {
  await openPost(
    page,
    `<script src="${baseURL}element.js"></script><gossip-playground scenario='{"nodes":3}'></gossip-playground>`,
  )
  await onElement(page, (element) => element.step(2))
  const reloaded = page
    .locator('iframe')
    .evaluate((frame) => new Promise((resolve) => frame.addEventListener('load', () => resolve(null))))
  await page.frames()[1]?.evaluate(() => void setTimeout(() => location.reload(), 100))
  await reloaded
  expect((await onElement(page, (element) => element.state())).nodes).toHaveLength(3)
  const outcomes = await onElement(page, async (element) => {
    document.body.prepend(element)
    const { nodes } = await element.state()
    const pending = element.step(100_000)
    element.remove()
    return [nodes.length, await pending.catch(String), await element.state().catch(String)]
  })
  expect(outcomes).toEqual([
    3,
    expect.stringContaining('was removed'),
    expect.stringContaining('must be in the document'),
  ])
})

for (const [scenario, sentence] of [
  ['{nodes:3}', 'JSON'],
  ['{"nodes":0}', 'between 1 and'],
])
  test(`the scenario ${scenario} fires an error event`, async ({ page, baseURL }) => {
    await openPost(page, `<script src="${baseURL}element.js"></script>`)
    const message = await page.evaluate((value) => {
      const element = document.createElement('gossip-playground')
      element.setAttribute('scenario', `${value}`)
      document.body.append(element)
      return new Promise((resolve) =>
        element.addEventListener('error', (event) => {
          event.preventDefault()
          resolve(event.message)
        }),
      )
    }, scenario)
    expect(message).toContain(sentence)
    // It may as well have been set as a property.
    expect(message).toMatch(/^The scenario of <gossip-playground> was not loaded/)
  })

test('a bundled copy asks for the src attribute, and works with it', async ({ page, baseURL }) => {
  const script = readFileSync(inProject('dist/element.js'), 'utf8')
  await openPost(
    page,
    `<script type="module">${script}</script><gossip-playground scenario='{"nodes":3}'></gossip-playground>`,
  )
  await expect(page.getByText('needs a "src" attribute')).toBeVisible()
  await page
    .locator('gossip-playground')
    .evaluate((element, src) => element.setAttribute('src', `${src}`), baseURL)
  expect((await onElement(page, (element) => element.state())).nodes).toHaveLength(3)
})

test('properties work before and after the script has run, and moveBefore keeps the run', async ({
  page,
  baseURL,
}) => {
  await openPost(
    page,
    `<gossip-playground></gossip-playground><aside></aside>
     <script>Object.assign(document.body.firstChild, { scenario: { nodes: 3 }, locale: 'zh' })</script>
     <script src="${baseURL}element.js"></script>`,
  )
  const seen = await onElement(page, async (element) => {
    const sizes = [(await element.state()).nodes.length]
    element.scenario = '{"nodes":4}'
    sizes.push((await element.state()).nodes.length)
    element.scenario = { nodes: 5 }
    await element.step(3)
    // A framework sets an equal object on every render.
    element.scenario = { nodes: 5 }
    document.querySelector('aside')?.moveBefore(element, null)
    const { nodes, round } = await element.state()
    const { scenario, locale, parentElement } = element
    return { sizes: [...sizes, nodes.length], round, scenario, locale, parent: parentElement?.localName }
  })
  expect(seen).toEqual({ sizes: [3, 4, 5], round: 3, scenario: { nodes: 5 }, locale: 'zh', parent: 'aside' })
  await expect(page.locator('iframe').contentFrame().locator('html')).toHaveAttribute('lang', /^zh/)
})
