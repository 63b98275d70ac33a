import type { Page, Response } from '@playwright/test'
import { switchToChinese } from './controls.ts'
import { beliefsOf, call, expect, openPage, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'

test.use({ maxShards: null })

const nodeButton = (page: Page, node: number) => page.locator('.graph-node').nth(node)
const position = (page: Page) => page.locator('.position')

/** T_fail is 20 rounds. Twelve nodes that push every round spread an update in well under 16. */
const FAIL_ROUNDS = 20
const SPREAD_ROUNDS = 16

test('the page opens and twelve nodes start @smoke', async ({ page }) => {
  await openPage(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Gossip Playground')
  await expect(page.locator('.graph-node')).toHaveCount(12)
  await expect.poll(() => page.workers().length, 'a coordinator and twelve nodes').toBe(13)
  const inherited = await page.locator('footer').evaluate((footer) => getComputedStyle(footer).color)
  await expect(
    page.getByRole('button', { name: 'Next round' }),
    'component styles take precedence over element defaults',
  ).not.toHaveCSS('color', inherited)
  await call(page, 'step', SPREAD_ROUNDS)
  await expect(page.getByText('All beliefs are correct.', { exact: true })).toBeVisible()
  const { beliefs } = await call(page, 'frame')
  expect(beliefs).toEqual(Array(12).fill(Array(12).fill('live')))
  await expect(nodeButton(page, 3)).toHaveAccessibleName(/^n3, up since the start; .* 11 believe it is alive/)
})

test('a click made before the lazy chunks have loaded takes effect afterwards', async ({ page }) => {
  let isHeld = true
  const held: (() => void)[] = []
  await page.route(/assets\/playground-.*\.js/, async (route) => {
    if (isHeld) await new Promise<void>((letGo) => held.push(letGo))
    await route.continue()
  })
  await page.goto('/')
  await expect(page.getByRole('button', { name: 'Next round' })).toBeVisible()
  await expect.poll(() => held.length).toBeGreaterThan(0)
  await page.getByRole('button', { name: 'Next round' }).click()
  await page.getByRole('button', { name: 'Break something' }).click()
  await expect(page.getByRole('dialog')).toHaveCount(0)
  isHeld = false
  for (const letGo of held) letGo()
  await expect(page.getByRole('dialog', { name: 'Break something' })).toBeVisible()
  await expect(position(page)).toContainText('round 5')
})

test('a step is exactly one round, forward and back', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '8 rounds/s' })
  await page.getByRole('button', { name: 'Next round' }).click()
  await expect(position(page)).toHaveText('round 1 0.25 s')
  expect(await call(page, 'state')).toMatchObject({ round: 1, tick: 10, timeMs: 250, playing: false })
  await page.keyboard.press('ArrowRight')
  await expect(position(page)).toHaveText('round 2 0.50 s')
  await page.getByRole('button', { name: 'Back one round' }).click()
  await expect(position(page)).toHaveText('round 1 0.25 s')
  expect((await call(page, 'state')).tick).toBe(10)
})

test('Space plays and pauses @smoke', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '8 rounds/s' })
  await page.getByRole('heading', { level: 1 }).click()
  await page.keyboard.press('Space')
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
  await expect.poll(async () => (await call(page, 'state')).round).toBeGreaterThan(4)
  await page.keyboard.press('Space')
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
  const { tick, playing } = await call(page, 'state')
  expect(playing).toBe(false)
  await waitForFrames(page, 24)
  expect((await call(page, 'state')).tick).toBe(tick)
})

test('a node is killed by keyboard alone, and all others detect it in time @smoke', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', SPREAD_ROUNDS)
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label') ?? '')
  for (let i = 0; i < 40 && !(await focused()).startsWith('n0,'); i++) await page.keyboard.press('Tab')
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight')
  await expect(nodeButton(page, 3)).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'n3', exact: true })).toBeVisible()
  await page.keyboard.press('Delete')
  await expect(page.locator('.panel .truth')).toHaveText(/^killed/)
  expect((await call(page, 'state')).nodes[3]?.truth).toBe('down')
  expect(await beliefsOf(page, 3), 'not detected yet').toEqual(Array(11).fill('live'))
  await page.keyboard.press('Escape')
  // The arrow keys move from node to node.
  await page.keyboard.press('Tab')
  for (let i = 0; i < FAIL_ROUNDS + SPREAD_ROUNDS; i++) await page.keyboard.press('ArrowRight')
  await expect(page.locator('.position b')).toHaveText('round 52')
  for (const belief of await beliefsOf(page, 3)) expect(['stale', 'removed']).toContain(belief)
  const news = page.locator('.event-log')
  await expect(news.getByText('n3 was killed')).toBeVisible()
  await expect(news.getByText('all nodes have marked n3 stale')).toBeVisible()
  await expect(page.locator('[aria-live=polite].unseen')).toContainText('n3')
})

test('a killed node that is restarted is known to all again', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', SPREAD_ROUNDS)
  await nodeButton(page, 7).click()
  await page.getByRole('button', { name: 'Kill n7' }).click()
  await call(page, 'step', FAIL_ROUNDS + SPREAD_ROUNDS)
  expect(await beliefsOf(page, 7)).not.toContain('live')
  await expect(page.getByRole('heading', { name: 'What the others hold for n7' })).toBeVisible()
  await page.getByRole('button', { name: 'Restart n7' }).click()
  await expect(page.locator('.panel .truth')).toHaveText(/^up since \d/)
  await call(page, 'step', SPREAD_ROUNDS)
  expect(await beliefsOf(page, 7)).toEqual(Array(11).fill('live'))
})

test("a member list shows its node's beliefs, and the count for a followed one matches the trace", async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', SPREAD_ROUNDS)
  await nodeButton(page, 5).click()
  const rows = page.locator('.node-data .member-list tbody tr')
  await expect(rows).toHaveCount(12)
  await expect(rows.nth(5)).toContainText('self')
  const { timestamps } = await call(page, 'frame')
  for (const member of [0, 3, 11])
    await expect(rows.nth(member)).toContainText(`${(timestamps[5]?.[member] as number) / 1000}`)

  await page.getByRole('button', { name: /^Follow n3/ }).click()
  const followed = timestamps[5]?.[3] as number
  const holders = timestamps.filter((list) => (list[3] ?? -1) >= followed).length
  const caption = page.locator('.stage-caption')
  await expect(caption).toContainText(`n3’s timestamp ${(followed / 1000).toFixed(2)}`)
  await expect(caption).toContainText(holders === 12 ? 'All 12 have' : `${holders} of 12 have it after`)
  await expect(page.locator('.follow-panel')).toContainText(/n5 heard it from n\d+,.* n3\./)
  await call(page, 'step', SPREAD_ROUNDS)
  await expect(caption).toContainText(/All 12 have .* It took \d+ rounds/)
  await page.locator('.stop-following').click()
  await expect(caption).not.toContainText('All 12 have')
})

test('a changed setting creates a new run that can be undone, and an invalid one is rejected at its field', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 9)
  const before = await call(page, 'digest')
  await page.getByTitle('Change settings').click()
  await page.getByLabel('Nodes', { exact: true }).fill('5')
  await page.getByRole('radio', { name: 'pull', exact: true }).check()
  await page.getByRole('button', { name: 'Start new run' }).click()
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(page.locator('.chip .summary')).toHaveText('5 nodes · timestamps, pull · random seed 7')
  await expect(page.locator('.graph-node')).toHaveCount(5)
  await expect.poll(() => page.workers().length).toBe(6)
  await page.getByRole('button', { name: 'Undo: back to the previous run' }).click()
  await expect(page.locator('.graph-node')).toHaveCount(12)
  await expect(position(page)).toHaveText('round 9 2.25 s')
  expect(await call(page, 'digest')).toBe(before)

  await page.getByTitle('Change settings').click()
  await page.getByLabel('Nodes', { exact: true }).fill('20000')
  await expect(page.getByLabel('Nodes', { exact: true })).toHaveAttribute('aria-invalid', 'true')
  await page.getByRole('button', { name: 'Start new run' }).click()
  await expect(page.getByRole('alert')).toContainText('must be between 1 and 10,000')
  await page.getByLabel('Nodes', { exact: true }).fill('100')
  await expect(page.getByRole('alert')).toHaveCount(0)
  await page.keyboard.press('Space')
  await page.keyboard.press('Escape')
  expect(await call(page, 'digest')).toBe(before)
  expect((await call(page, 'state')).playing, 'typing in a dialog triggers no page shortcuts').toBe(false)
})

test('a reset rewinds and keeps the actions', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 6)
  await call(page, 'act', { kind: 'kill', node: 2 })
  await call(page, 'step', 6)
  const before = await call(page, 'digest')
  await page.keyboard.press('r')
  await expect(position(page)).toHaveText('round 0 0.00 s')
  expect((await call(page, 'state')).nodes[2]?.truth).toBe('up')
  await call(page, 'step', 12)
  expect(await call(page, 'digest')).toBe(before)
})

test('a crash is shown, and the round continues', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', SPREAD_ROUNDS)
  await nodeButton(page, 4).click()
  await call(page, 'act', { kind: 'crash', node: 4 })
  await call(page, 'step', 1)
  await expect(page.locator('.panel .truth')).toHaveText(/^crashed/)
  await expect.poll(() => page.workers().length).toBe(12)
  await page.keyboard.press('Escape')
  await expect(page.locator('.event-log').getByText('n4 crashed')).toBeVisible()
  await call(page, 'step', 5)
  const { round, nodes } = await call(page, 'state')
  expect(round).toBe(SPREAD_ROUNDS + 6)
  expect(nodes.filter(({ truth }) => truth === 'up')).toHaveLength(11)
})

test('the cursor is dragged along its track, and moved on it by keys', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 20)
  const slider = page.getByRole('slider', { name: 'Position in the run' })
  await slider.focus()
  await page.keyboard.press('ArrowLeft')
  await expect(slider).toHaveAttribute('aria-valuetext', /^round 19, 4\.75\s/)
  await page.keyboard.press('Home')
  await expect(slider).toHaveAttribute('aria-valuetext', /^round 0,/)
  const box = await slider.boundingBox()
  if (!box) throw new Error('the track is not on the page')
  const reach = Number(await slider.getAttribute('max'))
  await page.mouse.move(box.x + box.width * 0.5, box.y + box.height / 2)
  await page.mouse.down()
  await page.mouse.move(box.x + box.width * 0.25, box.y + box.height / 2, { steps: 5 })
  await page.mouse.up()
  await expect.poll(async () => (await call(page, 'state')).tick / reach).toBeCloseTo(0.25, 1)
})

test('the table and the graph agree on every node', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', SPREAD_ROUNDS)
  await call(page, 'act', { kind: 'kill', node: 11 })
  await call(page, 'step', FAIL_ROUNDS)
  await page.getByRole('tab', { name: 'Graph' }).focus()
  await page.keyboard.press('End')
  await expect(page.getByRole('tab', { name: 'Table' })).toHaveAttribute('aria-selected', 'true')
  const rows = page.locator('.data-table tbody tr')
  await expect(rows).toHaveCount(12)
  for (const node of [0, 11]) {
    const beliefs = await beliefsOf(page, node)
    const up = (await call(page, 'state')).nodes.filter(({ id, truth }) => truth === 'up' && id !== node)
    const live = beliefs.filter((belief) => belief === 'live').length
    const stale = beliefs.filter((belief) => belief === 'stale').length
    expect(live + stale).toBe(up.length)
    await expect(rows.nth(node).locator('td').nth(2)).toHaveText(String(live))
    await expect(rows.nth(node).locator('td').nth(3)).toHaveText(String(stale))
  }
  await page.getByRole('button', { name: 'Restart n11' }).click()
  await expect(rows.nth(11)).toContainText('up since')
})

test('the language can be switched, and persists @smoke', async ({ page }) => {
  await openPage(page)
  await switchToChinese(page)
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
  await expect(page.getByRole('button', { name: '播放' })).toBeVisible()
  await expect(page.getByTitle('更改设置')).toHaveText('全部设置12 个节点 · 时间戳协议，推模式 · 随机种子 7')
  await expect(nodeButton(page, 3)).toHaveAccessibleName(/^n3，始终在运行/)
  const refused = await call(page, 'load', { nodes: 0 }).catch((error: Error) => error.message)
  expect(refused).toContain('必须在 1 到 10,000 之间')
  await page.reload()
  await expect(page.getByRole('button', { name: '播放' })).toBeVisible()
})

test('only the active language is fetched', async ({ page }) => {
  const scripts: Promise<string>[] = []
  const keep = (response: Response): void => {
    if (new URL(response.url()).pathname.endsWith('.js')) scripts.push(response.text())
  }
  page.on('response', keep)
  await openPage(page)
  await page.getByTitle('Change settings').click()
  await expect(page.getByText('Each node puts its own clock time')).toBeVisible()
  // What the first paint did not need is fetched right after it.
  await page.waitForLoadState('networkidle')
  page.off('response', keep)
  const read = (await Promise.all(scripts)).join('\n')
  // The names load with the page, and the rest has loaded for the form.
  for (const words of ['phi accrual', 'Each node increments its own heartbeat']) expect(read).toContain(words)
  for (const words of ['时间戳', '心跳']) expect(read).not.toContain(words)
})

test('a link opens the same run elsewhere @smoke', async ({ page, browser }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 9, seed: 41, params: { exchange: 'push-pull' } })
  await call(page, 'step', 6)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 14)
  await call(page, 'select', 5)
  const link = await call(page, 'link')
  const elsewhere = await browser.newContext()
  const other = await elsewhere.newPage()
  await openPage(other, link)
  await expect(other.getByRole('heading', { name: 'n5', exact: true })).toBeVisible()
  await expect(position(other)).toHaveText('round 20 5.00 s')
  expect(await call(other, 'digest')).toBe(await call(page, 'digest'))
  expect(await call(other, 'frame')).toEqual(await call(page, 'frame'))
  await expect(other.getByRole('alert')).toHaveCount(0)
  await elsewhere.close()
})

test('sharing puts that link on the clipboard', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openPage(page)
  await call(page, 'step', 4)
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('button', { name: 'Copy', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(await call(page, 'link'))
})

test('the page opens when browser storage is unavailable', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('denied', 'SecurityError')
      },
    })
  })
  await openPage(page)
  await switchToChinese(page)
  await expect(page.getByRole('button', { name: '播放' })).toBeVisible()
})
