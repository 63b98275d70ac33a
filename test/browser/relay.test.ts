import { showView } from './controls.ts'
import { call, expect, linkTo, openPage, test } from './fixture.ts'

test('a size that is too large for relay opens with gossip, and says why', async ({ page }) => {
  await openPage(page, linkTo({ nodes: 5, params: { spread: 'relay' } }))
  const size = page.getByRole('button', { name: '64 nodes' })
  await size.click()
  await expect(size).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByText('This cluster uses gossip. Relay runs with at most 24 nodes')).toBeVisible()
})

test('the experiment form says why relay cannot run a size', async ({ page }) => {
  await openPage(page, linkTo({ nodes: 5, params: { spread: 'relay' } }))
  await page.getByText('Experiments', { exact: true }).first().click()
  await page.locator('a[href*="custom"]').click()
  await page.getByLabel('Values').fill('8 32')
  await page.getByRole('button', { name: 'Measure', exact: true }).click()
  await expect(page.locator('.measure-form').getByRole('alert')).toContainText(
    'Relay runs with at most 24 nodes',
  )
})

test('the original system’s code opens at Gossip, and a presentation leads back to the graph', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openPage(page)
  await page.getByLabel('Protocol', { exact: true }).selectOption('original')
  await page.getByRole('button', { name: 'Show the playground’s version of the code' }).click()
  await expect(page.locator('.cm-line', { hasText: 'function Gossip()' })).toBeInViewport()
  await expect(page.locator('.code-original', { hasText: 'one random member' })).toBeInViewport()
  await page.keyboard.press('p')
  await page.locator('.presenter-tools').getByRole('button', { name: 'Show the graph' }).click()
  await expect(page.locator('.graph-node')).toHaveCount(12)
})

test('on a phone, a selected node’s name heads its panel once', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openPage(page, linkTo({ nodes: 5, params: { spread: 'relay', tCleanupMs: 5000 } }))
  await call(page, 'select', 2)
  await expect(page.locator('.node-panel h2')).toHaveText('n2')
  const label = () =>
    page.locator('.node-panel > .actions').evaluate((row) => getComputedStyle(row, '::before').content)
  await expect.poll(label).toBe('none')
})

test('a presented large cluster also leads back to the graph', async ({ page }) => {
  await openPage(page, linkTo({ nodes: 300 }))
  await showView(page, 'spread')
  await page.keyboard.press('p')
  const back = page.getByRole('button', { name: 'Show the graph' })
  await back.click()
  await expect(page.locator('#view-graph')).not.toHaveAttribute('inert')
  await expect(back).toHaveCount(0)
})

test('a lecture reaches the code by a click, and sees whole lines beside the marked one’s note', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openPage(page, linkTo({ nodes: 5, params: { spread: 'relay', tCleanupMs: 5000 } }))
  await page.keyboard.press('p')
  await expect(page.locator('.original-functions dd').last()).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Next step' }).click()
  await page.locator('.presenter-tools').getByRole('button', { name: 'Code' }).click()
  await expect(page.locator('.cm-marked').first()).toContainText('beliefs[id] = LIVE')
  await expect(page.locator('.code-original', { hasText: 'newer timestamp wins' })).toBeInViewport({
    ratio: 0.99,
  })
  const visibleShares = () =>
    page.locator('.cm-scroller').evaluate((scroller) => {
      const { top, bottom } = scroller.getBoundingClientRect()
      return [...scroller.querySelectorAll('.cm-line')]
        .map((line) => line.getBoundingClientRect())
        .map((box) => (Math.min(box.bottom, bottom) - Math.max(box.top, top)) / box.height)
        .filter((share) => share > 0.1)
    })
  await expect.poll(async () => Math.min(...(await visibleShares()))).toBeGreaterThan(0.9)
  expect((await visibleShares()).length).toBeGreaterThanOrEqual(15)
})

test('the timeout’s handle leaves the mark of a detection visible', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  const actions = [{ at: 40, kind: 'kill', node: 3 }]
  await openPage(page, linkTo({ nodes: 5, params: { spread: 'relay', tCleanupMs: 5000 }, actions }))
  await call(page, 'select', 3)
  await page.keyboard.press('p')
  await call(page, 'seek', 240)
  const knob = await page.locator('.age-chart .knob').boundingBox()
  const mark = await page.locator('.age-chart .chart .marker').last().boundingBox()
  expect(mark.x + mark.width).toBeLessThan(knob.x)
})
