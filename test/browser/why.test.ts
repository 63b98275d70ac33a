/** The panel's sentences about one node's belief, and the path that goes with them. */
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'

test.use({ viewport: { width: 1366, height: 650 } })

const SCENARIO = {
  nodes: 12,
  seed: 21,
  params: { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 },
  actions: [{ at: 80, kind: 'kill', node: 9 }],
}

async function openCrash(page: Page): Promise<void> {
  await openPage(page, `/#run=${btoa(JSON.stringify({ scenario: SCENARIO, tick: 125, rules: 8 }))}`)
  await expect(page.locator('.why .number').first()).toBeVisible()
  await waitForLayout(page)
}

test('the heading’s menu explains another node by keyboard, and the chart follows', async ({ page }) => {
  await openCrash(page)
  const menu = page.getByRole('combobox', { name: 'The node to explain' })
  const chosen = () => menu.locator('option:checked').textContent()
  const first = await chosen()
  await menu.press('ArrowDown')
  await expect.poll(chosen).not.toBe(first)
  await expect(menu).toBeFocused()
  const node = await chosen()
  await expect(page.locator('.why li').last()).toContainText(`${node} will presume n9 dead in`)
  await expect(page.locator('.topic')).toContainText(new RegExp(`timestamp at\\s*${node}(?!\\d\\d)`))
})

test('during playback the block keeps its place and height, and says only its last sentence', async ({
  page,
}) => {
  await openCrash(page)
  const block = page.locator('.why')
  const box = await block.boundingBox()
  await call(page, 'play')
  await expect(block.locator('li')).toHaveCount(1)
  expect(await block.boundingBox()).toEqual(box)
  await expect(block.locator('li')).toContainText('presumed n9 dead', { timeout: 20_000 })
  expect(await block.boundingBox()).toEqual(box)
  await call(page, 'pause')
  await expect(block.locator('li').first()).toContainText('n9 wrote a timestamp')
})

test('a user who kills a node without closing the guide gets all the sentences', async ({ page }) => {
  await openPage(page, '/')
  await page.getByRole('button', { name: '12 nodes', exact: true }).click()
  await expect(page.locator('.position b')).toHaveText('round 6')
  await call(page, 'act', { kind: 'kill', node: 5 })
  await call(page, 'step', 4)
  await expect(page.locator('.guide')).toBeVisible()
  await expect(page.locator('.why .number').first()).toBeInViewport()
  await expect(page.locator('.why li').last()).toBeInViewport()
})

test('a printed legend is whole, and does not refer to the panel', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 900 })
  await openCrash(page)
  await expect(page.locator('.legend .numbers')).toBeVisible()
  await page.setViewportSize({ width: 720, height: 900 })
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('.legend .numbers')).toBeHidden()
  await expect(page.locator('.legend .link')).toBeVisible()
  const edges = await page
    .locator('.legend li:visible')
    .evaluateAll((items) =>
      items.flatMap((item) => [item.getBoundingClientRect().left, item.getBoundingClientRect().right]),
    )
  expect(edges.filter((x) => x < 0 || x > 720)).toEqual([])
})

test('the timeout’s handle keeps the focus when the sentences appear', async ({ page }) => {
  await openPage(
    page,
    `/#run=${btoa(JSON.stringify({ scenario: { nodes: 12, params: { exchange: 'push-pull', tFailMs: 2000 } }, tick: 120, selected: 3 }))}`,
  )
  const handle = page.locator('.age-chart .knob input')
  await handle.focus()
  await expect(page.locator('.why')).toHaveCount(0)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 1)
  await expect(page.locator('.why')).toBeVisible()
  await expect(handle).toBeFocused()
})
