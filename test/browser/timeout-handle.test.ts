/** The timeout's line is a handle in the age chart, the histogram of ages and the dial. */
import type { Locator } from '@playwright/test'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'
import { waitForLayout } from './frames.ts'

const SCENARIO = {
  nodes: 12,
  params: { exchange: 'push-pull', tFailMs: 2000 },
  actions: [{ at: 110, kind: 'kill', node: 3 }],
}
const linkTo = (view: object, query = ''): string =>
  `/${query}#run=${btoa(JSON.stringify({ rules: RULES_EDITION, scenario: SCENARIO, tick: 240, ...view }))}`

/** `by` is a drag that shortens the timeout, in pixels. */
const PLACES = [
  { name: 'age chart', selector: '.age-chart', view: {}, by: [0, 50] },
  { name: 'histogram', selector: '.spread', view: { view: 'spread', chart: 'timestamps' }, by: [-150, 0] },
  { name: 'dial', selector: '.graph', view: { arrange: 'age' }, by: [0, 90] },
] as const

const sliderOf = (page: Page) => page.getByRole('slider', { name: 'Timeout', exact: true })
const timeoutOf = async (page: Page) => Number(await sliderOf(page).inputValue())

async function centreOf(knob: Locator): Promise<[number, number]> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await knob.boundingBox()) ?? {}
  return [x + width / 2, y + height / 2]
}

/** Resolves when the run has caught up with the controls. */
async function digestOf(page: Page) {
  await call(page, 'step', 0)
  return call(page, 'digest')
}

async function touchDrag(page: Page, [x, y]: readonly number[], [dx, dy]: readonly number[]) {
  const session = await page.context().newCDPSession(page)
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] })
  for (const share of [0.25, 0.5, 0.75, 1])
    await session.send('Input.dispatchTouchEvent', {
      type: 'touchMove',
      touchPoints: [{ x: x + share * dx, y: y + share * dy }],
    })
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await session.detach()
}

/** What a change of the timeout must leave alone. */
async function restOf(page: Page) {
  const { tick } = await call(page, 'state')
  const chart = await page.locator('.age-chart h3, .topic-heading').allTextContents()
  const xTicks = await page
    .locator('.chart-figure:has(.knob) .tick.x')
    .evaluateAll((all) => all.map((one) => one.outerHTML))
  return { tick, chart, xTicks }
}

/** Drags a knob and lets go. It must stay within 2 px of the pointer, also once the new run is shown. */
async function expectSteadyDrag(page: Page, knob: Locator, [dx, dy]: readonly number[], isTouch = false) {
  await expect(knob).toBeInViewport()
  const [x, y] = await centreOf(knob)
  const [rest, timeout] = [await restOf(page), await knob.locator('input').inputValue()]
  const expectInPlace = async () => {
    await call(page, 'digest')
    await waitForLayout(page)
    const [atX, atY] = await centreOf(knob)
    expect(Math.hypot(atX - x - dx, atY - y - dy)).toBeLessThanOrEqual(2)
    expect(await restOf(page)).toEqual(rest)
  }
  if (isTouch) await touchDrag(page, [x, y], [dx, dy])
  else {
    await page.mouse.move(x, y)
    await page.mouse.down()
    await page.mouse.move(x + dx, y + dy, { steps: 4 })
    await expectInPlace()
    await page.mouse.up()
  }
  await expect(knob.locator('input')).not.toHaveValue(timeout)
  await expectInPlace()
}

test.use({ viewport: { width: 1366, height: 650 } })

const PARTITION = { ...SCENARIO, actions: [{ at: 110, kind: 'partition', members: '0,1,2' }] }

for (const [name, view, selector = '.age-chart'] of [
  ['after a kill', { selected: 3 }],
  ['in a partition', { scenario: PARTITION, topic: 'network' }],
  ['presented', { present: true }],
  ['on the circle', { arrange: 'age' }, '.graph'],
  ['in the histogram', { view: 'spread', chart: 'timestamps' }, '.spread'],
] as const)
  test(`${name}, a drag up and down changes only the timeout`, async ({ page }) => {
    if (name === 'presented') await page.setViewportSize({ width: 1280, height: 720 })
    await openPage(page, linkTo(view))
    await waitForLayout(page)
    for (const by of [-22, 75, -40])
      await expectSteadyDrag(
        page,
        page.locator(`${selector} .knob`),
        selector === '.spread' ? [-2 * by, 0] : [0, by],
      )
  })

test('in the first cluster, steps and timeouts leave a plot of 150 px in its place', async ({ page }) => {
  await openPage(page, '/')
  await page.locator('.graph-node[data-node="2"]').click()
  await page.getByRole('button', { name: 'Kill n2' }).click()
  const chart = page.locator('.age-chart .chart')
  await expect(chart).toBeInViewport({ ratio: 1 })
  expect(Number(await chart.locator('> svg').getAttribute('height'))).toBeGreaterThanOrEqual(150)
  const box = await chart.boundingBox()
  await page.locator('.next-message').click()
  for (const rounds of [-2, 4, 8]) {
    await waitForLayout(page)
    expect(await chart.boundingBox()).toEqual(box)
    await call(page, 'step', rounds)
  }
  await expect(page.locator('html')).toHaveAttribute('data-guide', 'noticed')
  for (const by of [-22, 105]) await expectSteadyDrag(page, page.locator('.age-chart .knob'), [0, by])
})

test('the line can pass a peak beyond the slider’s range, and a lost capture ends its drag', async ({
  page,
}) => {
  const actions = [{ at: 60, kind: 'freeze', node: 3, forTicks: 220 }]
  await openPage(
    page,
    linkTo({ scenario: { nodes: 5, params: { ...SCENARIO.params, tFailMs: 4000 }, actions }, tick: 320 }),
  )
  const knob = page.locator('.age-chart .knob')
  await expect(knob.locator('input')).toHaveAttribute('aria-orientation', 'vertical')
  await expect(sliderOf(page)).toHaveAttribute('max', '5000')
  await expect(page.locator('.trade-off .wrong')).toBeVisible()
  const [x, y] = await centreOf(knob)
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x, y - 70, { steps: 3 })
  await expect(page.locator('.trade-off .reading .value')).toHaveText('0')
  const timeout = await timeoutOf(page)
  await page.locator('.timeout-handle').evaluate((handle) => handle.releasePointerCapture(1))
  await page.mouse.move(x, y, { steps: 20 })
  await expect(page.locator('[data-dragged]')).toHaveCount(0)
  expect(await timeoutOf(page)).toBe(timeout)
  await page.mouse.up()
})

test.describe('with a mouse, a finger and keys', () => {
  test.use({ sharesContext: false, hasTouch: true })

  for (const { name, selector, view, by } of PLACES)
    test(`the ${name}’s handle gives the slider’s run, in one undo step`, async ({ page }) => {
      await openPage(page, linkTo(view))
      const first = await digestOf(page)
      const knob = page.locator(`${selector} .knob`)
      const gestures = {
        async mouse() {
          const [x, y] = await centreOf(knob)
          await page.mouse.move(x, y)
          await page.mouse.down()
          for (const share of [0.4, 0.7, 1]) {
            const pointer = [x + share * by[0], y + share * by[1]]
            await page.mouse.move(pointer[0], pointer[1], { steps: 2 })
            await digestOf(page)
            // The line is under the pointer, although the new run has changed the figures around it.
            await expect.poll(() => centreOf(knob)).toEqual(pointer.map((at) => expect.closeTo(at, -0.5)))
          }
          await page.mouse.up()
        },
        touch: async () => touchDrag(page, await centreOf(knob), by),
        async keys() {
          const handle = knob.getByRole('slider', { name: 'Timeout line' })
          for (const key of ['ArrowDown', 'ArrowLeft']) await handle.press(key)
          await expect(handle).toHaveAttribute('aria-valuetext', /^1\.5\ss$/)
        },
      }
      for (const [means, perform] of Object.entries(gestures))
        await test.step(means, async () => {
          await perform()
          await expect.poll(() => timeoutOf(page)).toBeLessThan(1750)
          const [value, digest] = [await timeoutOf(page), await digestOf(page)]
          expect(digest).not.toBe(first)
          expect(await call(page, 'state')).toMatchObject({ tick: 240 })
          await page.keyboard.press('Control+z')
          expect(await digestOf(page)).toBe(first)
          await sliderOf(page).fill(String(value))
          expect(await digestOf(page)).toBe(digest)
          await page.keyboard.press('Control+z')
          expect(await digestOf(page)).toBe(first)
          await sliderOf(page).blur()
        })
    })

  test('on a phone, a drag up and down changes only the timeout', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 })
    await openPage(page, linkTo({ selected: 3 }))
    await page.locator('aside > .handle').tap()
    await page.locator('.age-chart').evaluate((chart) => chart.scrollIntoView({ block: 'center' }))
    for (const by of [-22, 75, -40])
      await expectSteadyDrag(page, page.locator('.age-chart .knob'), [0, by], true)
  })

  test('a finger that moves down over the line leaves the timeout alone', async ({ page }) => {
    await openPage(page, linkTo({}))
    const first = await digestOf(page)
    const [x, y] = await centreOf(page.locator('.age-chart .knob'))
    await touchDrag(page, [x - 100, y], [0, -80])
    await expect.poll(() => page.locator('.panel').evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0)
    expect(await digestOf(page)).toBe(first)
  })
})

test('a drag stops at the slider’s limits', async ({ page }) => {
  await openPage(page, linkTo({}))
  const [x, y] = await centreOf(page.locator('.age-chart .knob'))
  await page.mouse.move(x - 100, y)
  await page.mouse.down()
  for (const [toY, limit] of [
    [y + 300, 'min'],
    [y - 200, 'max'],
  ] as const) {
    await page.mouse.move(x - 100, toY)
    await expect(sliderOf(page)).toHaveValue((await sliderOf(page).getAttribute(limit)) ?? '')
  }
  await page.mouse.up()
})

test('a drag leaves the age chart’s axes alone, and a click changes nothing', async ({ page }) => {
  const actions = [{ at: 300, kind: 'kill', node: 3 }]
  const params = { ...SCENARIO.params, tFailMs: 1900 }
  await openPage(page, linkTo({ scenario: { ...SCENARIO, params, actions }, tick: 600 }))
  const [x, y] = await centreOf(page.locator('.age-chart .knob'))
  const first = await digestOf(page)
  await page.mouse.click(x, y)
  expect(await digestOf(page)).toBe(first)
  const ticks = () => page.locator('.age-chart .tick.x').evaluateAll((all) => all.map((one) => one.outerHTML))
  const before = await ticks()
  await page.mouse.down()
  await page.mouse.move(x, y + 35, { steps: 3 })
  await expect(page.locator('.trade-off')).toContainText('before')
  await page.mouse.up()
  expect(await digestOf(page)).not.toBe(first)
  expect(await ticks()).toEqual(before)
})

test('once the pointer has left, the dial returns to its size', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page, linkTo({ arrange: 'age' }))
  const first = await digestOf(page)
  const radius = async () =>
    ((await page.locator('.graph .timeout-handle > svg path').boundingBox())?.width ?? 0) / 2
  const before = await radius()
  const [x, y] = await centreOf(page.locator('.graph .knob'))
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x, y + before / 2, { steps: 3 })
  await expect.poll(radius).toBeLessThan(0.6 * before)
  await page.mouse.up()
  expect(await digestOf(page)).not.toBe(first)
  await page.locator('.position').hover()
  await expect.poll(radius).toBeGreaterThan(0.8 * before)
})

test('there is no handle where the slider is absent or locked, or sets something else', async ({ page }) => {
  for (const [address, picture] of [
    [linkTo({ arrange: 'age' }, '?embed=1'), '.age-chart'],
    [linkTo({}, '?hide=settings'), '.age-chart'],
    [linkTo({ scenario: { protocol: 'swim' }, arrange: 'age' }), '.graph-node'],
    ['/?lesson=patience&at=1-reveal', '.rule.labelled'],
  ]) {
    await page.goto('about:blank')
    await openPage(page, address)
    await expect(page.locator(picture).first()).toBeVisible()
    await expect(page.locator('.timeout-handle')).toHaveCount(0)
  }
})

test('lesson 2.2’s task is done with the handle, and Finish keeps that run', async ({ page }) => {
  await openPage(page, '/?lesson=patience&at=3-ask')
  await expect(page.locator('.trade-off')).toContainText('3,195')
  const [x, y] = await centreOf(page.locator('.spread .knob'))
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x + 450, y, { steps: 4 })
  await page.mouse.up()
  await expect(page.locator('.lesson-happened')).toContainText('You have done the task')
  const digest = await digestOf(page)
  await page.getByRole('button', { name: 'Finish' }).click()
  await expect(page.locator('.lesson-done')).toBeVisible()
  expect(await digestOf(page)).toBe(digest)
  await page.getByRole('button', { name: '‹ Back' }).click()
  await expect(page.getByRole('heading', { name: 'Your turn' })).toBeVisible()
  expect(await digestOf(page)).toBe(digest)
})

test('the guide’s steps about the timeout are done with the handle', async ({ page }) => {
  await openPage(page, '/')
  const root = page.locator('html')
  await page.getByRole('button', { name: '12 nodes', exact: true }).click()
  await expect(root).toHaveAttribute('data-guide', 'pick')
  await page.locator('.graph-node[data-node="0"]').click()
  await page.getByRole('button', { name: 'Follow its next timestamp' }).click()
  await expect(root).toHaveAttribute('data-guide', 'spread')
  await call(page, 'step', 6)
  await expect(root).toHaveAttribute('data-guide', 'shorten')
  const knob = page.locator('.age-chart .knob')
  const dragBy = (dy: number) => expectSteadyDrag(page, knob, [0, dy])
  await dragBy(62)
  await expect(root).toHaveAttribute('data-guide', 'mistaken')
  // The first timeout must not bring back the steps before it.
  await call(page, 'undo')
  await expect(root).toHaveAttribute('data-guide', 'shorten')
  await waitForLayout(page)
  await dragBy(62)
  for (const step of ['mistaken', 'accused']) {
    await expect(root).toHaveAttribute('data-guide', step)
    await page.locator('.guide-action').click()
  }
  await expect(root).toHaveAttribute('data-guide', 'recovered')
  await waitForLayout(page)
  await dragBy(-62)
  await expect(root).toHaveAttribute('data-guide', 'price')
})
