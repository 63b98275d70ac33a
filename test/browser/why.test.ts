/** The panel's sentences about one node's belief, and the path that goes with them. */
import { combinations } from '../support/sample.ts'
import { openShare } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'

test.use({ viewport: { width: 1366, height: 650 } })

const SCENARIO = {
  nodes: 12,
  seed: 21,
  params: { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 },
  actions: [{ at: 80, kind: 'kill', node: 9 }],
}

const linkAt = (tick: number) => `/#run=${btoa(JSON.stringify({ scenario: SCENARIO, tick, rules: 8 }))}`

async function openCrash(page: Page): Promise<void> {
  await openPage(page, linkAt(125))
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

const explainedIn = (page: Page) => page.locator('.why select option:checked')

/** Opens the Share dialog's link in a page that has not seen the run. */
async function followLink(page: Page): Promise<void> {
  await openShare(page)
  const link = await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue()
  await page.goto('about:blank')
  await openPage(page, link)
}

test('a reload, a link and a saved run explain the node that was chosen', async ({ page }) => {
  await openCrash(page)
  await expect(explainedIn(page)).not.toHaveText('n2')
  await page.getByRole('combobox', { name: 'The node to explain' }).selectOption({ label: 'n2' })
  await page.reload()
  await expect(explainedIn(page)).toHaveText('n2')
  await followLink(page)
  await expect(explainedIn(page)).toHaveText('n2')

  await openShare(page, 'File')
  const downloading = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  const file = await (await downloading).path()
  await page.goto('about:blank')
  await openPage(page)
  await openShare(page, 'File')
  await page.locator('.share-dialog input[type=file]').setInputFiles(file)
  await expect(explainedIn(page)).toHaveText('n2')
})

test('a link explains the node that the page has kept to since an earlier round', async ({ page }) => {
  await openPage(page, linkAt(175))
  const fresh = await explainedIn(page).textContent()
  await page.goto('about:blank')
  await openPage(page, linkAt(95))
  const kept = await explainedIn(page).textContent()
  expect(kept).not.toBe(fresh)
  await call(page, 'step', 8)
  await expect(page.locator('.why h2')).toContainText('presumes n9 dead')
  await followLink(page)
  await expect(page.locator('.why h2')).toContainText('presumes n9 dead')
  await expect(explainedIn(page)).toHaveText(kept)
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

for (const [locale, nodes] of combinations(['en', 'zh'], [12, 5]))
  test(`in ${locale}, a kill among ${nodes} nodes has its sentences, chart and detection time in view`, async ({
    page,
  }) => {
    const scenario = { ...SCENARIO, nodes, actions: [{ at: 80, kind: 'kill', node: 3 }] }
    await openPage(page, `/?locale=${locale}#run=${btoa(JSON.stringify({ scenario, tick: 186, rules: 8 }))}`)
    await page.locator('.graph-node[data-node="3"]').press('Enter')
    await expect(page.locator('.node-panel h2')).toHaveText('n3')
    await expect(page.locator('.why li')).toHaveCount(4)
    for (const part of ['.why', '.age-chart', '.trade-off'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 1 })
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
    `/#run=${btoa(JSON.stringify({ scenario: { nodes: 12, params: { exchange: 'push-pull', tFailMs: 2000 } }, tick: 120, focus: 3, present: true }))}`,
  )
  const handle = page.locator('.age-chart .knob input')
  await handle.focus()
  await expect(page.locator('.why')).toHaveCount(0)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 1)
  await expect(page.locator('.why')).toBeVisible()
  await expect(handle).toBeFocused()
})

for (const [screen, viewport] of [
  ['on a laptop', { width: 1366, height: 650 }],
  ['presented', { width: 1280, height: 720 }],
] as const)
  test(`${screen}, a click shows a node’s list and reasons, and the next makes it the topic`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await openCrash(page)
    if (screen === 'presented') await page.keyboard.press('p')
    await waitForLayout(page)
    const node = page.locator('.graph-node[data-node="1"]')
    const list = page.getByRole('table', { name: /^what n1 believes/i })
    const chart = page.locator('.age-chart h3')
    await node.click()
    await expect(list.locator('tbody tr')).toHaveCount(12)
    await expect(page.locator('.why li').last()).toContainText('n1 will presume n9 dead')
    const buttons = ['Kill n1', 'View as n1'].map((name) => page.getByRole('button', { name }))
    for (const part of [list, page.locator('.why h2'), ...buttons])
      await expect(part).toBeInViewport({ ratio: 1 })
    await expect(chart).toHaveText('Age of n9’s timestamp at n1')
    await node.press('Enter')
    await expect(chart).toContainText('Age of n1’s timestamp')
    await expect(list).toBeInViewport({ ratio: 1 })
    await node.press('Enter')
    await expect(node).toHaveAttribute('aria-pressed', 'false')
  })
