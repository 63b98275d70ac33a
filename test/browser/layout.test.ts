/** How much of the window the picture has, and that nothing resizes it or moves a control. */

import { some } from '../support/some.ts'
import { showView } from './controls.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForFrames } from './frames.ts'

const boxOf = (page: Page, selector: string) => page.locator(selector).boundingBox()

/** The share of the window that the graph has, with its caption. */
async function graphShare(page: Page): Promise<number> {
  const graph = await boxOf(page, '.captioned')
  const window = page.viewportSize()
  return graph && window ? (graph.width * graph.height) / (window.width * window.height) : 0
}

const FIXED = ['#view-graph', '#tab-matrix', '.break-button', '.next-round', '.timeline-place']

for (const [width, height, share] of [
  [1440, 900, 0.58],
  [1366, 768, 0.55],
  [390, 844, 0.55],
] as const)
  test(`at ${width}×${height} the graph has the window, and a first visit moves nothing`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await openPage(page, '/')
    await expect(page.locator('.guide')).toContainText('Press Next step')
    expect(await graphShare(page)).toBeGreaterThanOrEqual(share)
    // A phone folds the sizes away.
    const fixed = width > 390 ? [...FIXED, '.sizes'] : FIXED
    const boxes = () => Promise.all(fixed.map((selector) => boxOf(page, selector)))
    const first = await boxes()
    const expectStill = async (prompt: string): Promise<void> => {
      await expect(page.locator('.guide')).toContainText(prompt)
      expect(await boxes()).toEqual(first)
    }
    await page.getByRole('button', { name: 'Next step' }).click()
    await expectStill('Press Next round')
    await call(page, 'step', 8)
    await expectStill('Select n4')
    await page.locator('[data-node="4"]').click()
    await expectStill('Kill n4')
    await page.getByRole('button', { name: 'Kill n4', exact: true }).click()
    await expectStill('writes no more timestamps')
    await expect(page.locator('html'), 'Play is highlighted').toHaveAttribute('data-next', 'play')
    if (width > 390) await expect(page.locator('.run-on')).toBeInViewport({ ratio: 1 })
    await call(page, 'step', 10)
    await expectStill('each node presumes n4 dead')
    await page.getByRole('button', { name: '12 nodes', exact: true }).click()
    await expectStill('How long does one take')
  })

test('in a lesson on a phone the graph has 40% of the window, before and after the answer', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  for (const at of ['1-ask', '1-reveal']) {
    await page.goto(`/?lesson=rumour&at=${at}`)
    await expect(page.locator('.lesson-foot')).toBeVisible()
    expect(await graphShare(page)).toBeGreaterThanOrEqual(0.4)
  }
})

test('a partition is healed with one click beside the button that caused it', async ({ page }) => {
  await openPage(page)
  await call(page, 'act', { kind: 'partition', members: '0-5' })
  await call(page, 'step', 2)
  const faults = page.getByRole('list', { name: 'Faults in force' })
  await expect(faults.getByRole('listitem')).toHaveText([/^Partition/])
  await faults.getByRole('button', { name: 'Heal' }).click()
  await expect(faults).toHaveCount(0)
  await expect(page.locator('.event-log')).toContainText('Heal')
})

test('the legend has at most five entries, and the rest behind a button', async ({ page }) => {
  await openPage(page)
  await call(page, 'act', { kind: 'kill', node: 4 })
  await call(page, 'step', 30)
  const entries = page.locator('.stage-foot').getByRole('listitem')
  const more = page.getByRole('button', { name: 'More symbols' })
  await expect(more).toBeVisible()
  const shown = await entries.count()
  expect(shown).toBeLessThanOrEqual(5)
  await more.click()
  expect(await entries.count()).toBeGreaterThan(shown)
})

test('a phone shows the whole prompt, then a member list, and covers neither', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const edgesOf = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((element): DOMRect => element.getBoundingClientRect().toJSON())
  await openPage(page, '/')
  await expect(page.locator('.guide')).toContainText('Press Next step')
  await expect(page.locator('.guide')).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Next step' }).click()
  await page.locator('.guide').getByRole('button').click()
  await call(page, 'step', 8)
  await page.locator('.settings-toggle').click()
  await page.getByRole('button', { name: '12 nodes', exact: true }).click()
  await expect(page.locator('.settings-toggle')).toHaveAttribute('aria-expanded', 'false')
  await expect(page.locator('.settings-toggle')).toBeFocused()
  await expect(page.locator('.panel .intro summary')).toBeInViewport({ ratio: 1 })
  await call(page, 'act', { kind: 'kill', node: 3 })
  await expect(page.locator('.lanes')).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)')
  expect((await edgesOf('.lane-bar .icon')).top).toBeGreaterThanOrEqual((await edgesOf('.axis span')).bottom)
  await page.goto('/?lesson=rumour&at=1-reveal')
  await expect(page.locator('.number-scale small')).toHaveText(['5', '10', '15', '20'])
  await expect
    .poll(async () => (await edgesOf('.lesson-foot')).top - (await edgesOf('.number-scale small')).bottom)
    .toBeGreaterThan(16)
})

test('at any width every control of the header is whole, and none covers another', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { protocol: 'swim', actions: [{ at: 0, kind: 'loss', percent: 40 }] })
  for (const width of [1440, 1320, 1130, 750, 360])
    await test.step(`${width} px`, async () => {
      await page.setViewportSize({ width, height: 800 })
      await waitForFrames(page, 6)
      if (width === 360) await page.locator('.settings-toggle').click()
      const controls = await page.locator('header :is(a, button, select, input):visible').all()
      const boxes = some(await Promise.all(controls.map((control) => control.boundingBox())))
      for (const control of controls) await expect(control).toBeInViewport({ ratio: 0.99 })
      const overlapping = boxes.filter((a) =>
        boxes.some(
          (b) => a && b && a !== b && Math.abs(a.y - b.y) < 20 && a.x <= b.x && b.x < a.x + a.width - 1,
        ),
      )
      expect(overlapping).toEqual([])
      const labels = page.locator('.setting-slider label')
      expect(await labels.evaluateAll((all) => all.map((one) => one.scrollWidth - one.clientWidth))).toEqual([
        0, 0,
      ])
    })
})

test('the menu of protocols is as wide as the longest name', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openPage(page)
  const cutOff = await page
    .getByRole('combobox', { name: 'Protocol' })
    .evaluate((select: HTMLSelectElement) => {
      const { font, paddingLeft, paddingRight } = getComputedStyle(select)
      const room = select.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight)
      const pen = new OffscreenCanvas(1, 1).getContext('2d')
      pen.font = font
      return [...select.options].map(({ text }) => text).filter((text) => pen.measureText(text).width > room)
    })
  expect(cutOff).toEqual([])
})

test("a small phone's settings open above the graph, and its menus have the views and layouts", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openPage(page)
  await page.getByRole('button', { name: /^Settings/, expanded: false }).click()
  const bar = await boxOf(page, '.control-bar')
  expect(bar.y + bar.height).toBeLessThanOrEqual((await boxOf(page, '.graph')).y)
  await expect(page.locator('.next-round')).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Arrange and zoom' }).click()
  await expect(page.getByRole('group', { name: 'Arrange by' })).toBeInViewport({ ratio: 1 })
  await showView(page, 'matrix')
  await expect(page.getByRole('tab')).toHaveText(['Matrix'])
})

test("the panel's sections remember whether they were folded, in any window", async ({ page }) => {
  const open = page.locator('.fold[open] > summary')
  await openPage(page)
  await page.setViewportSize({ width: 1366, height: 650 })
  await expect(open).toHaveText(['How this protocol works'])
  await page.locator('.intro > summary').click()
  await expect(open).toHaveCount(0)
  await page.locator('.event-log > summary').press('Enter')
  await page.reload()
  await expect(open).toHaveText(['Events'])
  await page.setViewportSize({ width: 1440, height: 900 })
  await expect(open).toHaveText(['Cluster status', 'Events'])
})

test('the way out of a presentation covers nothing in its row', async ({ page }) => {
  await openPage(page)
  await page.keyboard.press('p')
  for (const viewport of [
    { width: 1280, height: 630 },
    { width: 800, height: 600 },
  ]) {
    await page.setViewportSize(viewport)
    const exit = await boxOf(page, '.end-presenting')
    for (const selector of ['.legend-more', '.stage-caption', '.arrange'])
      expect((await boxOf(page, selector)).x, selector).toBeGreaterThanOrEqual(exit.x + exit.width)
  }
})
