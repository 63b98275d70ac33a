/** Views of one run: single or side by side. */

import type { Page } from '@playwright/test'
import { showView, toggleSecondView } from './controls.ts'
import { call, expect, linkTo, openPage, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'

const phone = { width: 390, height: 844 }

const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).first()
const panel = (page: Page, name: string) => page.locator(`#view-${name}`)

/** Returns a button of the legend, and opens the rest of the legend if it is there. */
async function legendEntry(page: Page, name: string) {
  const entry = page.locator('.stage-foot').getByRole('button', { name, includeHidden: true })
  await expect(entry).toBeAttached()
  if (await entry.isHidden()) await page.getByRole('button', { name: 'More symbols' }).click()
  return entry
}

test('two views open side by side by keyboard, show the same run, and are stored in the link', async ({
  page,
  browser,
}) => {
  await openPage(page)
  await call(page, 'step', 5)
  await (await legendEntry(page, 'Show: alive')).click()
  await page.keyboard.press('Escape')
  await call(page, 'select', 4)
  await page.locator('body').press('e')
  // Tab hands the keys back to the focused element after the click.
  await page.keyboard.press('Tab')
  await page.getByRole('button', { name: 'Reveal the truth' }).press('Enter')
  await page.locator('body').press('b')
  const second = page.getByRole('tablist', { name: 'Second view' })
  await second.getByRole('tab', { selected: true }).focus()
  await page.keyboard.press('End')
  await expect(second.getByRole('tab').last()).toBeFocused()
  // Any views added later come after it.
  const table = second.getByRole('tab', { name: 'Table' })
  while (!(await table.evaluate((one) => one === document.activeElement)))
    await page.keyboard.press('ArrowLeft')
  await expect(panel(page, 'graph')).toBeInViewport({ ratio: 1 })
  await expect(panel(page, 'table')).toBeInViewport({ ratio: 1 })
  await page.locator('.graph-node').nth(4).click()
  await expect(page.locator('.data-table tbody tr').nth(4)).toHaveAttribute('aria-selected', 'true')

  const elsewhere = await browser.newContext()
  const other = await elsewhere.newPage()
  await openPage(other, await call(page, 'link'))
  await expect(panel(other, 'graph')).toBeInViewport({ ratio: 1 })
  await expect(other.locator('.data-table tbody tr')).toHaveCount(12)
  await expect(other.getByRole('region', { name: 'View as n4' })).toBeVisible()
  await expect(await legendEntry(other, 'Show: alive')).toHaveAttribute('aria-pressed', 'false')
  await elsewhere.close()

  await showView(page, 'table')
  await expect(second.getByRole('tab', { name: 'Graph' })).toHaveAttribute('aria-selected', 'true')
  await toggleSecondView(page)
  await expect(panel(page, 'graph')).toBeHidden()
  await expect(second).toHaveCount(0)
})

test('a hidden graph paints nothing, and keeps its layout when shown again', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 3)
  await page.evaluate(() => {
    const counted = window as unknown as { paints: number }
    counted.paints = 0
    const { clearRect } = CanvasRenderingContext2D.prototype
    CanvasRenderingContext2D.prototype.clearRect = function (...box) {
      counted.paints++
      clearRect.apply(this, box)
    }
  })
  const paints = () => page.evaluate(() => (window as unknown as { paints: number }).paints)
  const node = page.locator('.graph-node').nth(3)
  // A cluster that has joined is at rest.
  await call(page, 'step', 16)
  await waitForLayout(page)
  const stood = await node.boundingBox()
  await showView(page, 'table')
  const before = await paints()
  await call(page, 'play')
  await expect.poll(async () => (await call(page, 'state')).round, { timeout: 30_000 }).toBeGreaterThan(18)
  await call(page, 'pause')
  expect(await paints()).toBe(before)
  await page.locator('body').press('v')
  await expect(tab(page, 'Graph')).toHaveAttribute('aria-selected', 'true')
  await expect.poll(paints).toBeGreaterThan(before)
  expect((await node.boundingBox())?.x).toBeCloseTo(stood?.x as number, 0)
})

test('the matrix is navigated by keyboard, and a cell lists the messages that carried its timestamp', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 16)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 25)
  await tab(page, 'Matrix').click()
  const grid = page.getByRole('grid', { name: /^Matrix/ })
  const cell = page.getByRole('gridcell')
  await grid.focus()
  await expect(cell).toHaveText(/^n0 itself/)
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight', 'ArrowRight', 'ArrowRight'])
    await page.keyboard.press(key)
  const { beliefs, timestamps } = await call(page, 'frame')
  expect(beliefs[2]?.[3]).toBe('stale')
  await expect(cell).toHaveText(
    /^n2 believes n3 is stale \(timestamp \S+\ss, .* old\); actual state of n3: killed/,
  )
  await expect(cell).toContainText(`${((timestamps[2]?.[3] as number) / 1000).toFixed(2)}`)
  await expect(grid).toHaveAttribute('aria-activedescendant', 'cell-2-3')
  await expect(page.locator('.matrix-caption')).toContainText('n2 believes n3 is stale')
  const tick = (await call(page, 'state')).tick
  await page.keyboard.press('End')
  await expect(cell).toHaveText(/^n2 believes n11 is alive/)
  await page.keyboard.press('Control+End')
  await expect(cell).toHaveText(/^n11 itself/)
  await page.keyboard.press('ArrowUp')
  expect((await call(page, 'state')).tick, 'the keys of the matrix do not move the run').toBe(tick)

  await page.keyboard.press('Enter')
  const answer = page.getByRole('region', { name: 'What n10 knows about n11' })
  await expect(answer).toBeVisible()
  await expect(
    page.getByRole('heading', { name: 'n10', exact: true }),
    'the observer is selected in every view',
  ).toBeVisible()
  const hops = answer.locator('.chain button')
  const texts = await hops.allInnerTexts()
  expect(texts[0], 'the member itself sent the first').toMatch(/^n11 →/)
  expect(texts.at(-1), 'and the observer read the last').toMatch(/→ n10/)
  await expect(answer.locator('.chain li').first()).toContainText('n11 itself')
  await hops.last().click()
  await expect.poll(async () => (await call(page, 'state')).tick).toBeLessThan(tick)
  const then = await call(page, 'frame')
  expect(then.timestamps[10]?.[11], 'at that moment it had just learned it').toBe(timestamps[10]?.[11])
})

test('the matrix is sorted by age where entries have ages, and a click inspects the cell under the pointer', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 16)
  await call(page, 'act', { kind: 'kill', node: 0 })
  await call(page, 'step', 40)
  await tab(page, 'Matrix').click()
  const sorts = page.getByRole('group', { name: 'Sort by' }).getByRole('button')
  await sorts.getByText('age').click()
  const grid = page.getByRole('grid', { name: /^Matrix/ })
  await grid.focus()
  await page.keyboard.press('Control+End')
  await expect(page.getByRole('gridcell'), 'dead nodes come last').toHaveText(/^n0 has ended/)
  const box = await grid.boundingBox()
  if (!box) throw new Error('the matrix is not on the page')
  await grid.click({ position: { x: box.width * 0.6, y: box.height / 2 } })
  const asked = await page.locator('.pair-answer h3').innerText()
  const [observer, subject] = [...asked.matchAll(/n(\d+)/g)].map(([, id]) => Number(id))
  await expect(page.locator('.matrix-caption')).toContainText(
    new RegExp(`^n${observer} believes n${subject}`),
  )

  await call(page, 'load', { protocol: 'swim' })
  await expect(sorts).toHaveCount(2)
  await expect(sorts.getByText('id', { exact: true })).toHaveAttribute('aria-pressed', 'true')
})

test('the legend hides its entries in the graph and in the matrix', async ({ page }) => {
  // Twelve nodes would show only the focus member's row, which has a colour of its own.
  await openPage(page, linkTo({ nodes: 5 }))
  await call(page, 'step', 16)
  await page.locator('body').press('b')
  const paintedIn = (view: string, colour: readonly number[]) =>
    page
      .locator(`#view-${view} canvas`)
      .nth(view === 'graph' ? 1 : 0)
      .evaluate((canvas: HTMLCanvasElement, [r, g, b]) => {
        const { width, height } = canvas
        const context = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true })
        if (!context) throw new Error('there is no canvas to read from')
        context.drawImage(canvas, 0, 0)
        const { data } = context.getImageData(0, 0, width, height)
        let count = 0
        for (let at = 0; at < data.length; at += 4)
          if (data[at] === r && data[at + 1] === g && data[at + 2] === b) count++
        return count
      }, colour)
  const live = [127, 178, 214]
  await expect.poll(() => paintedIn('graph', live)).toBeGreaterThan(500)
  await expect.poll(() => paintedIn('matrix', live)).toBeGreaterThan(500)
  const entry = await legendEntry(page, 'Show: alive')
  await entry.focus()
  await page.keyboard.press('Enter')
  await expect(entry).toHaveAttribute('aria-pressed', 'false')
  await expect.poll(() => paintedIn('graph', live)).toBe(0)
  await expect.poll(() => paintedIn('matrix', live)).toBe(0)
  await page.keyboard.press('Enter')
  await expect.poll(() => paintedIn('graph', live)).toBeGreaterThan(500)
})

test('events are filtered by kind and by node, and link to their moment', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 16)
  await call(page, 'act', { kind: 'kill', node: 3 })
  await call(page, 'step', 30)
  await call(page, 'act', { kind: 'kill', node: 4 })
  await call(page, 'step', 30)
  const news = page.locator('.event-log')
  const items = news.locator('ol button')
  await expect(items.first(), 'the newest comes first').toContainText('converged')
  await expect(
    items,
    'two failures, each detected by some and by all, the first also forgotten, and three agreements',
  ).toHaveCount(11)
  await news.getByRole('button', { name: 'Converged', exact: true }).click()
  await expect(items).toHaveCount(8)
  await news.getByRole('combobox', { name: 'Node' }).selectOption('n4')
  await news.getByRole('button', { name: 'Detected', exact: true }).click()
  await expect(items).toHaveText([/^n4 was killed/])
  await items.first().press('Enter')
  await expect.poll(async () => (await call(page, 'state')).tick).toBe(461)
  await news.getByRole('combobox', { name: 'Node' }).selectOption('all nodes')
  await news.getByRole('button', { name: 'Detected', exact: true }).click()
  await expect(items.first(), 'the newest at the cursor').toContainText('n4 was killed')
  await news.getByRole('button', { name: /later$/ }).click()
  await expect(items.first(), 'the next is the outcome of the first failure').toContainText('removed n3')
})

test('the event log shows and announces the start, end and nodes of a link fault', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 2)
  await call(page, 'act', { kind: 'partition', members: '0-2', forTicks: 20 })
  await call(page, 'act', { kind: 'slow', node: 5, every: 10 })
  const news = page.locator('.event-log')
  const items = news.locator('ol .fault-begun, ol .fault-over')
  await expect(items, 'nothing has begun at the cursor').toHaveCount(0)
  await call(page, 'step', 1)
  await expect(items).toHaveText([/^Slow n5 down 10×/, /^Partition: n0-2 from the rest/])
  await call(page, 'step', 3)
  await expect(items.first()).toHaveText(/^ended: Partition: n0-2 from the rest/)
  await expect(page.locator('[aria-live=polite].unseen')).toContainText('ended: Partition: n0-2')
  // A log of a few lines has no filters.
  await call(page, 'act', { kind: 'kill', node: 8 })
  await call(page, 'seek', 61)
  await news.getByRole('combobox', { name: 'Node' }).selectOption('n5')
  await expect(items, 'a partition concerns everyone').toHaveCount(3)
  await news.getByRole('combobox', { name: 'Node' }).selectOption('n6')
  await expect(items).toHaveCount(2)
  await items.last().getByRole('button').click()
  await expect.poll(async () => (await call(page, 'state')).tick).toBe(21)
  await news.getByRole('button', { name: 'Faults' }).click()
  await expect(items).toHaveCount(0)
  await expect(page.locator('.timeline-mark'), 'the lanes show them').toHaveCount(0)
})

test.describe('on a phone', () => {
  test.use({ viewport: phone, hasTouch: true, isMobile: true })

  test('a tab opens its view, and the others are unreachable', async ({ page }) => {
    await openPage(page)
    await page.getByRole('button', { name: 'More views' }).tap()
    await page.getByRole('button', { name: 'Table' }).tap()
    const last = page.getByRole('tab').last()
    await expect(page.locator(`#${await last.getAttribute('aria-controls')}`)).toBeInViewport({ ratio: 1 })
    await expect(last).toHaveAttribute('aria-selected', 'true')
    await expect(panel(page, 'graph')).toHaveAttribute('inert')
    await expect(panel(page, 'graph')).toBeHidden()
    await page.locator('body').press('v')
    await expect(panel(page, 'graph')).toBeVisible()
    await expect(panel(page, 'graph')).toBeInViewport({ ratio: 1 })
    await page.setViewportSize({ width: 844, height: 390 })
    await expect(panel(page, 'graph')).toBeInViewport({ ratio: 1 })
  })
})

test('Spread opens with the curve and the network load in view', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openPage(page)
  await call(page, 'step', 14)
  await call(page, 'follow', 0)
  await call(page, 'step', 4)
  await showView(page, 'spread')
  const charts = page.locator('.spread .chart')
  await expect(charts).toHaveCount(2)
  for (const chart of await charts.all()) await expect(chart).toBeInViewport({ ratio: 0.99 })
})

test('the matrix is painted whenever the tick changes, and not while it rests', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 30)
  await showView(page, 'matrix')
  await expect(page.locator('.matrix-caption')).toBeVisible()
  /** Counts the frames that show another tick than the one before, and those in which cells are painted. */
  const watch = (frames: number) =>
    page.locator('.matrix canvas').evaluate(async (canvas: HTMLCanvasElement, frames) => {
      const context = canvas.getContext('2d')
      const counts = { ticks: 0, paints: 0 }
      await new Promise(requestAnimationFrame)
      context.clearRect = () => void counts.paints++
      let before = await window.playground.state()
      for (let i = 0; i < frames; i++) {
        await new Promise(requestAnimationFrame)
        const now = await window.playground.state()
        if (now.tick !== before.tick) counts.ticks++
        before = now
      }
      return counts
    }, frames)
  await expect.poll(() => watch(10)).toEqual({ ticks: 0, paints: 0 })
  await page.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '8 rounds/s' })
  await call(page, 'play')
  const { ticks, paints } = await watch(90)
  expect(ticks).toBeGreaterThan(0)
  // The last tick may arrive after its frame.
  expect(paints).toBeGreaterThanOrEqual(ticks - 1)
})
