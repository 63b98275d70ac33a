/** The controls beside the picture, and the two figures. */

import { withLargeClusters } from '../../src/session/samples/limits.ts'
import { readFragment } from '../../src/session/share/link.ts'
import { PAGE_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { call, expect, linkTo, openPage, type Page, test } from './fixture.ts'

test.use({ maxShards: null })

const SCENARIO = {
  nodes: 5,
  params: { exchange: 'push-pull', tFailMs: 2000 },
  actions: [{ at: 110, kind: 'kill', node: 3 }],
}
const DEVICE = { cores: 1, isPhone: false }
const TICK = 240
/** A coordinator and the four nodes that are up. */
const WORKERS = 5

const timeoutOf = (page: Page) => page.getByRole('slider', { name: 'Timeout', exact: true })

/** What the page's link holds: the scenario, the position and the view state. */
async function sharedOf(page: Page) {
  const read = readFragment(new URL(await call(page, 'link')).hash, withLargeClusters(PAGE_REGISTRY, DEVICE))
  if (!read.ok) throw new Error(read.error.code)
  return read.value
}
const scenarioOf = async (page: Page) => (await sharedOf(page)).scenario

async function openRun(page: Page): Promise<void> {
  await openPage(page, linkTo(SCENARIO))
  await call(page, 'seek', TICK)
}

/** Where the timeout's thumb is, as a share of the slider's width. */
const thumbOf = (page: Page) =>
  timeoutOf(page).evaluate(
    ({ min, max, value }: HTMLInputElement) => (Number(value) - Number(min)) / (Number(max) - Number(min)),
  )

/** Presses the timeout's thumb and moves through these shares of the slider's width, without releasing it. */
async function dragThrough(page: Page, shares: readonly number[]): Promise<void> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await timeoutOf(page).boundingBox()) ?? {}
  await page.mouse.move(x + (await thumbOf(page)) * width, y + 0.7 * height)
  await page.mouse.down()
  for (const share of shares) await page.mouse.move(x + share * width, y + 0.7 * height, { steps: 8 })
}

for (const isPlaying of [false, true])
  test(`a drag through many values ${isPlaying ? 'while playing' : 'while paused'} is one rerun`, async ({
    page,
  }) => {
    if (isPlaying) await page.emulateMedia({ reducedMotion: 'no-preference' })
    await openRun(page)
    await call(page, 'select', 1)
    const first = { scenario: await scenarioOf(page), digest: await call(page, 'digest') }
    const firstWorkers = page.workers()
    if (isPlaying) await call(page, 'play')
    await dragThrough(page, [1, 0, 0.8, 0.15])
    const tFailMs = Number(await timeoutOf(page).inputValue())
    expect(tFailMs).toBeLessThan(2000)
    await expect.poll(async () => (await scenarioOf(page)).params.tFailMs, 'before the release').toBe(tFailMs)
    await page.mouse.up()
    await expect
      .poll(() => page.workers().some((worker) => firstWorkers.includes(worker)), 'a new mesh takes over')
      .toBe(false)
    await expect.poll(() => page.workers().length).toBe(WORKERS)
    expect(await call(page, 'state')).toMatchObject({
      playing: isPlaying,
      ...(!isPlaying && { tick: TICK }),
    })
    expect((await sharedOf(page)).viewState.selected).toBe(1)
    await call(page, 'seek', 2 * TICK)
    const digest = await call(page, 'digest')

    await call(page, 'undo')
    await call(page, 'seek', TICK)
    expect({ scenario: await scenarioOf(page), digest: await call(page, 'digest') }).toEqual(first)
    expect((await sharedOf(page)).viewState.selected).toBe(1)

    await call(page, 'load', { ...SCENARIO, params: { ...SCENARIO.params, tFailMs } })
    await call(page, 'seek', 2 * TICK)
    expect(await call(page, 'digest')).toBe(digest)
    await expect.poll(() => page.workers().length).toBe(WORKERS)
  })

test('beside an unfinished detection, the earlier time says what it is', async ({ page }) => {
  await openRun(page)
  await expect(page.locator('.trade-off')).toContainText('Detection time')
  await timeoutOf(page).press('End')
  await expect(page.locator('.trade-off > dl').first()).toHaveText(
    /0\sof\s\d+presume n3 deadbefore: all after \d\.\d+\ss$/,
  )
})

test('a series of key presses is one undo step, and the figures compare it with its start', async ({
  page,
}) => {
  await openRun(page)
  const figures = page.locator(':is(.trade-off, .small-figure) > dl')
  await expect(figures).toHaveText([
    /^Detection time\d\.\d+\ssfrom the crash until all presumed n3 dead$/,
    'False positives so far0',
  ])
  const detection = await figures.first().locator('.value').innerText()
  // A click on the thumb leaves the value as it is, and gives the slider the arrow keys.
  await dragThrough(page, [])
  await page.mouse.up()
  for (const tFailMs of [1750, 1500, 1250, 1000, 750, 500]) {
    await page.keyboard.press('ArrowLeft')
    await expect.poll(async () => (await scenarioOf(page)).params.tFailMs).toBe(tFailMs)
  }
  await expect(figures.first()).toContainText(`before: ${detection}`)
  await expect(figures.last()).toHaveText(/so far[1-9]\d*Show onetimes that any node .* deadbefore: 0$/)
  await expect(page.locator('.figure-notes')).toHaveText('The past was run again. Before: Timeout 2 s.')
  await call(page, 'undo')
  await expect(timeoutOf(page)).toHaveValue('2000')
  await expect(figures.last()).toHaveText('False positives so far0')
})

test('a presenter changes the protocol and the loss without a dialog', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await openRun(page)
  await page.keyboard.press('p')
  await page.getByRole('combobox', { name: 'Protocol' }).selectOption('swim')
  await page.getByRole('button', { name: 'Repeat my faults' }).click()
  await call(page, 'seek', 480)
  await expect(page.locator('.trade-off')).toContainText(/Detection time\d.*n3 dead/)
  await page.getByRole('slider', { name: 'Loss' }).fill('30')
  await call(page, 'step', 24)
  await expect(page.locator('.small-figure')).toContainText('False positives so far')
  await expect(page.locator('.small-figure')).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.trade-off')).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.position b')).toHaveText('round 48')
  expect((await scenarioOf(page)).actions).toMatchObject([
    { at: 220, kind: 'kill', node: 3 },
    { at: 480, kind: 'loss', percent: 30 },
  ])
})

test('the slider shows a loss below its first step, and can turn it off', async ({ page }) => {
  await openPage(page, linkTo({ nodes: 3, actions: [{ at: 0, kind: 'loss', percent: 0.05 }] }))
  const loss = page.getByRole('slider', { name: 'Loss' })
  await expect(loss).toHaveAttribute('aria-valuetext', '0.05%')
  await loss.press('Home')
  await expect.poll(async () => (await scenarioOf(page)).actions).toEqual([])
})

test('a large cluster is rerun on release', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { ...SCENARIO, nodes: 300, params: { exchange: 'push-pull' } })
  await call(page, 'seek', 400)
  await dragThrough(page, [0.2])
  await call(page, 'step', 0)
  expect((await scenarioOf(page)).params.tFailMs).toBe(5000)
  await page.mouse.up()
  const tFailMs = Number(await timeoutOf(page).inputValue())
  await expect.poll(async () => (await scenarioOf(page)).params.tFailMs).toBe(tFailMs)
  expect(tFailMs).toBeLessThan(5000)
  await expect(page.locator('.position b')).toHaveText('round 40')
  await expect
    .poll(() => page.workers().map((worker) => worker.url()))
    .toEqual([expect.stringContaining('crowd.worker')])
})

test('a lesson that offers the slider does not call the result another run', async ({ page }) => {
  await page.goto('/?lesson=patience&at=1-why')
  await expect(page.locator('.position b')).toHaveText('round 80')
  await timeoutOf(page).fill('8000')
  await expect.poll(async () => (await scenarioOf(page)).params.tFailMs).toBe(8000)
  await expect(page.locator('.lesson-why')).toBeVisible()
  await expect(page.locator('.lesson-away')).toHaveCount(0)
})

for (const query of ['hide=settings', 'embed=1'])
  test(`?${query} has no controls`, async ({ page }) => {
    await openPage(page, `/?${query}`)
    await expect(page.locator('.control-bar')).toBeHidden()
    await page.keyboard.press('p')
    await expect(page.locator('html')).toHaveAttribute('data-present', 'true')
    await expect(page.locator('header')).toBeHidden()
  })

test('an embedded page has no Split or presenter tools, and clears its faults in their list', async ({
  page,
}) => {
  await openPage(page, '/?embed=1')
  await call(page, 'load', { nodes: 5, actions: [{ kind: 'kill', node: 3, at: 10 }] })
  await call(page, 'step', 4)
  await expect(page.locator('.graph')).toHaveAttribute('data-level', 'table')
  await expect(page.locator('.member-list tbody button').first()).toBeInViewport()
  const restart = page.locator('.faults-in-force').getByRole('button', { name: 'Restart' })
  await expect(restart).toBeVisible()
  await expect(page.getByRole('button', { name: 'Split' })).toBeHidden()
  await page.keyboard.press('p')
  await expect(page.locator('html')).toHaveAttribute('data-present', 'true')
  await expect(restart).toBeHidden()
  await page.keyboard.press('p')
  await page.getByRole('button', { name: 'Break something' }).click()
  await page.getByRole('radio', { name: 'Cluster' }).check()
  await page.getByRole('button', { name: 'Scheduled faults' }).click()
  await page.getByRole('button', { name: 'Clear all faults' }).click()
  await expect.poll(async () => (await scenarioOf(page)).actions).toEqual([])
})

test('each figure leads to the step in which it happened', async ({ page }) => {
  await openRun(page)
  await page.getByTitle('Show the last detection').click()
  await expect(page.getByText(/n3.* now more than 2\ss old/).first()).toBeVisible()
  await timeoutOf(page).fill('500')
  await page.locator('.topic').getByRole('button', { name: 'Show one' }).click()
  await expect(page.getByText(/now more than (0\.5\ss|500\sms) old/).first()).toBeVisible()
})
