import { atNight } from '../support/sample.ts'
import { violations } from './axe.ts'
import { setSpeed, showView, startComparing } from './controls.ts'
import { call, expect, linkTo, loadTwelveNodes, openPage, type Page, test } from './fixture.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const cells = (page: Page, label: string) => page.getByRole('row', { name: label }).getByRole('cell')
const bars = (page: Page, title: string) =>
  page.locator('.answer-bars > div', { hasText: title }).locator('dd')
const names = (page: Page) => page.locator('.answer-bars > div').last().locator('dt')
const answer = (page: Page) => page.locator('.comparison-answer')

test.describe(() => {
  test.use({ maxShards: null })

  test('a run is shown beside a comparison run that differs in one thing, and both share a cursor', async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await openPage(page)
    await call(page, 'step', 4)
    const digest = await call(page, 'digest')
    await page.getByTitle('Change settings').click()
    await page.getByLabel('Timeout (T_fail)').first().fill('1')
    await button(page, 'Compare with this changed').click()
    const otherSide = page.getByRole('region', { name: 'Timeout (T_fail): 1 s' })
    await expect(otherSide.locator('.graph-node')).toHaveCount(12)
    await expect(page.locator('.compare-divergence')).toHaveText('The two runs are identical so far.')
    // An action on the run also applies to the comparison run.
    await call(page, 'act', { kind: 'kill', node: 4 })
    await call(page, 'step', 12)
    const killed = page.getByRole('button', { name: /^n4, killed/ })
    await expect(killed).toHaveCount(2)
    await expect(killed.first()).toHaveAccessibleName(/^n4, killed 3\.0\ss ago; .*11 believe it is alive/)
    await expect(killed.last()).toHaveAccessibleName(/^n4, killed 3\.0\ss ago; of the others, (?!.*alive)/)
    await expect(page.locator('.compare-divergence')).toContainText(
      /The runs diverge in round 4\.1 \(1\.025\ss\)\. Only on the right, /,
    )
    await expect(names(page)).toHaveText([/^Timeout 5\ss$/, /^Timeout 1\ss$/])
    await expect(bars(page, 'Time until')).toHaveText(['not yet', /^0\.8\ss$/])
    await expect(bars(page, 'False positives')).toHaveText(['0', /^[1-9]\d+$/])
    await page.getByText('Other figures').click()
    await expect(cells(page, 'Messages per node')).toHaveText(['4', '4'])
    expect(await violations(page)).toEqual([])
    // Selecting a node in one selects it in both.
    await killed.last().press('Enter')
    await expect(killed.first()).toHaveAttribute('aria-pressed', 'true')

    // Both are in the link.
    const other = await page.context().newPage()
    await openPage(other, await call(page, 'link'))
    await expect(other.getByRole('region', { name: 'Timeout (T_fail): 1 s' })).toBeVisible()
    await expect(other.getByRole('button', { name: /^n4, killed/ })).toHaveCount(2)
    await other.close()

    await page.getByRole('button', { name: 'Stop comparing' }).click()
    await expect(otherSide).toHaveCount(0)
    await expect.poll(() => page.workers().length).toBe(12)
    await call(page, 'seek', 40)
    expect(await call(page, 'digest')).toBe(digest)
  })
})

test('a suggestion starts a comparison, the view tabs apply to both runs, and rates are comparable', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 40)
  await showView(page, 'matrix')
  await setSpeed(page, 16)
  const toggle = page.getByRole('button', { name: 'Compare', exact: true })
  await startComparing(page)
  const suggestion = page.getByRole('button', { name: /Timestamps vs SWIM/ })
  await expect(suggestion).toBeVisible()
  expect(await violations(page)).toEqual([])
  await suggestion.click()
  await expect(page.getByRole('tablist')).toHaveCount(1)
  await expect(page.locator('.compare-picture').getByRole('grid')).toHaveCount(2)

  // The round keeps its length. Timestamps send one push in it, and SWIM a ping and an ack.
  await expect(answer(page)).toContainText('and these timeouts, a crash is detected sooner')
  await expect(button(page, 'Play')).toBeVisible()
  await button(page, 'Restart').click()
  await call(page, 'step', 20)
  await page.getByText('Other figures').click()
  await expect(cells(page, 'Messages per node')).toHaveText(['4', '8'])

  // With SWIM's own round of one second, it sends a quarter of that.
  await call(page, 'load', {})
  await call(page, 'step', 40)
  await call(page, 'twin', { protocol: 'swim' })
  await expect(cells(page, 'Messages per node')).toHaveText(['4', /^2(\.\d)?$/])
  await showView(page, 'spread')
  const sides = page.locator('.compare-picture')
  await expect(sides.first()).toContainText('a node sent 4 messages and 384 bytes per second')
  const timeTicks = (side: number) => sides.nth(side).locator('.chart').last().locator('.tick.x')
  await expect(timeTicks(0).last()).toHaveText(/^10\ss$/)
  await expect(timeTicks(1)).toHaveText(await timeTicks(0).allTextContents())

  await toggle.click()
  await expect(sides).toHaveCount(0)
  await expect(page.getByRole('tab', { name: 'Spread' })).toHaveAttribute('aria-selected', 'true')
  await call(page, 'undo')
  await expect(page.locator('.compare-picture .spread')).toHaveCount(2)
})

test('clusters of up to 256 nodes can be compared, and larger ones say why not', async ({ page }) => {
  await openPage(page, linkTo({ nodes: 256 }))
  await call(page, 'step', 1)
  expect(await call(page, 'twin', { nodes: 256 })).toMatchObject({
    digest: await call(page, 'digest'),
    partedAt: null,
  })
  await call(page, 'load', { nodes: 257 })
  await expect(page.locator('.compare')).toHaveCount(0)
  const toggle = page.getByRole('button', { name: 'Compare', exact: true })
  await expect(toggle).toBeDisabled()
  await toggle.press('Enter')
  await expect(page.getByText(/^Compare needs every message.* up to 256 nodes\.$/)).toBeVisible()
})

for (const [mode, viewport] of [
  ['on a small laptop', { width: 1366, height: 650 }],
  ['on a phone', { width: 390, height: 664 }],
  ...atNight([['on a laptop', { width: 1536, height: 730 }]]),
] as const)
  test(`a question starts a race, whose panel is in view and holds still ${mode}`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await openPage(page, '/')
    await loadTwelveNodes(page)
    const digest = await call(page, 'digest')
    await startComparing(page)
    await button(page, /Timestamps vs SWIM/).click()
    await button(page, 'Another question').click()
    await button(page, /shorter timeout/).click()
    await expect(names(page).last()).toHaveText(/^Timeout 1\ss$/)
    await expect(answer(page)).toHaveText(/^n3 has crashed|a crash is detected sooner/)
    const parts = [
      page.locator('.comparison-answer, .answer-bars'),
      button(page, /^(Run until both finish|Watch it again)$/),
      page.locator('.compare-picture:not([inert])'),
      button(page, 'Measure over many runs'),
    ].reduce((all, part) => all.or(part))
    const boxes = async () => Promise.all((await parts.all()).map((part) => part.boundingBox()))
    const before = await boxes()
    await setSpeed(page, 8)

    await expect(answer(page)).toHaveText(
      /^With Timeout 1\ss, a crash is detected sooner\. But running nodes/,
    )
    await expect(button(page, 'Play')).toBeVisible()
    await expect(bars(page, 'Time until')).toHaveText(['not yet', /^0\.8\ss$/])
    expect(await boxes()).toEqual(before)
    await button(page, 'Run until both finish').click()
    await expect(bars(page, 'Time until')).toHaveText([/^1\.8\ss$/, /^0\.8\ss$/])
    await expect(button(page, 'Play')).toBeVisible()
    expect(await boxes()).toEqual(before)
    for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 })
    expect(await page.locator('.panel').evaluate((panel) => panel.scrollWidth - panel.clientWidth)).toBe(0)
    expect(await violations(page)).toEqual([])

    // The second question has replaced the first.
    await page.keyboard.press('Control+z')
    await expect(page.locator('.compare')).toHaveCount(0)
    await expect.poll(() => call(page, 'digest')).toBe(digest)
  })

test('a presentation has the question and its answer above the pictures, which stay in place', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openPage(page)
  await page.keyboard.press('p')
  await call(page, 'twin', { params: { tFailMs: 1000 } })
  const picture = page.locator('.compare-picture').last()
  await call(page, 'act', { kind: 'kill', node: 4, at: 80 })
  await call(page, 'step', 9)
  await expect(answer(page)).toHaveText(/^n4 has crashed/)
  const before = await picture.boundingBox()
  await expect(button(page, 'Run until both finish')).toBeInViewport({ ratio: 1 })
  await call(page, 'step', 23)
  await expect(page.locator('.answer-strip h2')).toHaveText('What does a shorter timeout change?')
  await expect(answer(page)).toHaveText(/^With Timeout 1\ss, a crash is detected sooner\. But running nodes/)
  const figures = page.locator('.answer-bars dd')
  await expect(figures).toHaveText([/^4\.8\ss$/, /^0\.8\ss$/, '0', /^[1-9][\d,]+$/])
  for (const figure of await figures.all()) await expect(figure).toBeInViewport({ ratio: 1 })
  expect(await picture.boundingBox()).toEqual(before)
})

test('a presented race admits joins in its traffic', async ({ page }) => {
  await openPage(page)
  await call(page, 'twin', { params: { fanout: 2 } })
  await call(page, 'act', { kind: 'kill', node: 4, at: 30 })
  await page.keyboard.press('p')
  await call(page, 'step', 6)
  await expect(page.locator('.strip-notes')).toHaveText('This traffic may include the joins.')
})

for (const width of [1366, 390])
  test(`the relay question shows what gossip saves, without scrolling, at ${width} px`, async ({ page }) => {
    await openPage(page)
    await call(page, 'step', 40)
    await setSpeed(page, 8)
    await startComparing(page)
    await page.setViewportSize({ width, height: 650 })
    await page.getByText('Change something else').scrollIntoViewIfNeeded()
    await button(page, /Gossip vs Relay/).click()
    await expect(answer(page)).toHaveText(
      /^With Relay, an update reaches all nodes sooner\. But a node sends 1\d\d times as many messages\.$/,
    )
    for (const figure of [answer(page), ...(await bars(page, 'Messages per node').all())])
      await expect(figure).toBeInViewport({ ratio: 1 })
  })

test('many runs keep the question and the answer, and say which faults they leave out', async ({ page }) => {
  await openPage(page, linkTo({ nodes: 5 }))
  await call(page, 'act', { kind: 'freeze', node: 4, at: 10, forTicks: 5 })
  await startComparing(page)
  await button(page, /^How much faster does a higher fanout/).click()
  await button(page, 'Measure over many runs').click()
  await expect(page.getByRole('heading', { name: /^How much faster does a higher fanout/ })).toBeVisible()
  await expect(page.locator('.measure-answer')).toHaveText(
    /^With Fanout 2, an update reaches all nodes .* sooner\. But a node sends twice as many messages\./,
  )
  await expect(bars(page, 'Messages per node')).toHaveText(['4', '8'])
  await expect(page.locator('.raced-details')).toContainText(/leave out your own faults: “Pause.*n4/)
  expect(await violations(page)).toEqual([])
})
