import { violations } from './axe.ts'
import { showView, startComparing } from './controls.ts'
import { call, expect, openPage, test } from './fixture.ts'

test('a run is shown beside a comparison run that differs in one thing, and both share a cursor', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await openPage(page)
  await call(page, 'step', 4)
  const digest = await call(page, 'digest')
  await startComparing(page)
  await page.getByText('Change something else').click()
  await page.getByLabel('What if this were different').selectOption('tFailMs')
  await page.getByLabel('Value').fill('1')
  await page.getByLabel('Value').press('Enter')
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
  const ownSide = page.getByRole('region', { name: 'Timeout (T_fail): 5 s' })
  await expect(ownSide.locator('.run-figures dd')).toHaveText(['0 of 11', '0', /^44 \([\d,]+ B\/s\)$/])
  await expect(page.getByRole('columnheader').first()).toHaveText('Failures detected by all')
  for (const [heading, noticed] of Object.entries({
    '5 s': '0',
    '1 s': '1',
    Difference: '+1',
  }))
    await expect(page.getByRole('row', { name: heading }).getByRole('cell').first()).toHaveText(noticed)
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

test('a suggestion starts a comparison, the view tabs apply to both runs, and rates are comparable', async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 40)
  await showView(page, 'matrix')
  const toggle = page.getByRole('button', { name: 'Compare', exact: true })
  await startComparing(page)
  const suggestion = page.getByRole('button', { name: /^Protocol: SWIM/ })
  await expect(suggestion).toBeVisible()
  expect(await violations(page)).toEqual([])
  await suggestion.click()
  await expect(page.getByRole('tablist')).toHaveCount(1)
  await expect(page.locator('.compare-picture').getByRole('grid')).toHaveCount(2)

  // The round keeps its length. Timestamps send one push in it, and SWIM a ping and an ack.
  await expect(page.getByRole('columnheader', { name: 'Messages per node and round' })).toBeVisible()
  const messages = (row: string) => page.getByRole('row', { name: row }).getByRole('cell').nth(2)
  await expect(messages('Protocol: timestamps')).toHaveText('1')
  await expect(messages('Protocol: SWIM')).toHaveText(/^2(\.\d+)?$/)

  // With SWIM's own round of one second, the rates are per second.
  await call(page, 'twin', { protocol: 'swim' })
  await expect(page.getByRole('columnheader', { name: 'Messages per node and second' })).toBeVisible()
  await expect(messages('Protocol: timestamps')).toHaveText('4')
  await expect(messages('Protocol: SWIM')).toHaveText(/^2(\.\d+)?$/)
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
  await openPage(page)
  await call(page, 'load', { nodes: 256 })
  await call(page, 'step', 1)
  expect(await call(page, 'twin', { nodes: 256 })).toMatchObject({
    digest: await call(page, 'digest'),
    partedAt: null,
  })
  await call(page, 'load', { nodes: 257 })
  await expect(page.locator('.compare')).toHaveCount(0)
  const toggle = page.getByRole('button', { name: 'Compare', exact: true })
  await page.locator('.more-views').click()
  await expect(toggle).toBeDisabled()
  await toggle.press('Enter')
  await expect(page.getByText(/^Compare needs every message.* up to 256 nodes\.$/)).toBeVisible()
})

for (const [mode, viewport] of [
  ['on a small laptop', { width: 1366, height: 650 }],
  ['on a laptop', { width: 1536, height: 730 }],
  ['on a phone', { width: 390, height: 664 }],
  ['when presented', { width: 1280, height: 720 }],
] as const)
  test(`both runs' figures are in view, and the pictures stay in place as they change ${mode}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await openPage(page)
    if (mode === 'when presented') await page.keyboard.press('p')
    await call(page, 'twin', { params: { tFailMs: 1000 } })
    const summary = page.locator('.compare-divergence')
    const picture = page.locator('.compare-picture').last()
    await expect(summary).toHaveText('The two runs are identical so far.')
    await call(page, 'act', { kind: 'kill', node: 4, at: 80 })
    await expect(summary).toHaveText('The two runs are identical so far.')
    const before = await picture.boundingBox()
    await call(page, 'step', 32)
    await expect(summary).toContainText('The runs diverge')
    const figures = page.locator('.run-figures dd')
    await expect(figures).toHaveText([
      /^4\.8\ss$/,
      '0',
      /^44 \([\d,]+ B\/s\)$/,
      /^0\.8\ss$/,
      /^[1-9]\d+$/,
      /^44 \([\d,]+ B\/s\)$/,
    ])
    await expect(page.locator('.trade-off .value')).toHaveText([/^4\.8\ss$/, '0'])
    for (const figure of await figures.all()) await expect(figure).toBeInViewport({ ratio: 1 })
    expect(await picture.boundingBox()).toEqual(before)
  })

test('a phone shows a caption only while the slider shows one whole run', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await openPage(page)
  await call(page, 'twin', { params: { tFailMs: 1000 } })
  const captions = page.locator('.compare-pair .caption-words')
  await expect(captions.first()).toHaveCSS('opacity', '0')
  await expect(captions.last()).toHaveCSS('opacity', '0')
  const slider = page.getByLabel('Share of the view for each run')
  await slider.press('End')
  await expect(captions.first()).toHaveCSS('opacity', '1')
  await slider.press('Home')
  await expect(captions.last()).toHaveCSS('opacity', '1')
})

for (const width of [1366, 390])
  test(`the relay suggestion shows what gossip saves, without scrolling, at ${width} px`, async ({
    page,
  }) => {
    await openPage(page)
    await call(page, 'step', 40)
    await startComparing(page)
    await page.setViewportSize({ width, height: 650 })
    await page.getByText('Change something else').scrollIntoViewIfNeeded()
    await page.getByRole('button', { name: /^Spread by: relay/ }).click()
    for (const [spread, rate] of Object.entries({ gossip: /^48 \(/, relay: /^5,097 \(/ })) {
      const figure = page
        .getByRole('region', { name: `Spread by: ${spread}` })
        .locator('.run-figures dd')
        .last()
      await expect(figure).toHaveText(rate)
      await expect(figure).toBeInViewport({ ratio: 1 })
    }
  })
