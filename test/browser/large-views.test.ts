import { readFileSync } from 'node:fs'
import { openShare, showView } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'

test.describe.configure({ timeout: 240_000 })
const SLOW = { timeout: 60_000 }

const linkTo = (kind: 'run' | 'crowd', shared: object): string =>
  `/#${kind}=${Buffer.from(JSON.stringify(shared)).toString('base64url')}`
const KILLED = { nodes: 300, params: { tFailMs: 7000 }, actions: [{ at: 300, kind: 'kill', node: 7 }] }

const caption = (page: Page) => page.locator('.stage-caption')
const status = (page: Page) => page.locator('.sample-status')

async function selectByNumber(page: Page, node: number): Promise<void> {
  await page.getByLabel('Node number').fill(String(node))
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: `n${node}`, exact: true })).toBeVisible()
}

test('one click starts thousands of nodes, and all of them detect a failure', async ({ page }) => {
  await openPage(page, '/')
  await page.getByRole('button', { name: '4,096 nodes', exact: true }).click()
  await expect(caption(page)).toHaveText('n2389 is listed as alive by 4,095 of 4,095 other nodes.', SLOW)
  await expect(status(page)).toBeEmpty()
  await selectByNumber(page, 17)
  await expect(page.locator('.node-data')).toContainText('4,096 alive', SLOW)
  await page.getByRole('button', { name: 'Kill n17' }).click()
  await expect(status(page)).toContainText('after 24 rounds of silence', SLOW)
  await call(page, 'step', 26)
  await expect(caption(page)).toHaveText('n17 is down, and 4,095 of 4,095 nodes presume it dead.', SLOW)
  await expect(status(page)).toContainText('All nodes detected the failure')
  await expect(page.locator('.legend:visible')).toContainText('stale')
  expect(await page.locator('body *').count(), 'no element per node').toBeLessThan(1500)
})

test('dots are selected, walked, zoomed and given faults like the nodes of a small graph', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page, linkTo('crowd', { scenario: KILLED, member: 7, round: 25 }))
  const dot = page.locator('.graph-node')
  await expect(dot).toHaveAccessibleName(/^n7: up/, SLOW)
  await dot.focus()
  /** Walks to a neighbouring dot, and returns its name. */
  const walk = async (): Promise<string> => {
    const from = (await dot.getAttribute('data-node')) ?? ''
    await page.keyboard.press('ArrowRight')
    await expect(dot).not.toHaveAttribute('data-node', from)
    return `n${await dot.getAttribute('data-node')}`
  }
  const first = await walk()
  await expect(dot).toBeFocused()
  await expect(dot).toHaveAccessibleName(new RegExp(`^${first}: .*${first} believes n7 is alive`), SLOW)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: first, exact: true })).toBeVisible()
  await expect(page.locator('.contacts')).toContainText('In the last round it sent to n', SLOW)

  await waitForLayout(page)
  const second = await walk()
  await waitForLayout(page)
  const box = await dot.boundingBox()
  if (box === null) throw new Error('the dot has no button')
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2)
  await expect(page.getByRole('heading', { name: second, exact: true })).toBeVisible()
  await expect(page.locator('.contacts')).toContainText('In the last round it sent to n', SLOW)
  await waitForLayout(page)
  await dot.click({ button: 'right' })
  await expect(page.getByRole('dialog')).toContainText(second)
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: 'Zoom in' }).click()
  await page.keyboard.press('i')
  await expect.poll(async () => (await dot.boundingBox())?.width).toBeGreaterThan(2 * box.width)
  await expect(dot).toBeInViewport()
  await openShare(page, 'Picture')
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /SVG/ }).click(),
  ])
  const svg = readFileSync(await download.path(), 'utf8')
  for (const text of [`>${second}<`, 'round 25']) expect(svg).toContain(text)
})

test('a view that needs the trace is disabled and says why, also when a link names it', async ({ page }) => {
  await openPage(page, linkTo('run', { scenario: { nodes: 300 }, view: 'space-time' }))
  const reason = page.locator('.stage-head').getByRole('status')
  await expect(reason).toContainText('Space–time needs every message', SLOW)
  await expect(page.getByRole('tab', { name: 'Graph' })).toHaveAttribute('aria-selected', 'true')
  await expect(page.getByRole('tab', { name: 'Space–time' })).toBeDisabled()
  await page.getByRole('tab', { name: 'Graph' }).press('ArrowRight')
  await expect(reason).toBeHidden()
  await page.keyboard.press('ArrowRight')
  await expect(page.getByRole('tab', { name: 'Space–time' })).toBeFocused()
  await expect(reason).toContainText('Space–time needs')
  await expect(page.getByRole('grid')).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await expect(page.getByRole('tab', { name: 'Spread' })).toHaveAttribute('aria-selected', 'true')
  await page.getByRole('button', { name: 'More views' }).click()
  await page.getByRole('button', { name: 'Code', exact: true }).click({ force: true })
  await expect(reason).toContainText('Code needs')
  await page.getByRole('button', { name: '12 nodes', exact: true }).click()
  await expect(page.getByRole('tab', { name: 'Space–time' })).toBeEnabled()
  await expect(reason).toBeHidden()
})

test('the matrix shows both sides of a partition, and the keyboard picks a block', async ({ page }) => {
  const actions = [{ at: 250, kind: 'partition', members: '0-199' }]
  const params = { exchange: 'push-pull', tFailMs: 6000, tCleanupMs: 60_000 }
  await openPage(page, linkTo('crowd', { scenario: { nodes: 400, params, actions }, member: 0, round: 52 }))
  await expect(status(page)).toContainText('The network is partitioned', SLOW)
  await showView(page, 'matrix')
  const text = page.locator('.matrix-caption')
  await expect(text).toContainText('In 50% of the sampled pairs', SLOW)
  await page.getByRole('grid').press('End')
  await expect(text).toContainText('What n0–n19 believe about n380–n399: 400 stale.', SLOW)
})

test('a heal that is invisible because the member is down is reported', async ({ page }) => {
  const actions = [
    { at: 100, kind: 'kill', node: 7 },
    { at: 110, kind: 'partition', members: '0-149', forTicks: 20 },
  ]
  await openPage(page, linkTo('crowd', { scenario: { nodes: 300, actions }, member: 7, round: 15 }))
  await expect(status(page)).toContainText('The partition is over, but n7 no longer runs.', SLOW)
  await selectByNumber(page, 8)
  await expect(caption(page)).toContainText('n8 is', SLOW)
  await expect(status(page)).not.toContainText('no longer runs')
})

test("a phone shows a paused member, and a node's own list also in the past", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const actions = [{ at: 1, kind: 'freeze', node: 7 }]
  const scenario = { protocol: 'swim', nodes: 300, params: { acquainted: true }, actions }
  await openPage(page, linkTo('crowd', { scenario, member: 7, round: 4 }))
  await expect(caption(page)).toContainText('n7 is paused', SLOW)
  await expect(page.locator('.legend:visible')).toContainText('paused')
  await selectByNumber(page, 7)
  await page.getByRole('button', { name: 'Resume n7' }).click()
  await expect(caption(page)).not.toContainText('paused', SLOW)
  await call(page, 'step', -2)
  await page.getByRole('button', { name: 'Close the member list' }).click()
  await selectByNumber(page, 5)
  const own = page.locator('.node-data .member-list tr', { hasText: 'self' })
  await expect(own.getByRole('rowheader')).toHaveText('n5', SLOW)
})

test('Spread compares a followed timestamp with the theory, or says why it cannot', async ({ page }) => {
  await openPage(page)
  for (const [exchange, text] of [
    ['push-pull', 'No theory curve: it assumes that messages and replies arrive'],
    ['push', 'expected mean'],
  ] as const) {
    await call(page, 'load', { nodes: 300, params: { exchange, tFailMs: 8000 } })
    await call(page, 'step', 28)
    await showView(page, 'spread')
    await page.locator('.spread').getByRole('button', { name: 'Follow n175’s next timestamp' }).click()
    await call(page, 'step', 3)
    await expect(page.locator('.spread').getByText(text)).toBeVisible(SLOW)
    await expect(caption(page)).toContainText('of 300 have it after 3 rounds')
    await page.getByRole('button', { name: 'Stop following' }).click()
  }
})

test('a pulled rumour is reported when it has died out', async ({ page }) => {
  const scenario = { protocol: 'rumour', nodes: 300, params: { exchange: 'pull' } }
  await openPage(page, linkTo('crowd', { scenario, round: 40 }))
  await expect(status(page)).toContainText('The rumour has died out', SLOW)
  await expect(caption(page)).toContainText(/died out\. \d+ of 300 have it|All 300 have the rumour/)
})

test("while a round's messages are animated, the caption matches the dots below them", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page, linkTo('crowd', { scenario: KILLED, member: 7, round: 30 }))
  await expect(caption(page)).toContainText('n7 is listed as alive', SLOW)
  const positionAtChange = await caption(page).evaluate(
    (element) =>
      new Promise((resolve) => {
        new MutationObserver(() => {
          if (element.textContent?.startsWith('n7 is down'))
            resolve(document.querySelector('.position b')?.textContent)
        }).observe(element, { subtree: true, characterData: true, childList: true })
        window.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }))
      }),
  )
  expect(positionAtChange).toBe('round 31')
})
