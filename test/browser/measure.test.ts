import { readFile } from 'node:fs/promises'
import { spreadsheetCsv } from '../../src/analysis/csv.ts'
import { blocksOf } from '../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../src/features/experiments/sweep/plan.ts'
import { asCsv, asJson, sweepTable } from '../../src/features/experiments/sweep/table.ts'
import { runSweepBlock } from '../../src/features/experiments/sweep/task.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { violations } from './axe.ts'
import { openExperimentForm, showPage } from './controls.ts'
import { call, crashOnReload, expect, openPage, type Page, test } from './fixture.ts'

/** Returns the text of the file that a button of the Share dialog downloads. */
const saved = async (page: Page, name: string): Promise<string> => {
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save or share' }).click()
  await page.getByRole('button', { name }).click()
  await page.keyboard.press('Escape')
  return readFile(await (await download).path(), 'utf8')
}

test("many runs are measured alongside the page's run, and the command line gives the same results", async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'step', 5)
  const digest = await call(page, 'digest')
  await openExperimentForm(page)
  await page.getByLabel('Values').fill('3 3')
  await page.locator('.measure-form .prime').click()
  await expect(page.getByRole('alert')).toContainText('different numbers')
  await page.getByLabel('Values').fill('3 5')
  await page.getByLabel('One line for each').selectOption('loss')
  await page.getByLabel('Values').last().fill('0 20')
  await page.locator('.measure-form .prime').press('Enter')
  await expect(page.getByText('80 runs, done.')).toBeVisible({ timeout: 90_000 })
  await expect(page.locator('.measure-chart .series .marker')).toHaveCount(4)
  await page.getByLabel('Show every run').check()
  const signs = page.locator('.runs .marker').evaluateAll((all) => all.map((sign) => sign.getAttribute('d')))
  expect(new Set(await signs).size, 'the runs of each series have their own marker').toBe(2)
  await page.getByText('In numbers').click()
  expect(await violations(page)).toEqual([])
  await page.locator('.measure-chart .chart').press('ArrowRight')
  await expect(page.locator('.chart-tip')).toHaveText(
    /^Loss 0\s% · Nodes 5: \d+\.\d\d\ss\. Opens a typical run\.$/,
  )

  const text = await saved(page, 'Save the plan')
  const plan = readPlan(JSON.parse(text), LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const table = sweepTable(
    plan.value,
    blocksOf(plan.value).map((block) => runSweepBlock(plan.value, block)),
  )
  expect(await saved(page, 'Save as CSV')).toBe(table.ok && asCsv(table.value, text, spreadsheetCsv))
  expect(await saved(page, 'Save as JSON')).toBe(table.ok && asJson(table.value, text))

  // The highest run links to the relevant moment, and continues as the table says.
  const [highest = 0] = table.ok
    ? table.value.filter((row) => row.outcome === 'allDetected').map((row) => row.p95 ?? 0)
    : []
  const address = await page.getByRole('link', { name: 'highest' }).first().getAttribute('href')
  const other = await page.context().newPage()
  await openPage(other, address ?? '')
  const findVictim = async () => (await call(other, 'state')).nodes.findIndex(({ truth }) => truth === 'down')
  await expect.poll(findVictim, 'the link leads to the failure').toBeGreaterThanOrEqual(0)
  const victim = await findVictim()
  await call(other, 'step', Math.ceil(highest / 250) + 1)
  const { beliefs } = await call(other, 'frame')
  expect(beliefs.filter((_, node) => node !== victim).map((row) => row[victim])).not.toContain('live')
  expect(await call(page, 'digest')).toBe(digest)
})

test('a changed experiment keeps its own plan, and Back returns to the earlier results', async ({ page }) => {
  const plan = {
    measure: 'noticing',
    scenario: { protocol: 'swim' },
    across: { name: 'nodes', values: [3] },
    trials: 5,
  }
  await openPage(page, `/#plan=${Buffer.from(JSON.stringify(plan)).toString('base64url')}`)
  const finding = page.locator('.measure-finding').first()
  const change = page.getByRole('button', { name: 'Change this experiment' })
  const measure = page.locator('.measure-form .prime')
  await expect(page.getByText('5 runs, done.')).toBeVisible()
  const before = await finding.innerText()
  await change.click()
  await expect(page.getByLabel('Protocol', { exact: true })).toHaveValue('swim')
  await measure.click()
  await expect(finding).toHaveText(before)

  await change.click()
  await page.getByLabel('Loss (%)').fill('0.001')
  await measure.click()
  await expect(page.getByLabel('Loss (%)')).toBeFocused()
  await expect(page.getByText(/The smallest step is 0\.01/)).toBeVisible()
  await page.getByLabel('Loss (%)').fill('0.5')
  await page.getByLabel('Values').fill('3 4')
  await measure.click()
  await expect(page.getByText('10 runs, done.')).toBeVisible()
  expect(JSON.parse(await saved(page, 'Save the plan'))).toMatchObject({
    ...plan,
    scenario: { protocol: 'swim', actions: [{ kind: 'loss', percent: 0.5 }] },
    across: { name: 'nodes', values: [3, 4] },
  })
  await page.goBack()
  await expect(finding).toHaveText(before)
})

test('a new experiment keeps its changes when the playground changes', async ({ page }) => {
  await openPage(page)
  await openExperimentForm(page)
  await page.getByLabel('Values').fill('3 7')
  await showPage(page, 'playground')
  await page.getByRole('slider', { name: 'Timeout', exact: true }).press('ArrowLeft')
  await openExperimentForm(page)
  await expect(page.getByLabel('Values')).toHaveValue('3 7')
})

test('results survive a reload, and an unfinished measurement resumes', async ({ page }) => {
  await openPage(page)
  await openExperimentForm(page)
  await page.getByLabel('Values').fill('24 32')
  await page.getByLabel('Runs for each point').selectOption('100')
  await page.locator('.measure-form .prime').click()
  await page.getByRole('button', { name: 'Pause' }).click()
  await page.reload()
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(page.getByText('200 runs, done.')).toBeVisible({ timeout: 60_000 })
  const table = await saved(page, 'Save as CSV')
  await page.reload()
  await expect(page.getByText('200 runs, done.')).toBeVisible()
  expect(await saved(page, 'Save as CSV')).toBe(table)
})

test('a crash keeps the runs that an experiment has made', async ({ page }) => {
  await crashOnReload(page)
  await page.clock.install()
  const across = { name: 'nodes', values: [64] }
  const plan = { scenario: {}, measure: 'noticing', across, trials: 10_000 }
  await page.goto(`/#plan=${Buffer.from(JSON.stringify(plan)).toString('base64url')}`)
  const progress = page.locator('.measure-count progress')
  await expect(progress).not.toHaveAttribute('value', '0')
  await page.clock.fastForward(10_000)
  await page.reload()
  await expect(page.getByRole('button', { name: 'Continue' })).toBeEnabled()
  expect(Number(await progress.getAttribute('value'))).toBeGreaterThan(0)
})

test('cancelling keeps the results, leaving keeps the input, and clearing is a separate action', async ({
  page,
}) => {
  await openPage(page, '/?page=experiments&at=timeout')
  await page.getByLabel('Nodes', { exact: true }).fill('48')
  await page.getByLabel('Latency, one way').fill('7')
  await page.locator('.measure-form .prime').click()
  // A setting is plotted after its first run, long before any setting has finished.
  await expect(page.locator('.timeout-chart .marker').first()).toBeVisible({ timeout: 60_000 })
  await expect(page.getByText(/runs, about .* left/)).toBeVisible()
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByText(/^Cancelled after \d+ of 100 runs/)).toBeVisible()
  expect(await saved(page, 'Save as CSV'), 'the partial results').toContain('Consul LAN')
  await showPage(page, 'experiments')
  await page.getByRole('link', { name: 'Your latest experiment' }).click()
  await expect(page.getByLabel('Nodes', { exact: true })).toHaveValue('48')
  await expect(page.getByLabel('Latency, one way')).toHaveValue('7')
  await expect(page.locator('.timeout-chart .marker').first()).toBeVisible()
  await expect(page.getByRole('region', { name: 'Recommendation' })).toContainText('with 48 nodes')
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByRole('button', { name: 'Pause' }).click()
  await page.getByRole('button', { name: 'Clear results' }).click()
  await expect(page.locator('.timeout-chart')).toHaveCount(0)
})

test('a measurement that has lost its worker can be resumed or cleared', async ({ page }) => {
  const plan = { measure: 'spreading', across: { name: 'nodes', values: [6, 12] }, trials: 10 }
  let isLost = true
  await page.route(/sweep\.worker/, (route) =>
    isLost
      ? route.fulfill({
          contentType: 'text/javascript',
          body: "postMessage({ type: 'failed', message: 'lost' })",
        })
      : route.continue(),
  )
  await openPage(page)
  await page.evaluate(
    (hash) => {
      location.hash = hash
    },
    `plan=${Buffer.from(JSON.stringify(plan)).toString('base64url')}`,
  )
  await expect(page.getByRole('alert').filter({ hasText: 'a worker could not run' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Clear results' })).toBeVisible()
  isLost = false
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(page.getByText('20 runs, done.')).toBeVisible({ timeout: 30_000 })
})

test('a run from the log n curve opens with its update followed', async ({ page }) => {
  const plan = { measure: 'spreading', across: { name: 'nodes', values: [6, 12, 48] }, trials: 3 }
  await openPage(page, `#plan=${Buffer.from(JSON.stringify(plan)).toString('base64url')}`)
  await expect(page.getByText('9 runs, done.')).toBeVisible({ timeout: 60_000 })
  await expect(page.getByText('Nodes, logarithmic scale')).toBeVisible()
  await expect(page.getByText(/grow.* log n/).first()).toBeVisible()
  await page.getByLabel('Show every run').check()
  const dot = page.locator('.runs .marker').first()
  await dot.hover({ force: true })
  await expect(page.locator('.chart-tip')).toContainText('Nodes 6')
  expect(await violations(page), 'while hovering over a run').toEqual([])
  await dot.click({ force: true })
  await expect(page.locator('.stage-caption')).toContainText('1 of 6 has', {
    timeout: 45_000,
  })
})

test('a link runs its plan with any number of workers, and the exported picture contains the plan', async ({
  page,
}) => {
  const text = JSON.stringify({
    measure: 'spreading',
    across: { name: 'nodes', values: [3, 9] },
    trials: 45,
    seed: 3,
    lines: { name: 'fanout', values: [1, 2] },
  })
  const written = JSON.stringify({ rules: RULES_EDITION, ...JSON.parse(text) })
  const plan = readPlan(JSON.parse(text), LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const table = sweepTable(
    plan.value,
    blocksOf(plan.value).map((block) => runSweepBlock(plan.value, block)),
  )
  for (const cores of [2, 6]) {
    await page.addInitScript((count) => {
      Object.defineProperty(navigator, 'hardwareConcurrency', { get: () => count, configurable: true })
    }, cores)
    await page.goto('about:blank')
    await openPage(page, `#plan=${Buffer.from(text).toString('base64url')}`)
    await expect(page.getByText('180 runs, done.')).toBeVisible({ timeout: 60_000 })
    expect(await saved(page, 'Save as JSON'), `${cores} cores`).toBe(table.ok && asJson(table.value, written))
  }
  const picture = await saved(page, 'Save as SVG')
  expect(picture).toContain(`<metadata>${written}</metadata>`)
  expect(picture, 'each series is labelled').toMatch(/<text[^>]*>1<\/text>.*<text[^>]*>2<\/text>/s)
  // Afterwards the user continues with the run on the page.
  await showPage(page, 'playground')
  await call(page, 'step', 1)
  await expect.poll(() => page.url()).toContain('#run=')
})
