/** Information flow: following a timestamp, lanes and causal cones, and the measured and expected curves. */
import { showView } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

test('a node’s next timestamp is followed from its creation, also through a link', async ({
  page,
  browser,
}) => {
  await openPage(page)
  await call(page, 'step', 14)
  await page.locator('.graph-node').nth(3).click()
  await page.getByRole('button', { name: 'Follow its next timestamp' }).click()
  const caption = page.locator('.stage-caption')
  const panel = page.locator('.follow-panel')
  await expect(caption).toContainText('Following n3’s next timestamp. No node has it yet.')
  await call(page, 'step', 3)
  await expect(caption).toContainText('n3’s timestamp 3.50')
  await expect(caption).toContainText(/\d+ of 12 have it after 3 rounds\./)
  await expect(panel).toContainText('The spread starts at n3.')
  const { timestamps } = await call(page, 'frame')
  const holders = timestamps.flatMap((list, node) => ((list[3] ?? -1) >= 3500 ? [node] : []))
  await expect(caption).toContainText(`${holders.length} of 12`)
  const told = holders.find((node) => node !== 3) as number
  await call(page, 'select', told)
  await expect(panel).toContainText(new RegExp(`n${told} heard it from n\\d+`))
  const link = await call(page, 'link')
  const elsewhere = await browser.newContext()
  const other = await elsewhere.newPage()
  await openPage(other, link)
  await expect(other.locator('.stage-caption')).toContainText(
    `${holders.length} of 12 have it after 3 rounds.`,
  )
  await elsewhere.close()
  await page.keyboard.press('Escape')
  await call(page, 'select', 3)
  await page.keyboard.press('f')
  await expect(panel).toHaveCount(0)
})

test('every step in the space-time view is reachable by keyboard, described, and can be jumped to', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'act', { kind: 'kill', node: 3, at: 63 })
  await call(page, 'step', 9)
  await page.getByRole('tab', { name: 'Space–time' }).first().click()
  const stage = page.getByRole('group', { name: /^Space–time diagram/ })
  await stage.focus()
  await page.keyboard.press('ArrowLeft')
  const caption = page.locator('.space-time-caption')
  await expect(caption).toContainText(/round 8.*n0/)
  await expect(caption).toContainText(/Of the events in view, \d+ may have influenced it/)
  for (let lane = 0; lane < 3; lane++) await page.keyboard.press('ArrowDown')
  await expect(caption).toContainText('n3 was killed')
  await expect(
    page.getByRole('heading', { name: 'n3', exact: true }),
    'the selection is shared by all views',
  ).toBeVisible()
  await page.keyboard.press('ArrowLeft')
  await expect(caption).not.toContainText('n3 was killed')
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await call(page, 'state')).tick).toBeLessThan(64)
  await page.keyboard.press('Escape')
  await expect(caption).toContainText('faint: nothing new')
  expect((await call(page, 'state')).playing).toBe(false)
})

test('the selected step is cleared with its run, and the next run is drawn', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 30)
  await page.getByRole('tab', { name: 'Space–time' }).first().click()
  const stage = page.getByRole('group', { name: /^Space–time diagram/ })
  await stage.focus()
  await page.keyboard.press('ArrowLeft')
  await expect(page.locator('.space-time-caption')).toContainText(/n\d/)
  await call(page, 'load', { nodes: 3 })
  await call(page, 'step', 2)
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
  await expect(stage).toBeVisible()
  expect(await page.pageErrors()).toEqual([])
})

test('the space-time diagram zooms, pans, follows the cursor again, and has an equivalent table', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'load', { nodes: 60 })
  await call(page, 'step', 12)
  await page.getByRole('tab', { name: 'Space–time' }).first().click()
  const withCursor = page.getByRole('button', { name: 'Follow the cursor' })
  await expect(withCursor).toHaveAttribute('aria-pressed', 'true')
  await page.getByRole('button', { name: 'Zoom in' }).click()
  await expect(withCursor).toHaveAttribute('aria-pressed', 'false')
  const stage = page.locator('.space-time-stage')
  const viewState = async (): Promise<string> => (await stage.screenshot()).toString('base64')
  const before = await viewState()
  await stage.hover()
  await page.mouse.wheel(0, 300)
  await expect.poll(viewState).not.toBe(before)
  await page.getByRole('button', { name: 'Show all lanes' }).click()
  await withCursor.click()
  await page.getByRole('button', { name: 'As a table' }).click()
  const rows = page.locator('.space-time-table tbody tr')
  await expect(rows).toHaveCount(120)
  await call(page, 'select', 7)
  await expect(page.locator('.space-time-table caption')).toContainText('of n7')
  await expect(rows.last()).toContainText('n7')
  await rows.last().getByRole('button').click()
  await expect(page.locator('.space-time-caption')).toContainText('n7')
})

for (const view of ['matrix', 'space-time'])
  test(`the ${view} view is repainted in the light theme before a dark page is printed`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' })
    await openPage(page)
    await call(page, 'step', 6)
    await showView(page, view)
    const canvas = page.locator(`#view-${view} canvas`)
    await page.emulateMedia({ colorScheme: 'light' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'light')
    const pixels = () => canvas.evaluate((element: HTMLCanvasElement) => element.toDataURL())
    await canvas.screenshot()
    const light = await pixels()
    await page.emulateMedia({ colorScheme: 'dark' })
    await expect.poll(async () => (await pixels()) === light).toBe(false)
    await canvas.evaluate((element: HTMLCanvasElement) =>
      addEventListener('beforeprint', () => {
        element.dataset.printed = element.toDataURL()
      }),
    )
    await (await page.context().newCDPSession(page)).send('Page.printToPDF')
    expect((await canvas.getAttribute('data-printed')) === light).toBe(true)
  })

test('the spread view draws the theoretical band where one is known, and gives the same in numbers', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 14)
  await showView(page, 'spread')
  await page.getByRole('button', { name: 'Follow n0’s next timestamp' }).click()
  await call(page, 'step', 3)
  const spread = page.locator('.spread')
  await expect(spread.locator('.theory .band')).toHaveCount(1)
  await expect(spread).toContainText('Markov chain')
  const { timestamps } = await call(page, 'frame')
  const have = timestamps.filter((list) => (list[0] ?? -1) >= 3500).length
  await expect(spread).toContainText(`After 3 rounds, ${have} of 12 had it.`)
  await spread.getByText('As a table').first().click()
  const row = spread.locator('table').first().locator('tbody tr').nth(3)
  await expect(row.locator('td').first()).toHaveText(String(have))
  await call(page, 'act', { kind: 'kill', node: 5 })
  await call(page, 'step', 30)
  await expect(spread).toContainText('n5: 11 of 11 stopped believing it alive')
  await call(page, 'load', { nodes: 12, params: { stagger: true } })
  await call(page, 'step', 14)
  await call(page, 'follow', 0, 3000)
  await call(page, 'step', 4)
  await expect(spread).toContainText('No theory curve: it assumes that all nodes start their rounds together')
  await expect(spread.locator('.theory .band')).toHaveCount(0)
})

for (const [device, size] of [
  ['phone', { width: 390, height: 844 }],
  ['laptop', { width: 1440, height: 900 }],
] as const)
  test(`neither view is clipped on a ${device}`, async ({ page }) => {
    await page.setViewportSize(size)
    await openPage(page)
    await call(page, 'step', 14)
    await call(page, 'follow', 2, 3000)
    for (const name of ['space-time', 'spread']) {
      await showView(page, name)
      await call(page, 'step', 2)
      const wide = await page.evaluate(
        () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
      )
      expect(wide, `${name} makes the page wider`).toBeLessThanOrEqual(0)
      const pane = page.locator(`.${name}`)
      // On a phone it slides into place.
      await expect
        .poll(async () => {
          const box = await pane.boundingBox()
          return box !== null && box.x >= 0 && box.x + box.width <= size.width + 1
        }, `${name} leaves the page`)
        .toBe(true)
    }
  })
