/** The page in print, zoomed, in forced colours and with reduced motion. */
import { call, expect, openPage, type Page, test } from './fixture.ts'

const heightOf = async (page: Page, selector: string): Promise<number> =>
  (await page.locator(selector).boundingBox())?.height ?? 0

/** Kills a node a round later, so that the failure is visible. */
async function killOne(page: Page): Promise<void> {
  await call(page, 'step', 4)
  await call(page, 'act', { kind: 'kill', node: 4 })
  await call(page, 'step', 1)
}

test('each view prints as a picture with its run, round and legend, and keeps its aspect ratio', async ({
  page,
}) => {
  await openPage(page)
  await killOne(page)
  const { data } = await page
    .context()
    .newCDPSession(page)
    .then((session) => session.send('Page.printToPDF'))
  expect(Buffer.from(data, 'base64').length, 'it can be printed').toBeGreaterThan(10_000)
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  await page.emulateMedia({ media: 'print' })
  for (const shown of ['h1', '.chip', '.position', '.stage-foot .legend', '.printed-picture'])
    await expect(page.locator(shown).last()).toBeVisible()
  for (const hidden of ['.tabs', '.buttons', 'aside', '.timeline'])
    await expect(page.locator(hidden)).toBeHidden()
  // The canvas painted for the screen is scaled to fit, not stretched.
  await expect(page.locator('.printed-picture')).toHaveCSS('object-fit', 'contain')
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
})

test('a dark page is printed dark on white', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await openPage(page)
  const theme = page.locator('html')
  await expect(theme).toHaveAttribute('data-theme', 'dark')
  // The print handler loads right after the first paint.
  await expect(async () => {
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
    await expect(theme).toHaveAttribute('data-theme', 'light', { timeout: 500 })
  }).toPass()
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  await expect(theme).toHaveAttribute('data-theme', 'dark')

  /** The brightness of the painted graph: 0 is black, 255 is white. */
  await page.evaluate(() => {
    const look = (): void => {
      const graph = document.querySelector('.printed-picture') as HTMLCanvasElement
      const room = new OffscreenCanvas(64, 64).getContext('2d') as OffscreenCanvasRenderingContext2D
      room.fillStyle = '#808080'
      room.fillRect(0, 0, 64, 64)
      room.drawImage(graph, 0, 0, 64, 64)
      const { data } = room.getImageData(0, 0, 64, 64)
      document.title = String(Math.round(data.reduce((sum, value) => sum + value, 0) / data.length))
    }
    addEventListener('beforeprint', look)
  })
  const session = await page.context().newCDPSession(page)
  await session.send('Page.printToPDF')
  expect(Number(await page.title())).toBeGreaterThan(150)
})

test('in forced colours the selected tab stands out and the track is visible', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' })
  await openPage(page)
  const backgroundOf = (selector: string) =>
    page.locator(selector).evaluate((element) => getComputedStyle(element).backgroundColor)
  expect(await backgroundOf('#tab-graph')).not.toBe(await backgroundOf('#tab-matrix'))
  await expect(page.locator('.track')).toHaveCSS('border-top-style', 'solid')
})

test('with reduced motion playback jumps from round to round and no message is animated', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openPage(page)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '4 rounds/s' })
  await call(page, 'play')
  const ticks = new Set<number>()
  await expect
    .poll(async () => {
      ticks.add((await call(page, 'state')).tick)
      return ticks.size
    })
    .toBeGreaterThan(4)
  expect([...ticks].filter((tick) => tick % 10 !== 0)).toEqual([])
})

test('the first kill causes no layout shift and appears once on the timeline', async ({ page }) => {
  await openPage(page)
  const before = await heightOf(page, '#view-graph')
  await killOne(page)
  await expect(page.locator('.lane-bar')).toHaveCount(1)
  expect(await heightOf(page, '#view-graph')).toBe(before)
  await expect(page.locator('footer').getByRole('button', { name: /n4/ })).toHaveCount(1)
})

test('the Tab key stops once at the graph, and the arrows lead to every node', async ({ page }) => {
  await openPage(page)
  await expect(page.locator('.graph-node[tabindex="0"]')).toHaveCount(1)
  await page.locator('#tab-graph').focus()
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label') ?? '')
  for (let i = 0; i < 20 && !/^n\d+,/.test(await focused()); i++) await page.keyboard.press('Tab')
  const { round } = await call(page, 'state')
  const nodes = await page.locator('.graph-node').count()
  for (let presses = 1; presses <= nodes; presses++) {
    await page.keyboard.press('ArrowRight')
    await expect(page.locator(':focus')).toHaveAttribute('data-node', String(presses % nodes))
  }
  expect((await call(page, 'state')).round, 'the run does not move').toBe(round)
  await page.keyboard.press('Tab')
  expect(await focused()).not.toMatch(/^n\d+,/)
})

test.describe('on the smallest phone', () => {
  test.use({ viewport: { width: 320, height: 568 }, hasTouch: true })

  test('Kill is above the bar, and the legend is one tap away', async ({ page }) => {
    await openPage(page)
    await page.getByRole('button', { name: 'Legend' }).tap()
    await expect(page.getByRole('list', { name: 'Legend' })).toBeInViewport({ ratio: 1 })
    await page.keyboard.press('Escape')
    await call(page, 'select', 5)
    const kill = await page.getByRole('button', { name: 'Kill n5' }).boundingBox()
    const bar = await page.locator('footer').boundingBox()
    expect((kill?.y ?? 0) + (kill?.height ?? 0)).toBeLessThanOrEqual(bar?.y ?? 0)
  })
})

test.describe('zoomed to 200 %', () => {
  test.use({ viewport: { width: 683, height: 384 } })

  test('all tabs are there, and the graph has room', async ({ page }) => {
    await openPage(page)
    for (const tab of await page.getByRole('tab').all()) await expect(tab).toBeInViewport({ ratio: 1 })
    expect(await heightOf(page, '#view-graph')).toBeGreaterThan(150)
  })
})
