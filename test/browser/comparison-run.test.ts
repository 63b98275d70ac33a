import { simulate } from '../../src/index.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

test.use({ maxShards: null })

const divergence = (page: Page) => page.locator('.compare-divergence')

test('a script shows two clusters side by side, and each runs as it would alone', async ({ page }) => {
  await openPage(page)
  const scenarios = [{ nodes: 8 }, { nodes: 8, protocol: 'swim', seed: 9 }] as const
  const digests: string[] = []
  for (const scenario of scenarios) {
    await call(page, 'load', scenario)
    await call(page, 'step', 12)
    digests.push(await call(page, 'digest'))
  }
  await call(page, 'load', scenarios[0])
  const alone = 1 + scenarios[0].nodes
  await expect.poll(() => page.workers().length).toBe(alone)
  await call(page, 'twin', scenarios[1])
  await call(page, 'step', 12)
  expect(await call(page, 'digest')).toBe(digests[0])
  // A SWIM round is one second and 20 ticks, and the comparison run is at the same time.
  await call(page, 'seek', 12 * 40)
  const other = await call(page, 'twin')
  expect(other).toMatchObject({ tick: 240, digest: digests[1] })
  expect(await call(page, 'twin', null)).toBe(null)
  await expect.poll(() => page.workers().length).toBe(alone)
})

test('a comparison whose actions change answers with the new run', async ({ page }) => {
  await openPage(page)
  await call(page, 'step', 60)
  for (const node of [3, 4, 5]) {
    const scenario = { actions: [{ at: 10, kind: 'kill', node }] }
    const { digest } = simulate(scenario, { rounds: 60 })
    expect(await call(page, 'twin', scenario)).toMatchObject({ digest, partedAt: 10 })
  }
})

test("a run with and without a fault is set up from the fault's form and undone in one step", async ({
  page,
}) => {
  await openPage(page)
  await call(page, 'act', { kind: 'kill', node: 4, at: 30 })
  await call(page, 'step', 6)
  await page.getByRole('button', { name: 'Kill n4, round 3 (0.75 s)' }).click()
  await page.getByRole('button', { name: 'Compare without this' }).click()
  await expect(divergence(page)).toContainText(
    /The runs diverge in round 3 \(0\.75\ss\)\. Only on the left, n4 goes down\./,
  )
  await expect(page.getByRole('button', { name: /^n4, killed/ })).toHaveCount(1)
  await call(page, 'undo')
  await expect(divergence(page)).toHaveCount(0)
})

test('runs with different settings are compared, and an action can apply to only one of them', async ({
  page,
}) => {
  await openPage(page)
  await page.getByTitle('Change settings').click()
  await page.getByLabel('Fanout', { exact: false }).first().fill('2')
  await page.getByRole('button', { name: 'Compare with this changed' }).click()
  const other = page.getByRole('region', { name: /^Fanout.*: 2/ })
  await expect(other.locator('.graph-node')).toHaveCount(12)
  const killInOther = async () => {
    await other.getByRole('button', { name: /^n5/ }).click({ button: 'right' })
    await page.getByRole('button', { name: /^Kill/ }).first().click()
  }
  await killInOther()
  await expect(page.getByRole('button', { name: /^n5, killed/ })).toHaveCount(2)
  await page.keyboard.press('Control+z')
  await expect(page.getByRole('button', { name: /^n5, killed/ })).toHaveCount(0)
  await page.getByRole('button', { name: 'Another question' }).click()
  const breakBoth = page.getByLabel('Break both')
  const click = (box) => {
    box.click()
    return box.checked
  }
  for (const isChecked of [false, true])
    expect(await breakBoth.evaluate(click), 'it changes without waiting for a frame').toBe(isChecked)
  await breakBoth.uncheck()
  await page.getByRole('button', { name: 'Back to the comparison' }).click()
  await killInOther()
  await expect(page.getByRole('button', { name: /^n5, killed/ })).toHaveCount(1)
  await expect(other.getByRole('button', { name: /^n5, killed/ })).toHaveCount(1)
  const { nodes } = await call(page, 'state')
  expect(nodes.map(({ truth }) => truth)).not.toContain('down')

  await page.getByRole('button', { name: 'Another question' }).click()
  await page
    .locator('.compared-faults p', { hasText: 'n5 killed' })
    .getByRole('button', { name: 'Restart' })
    .click()
  await expect(other.getByRole('button', { name: /^n5, (?!killed)/ })).toBeVisible()
})

test('a comparison over many seeds takes one click', async ({ page }) => {
  await openPage(page)
  await call(page, 'twin', { params: { fanout: 2 } })
  await page.getByRole('button', { name: 'Measure over many runs' }).click()
  await expect(page.locator('.measure-chart .series .marker').first()).toBeVisible()
})

test('the experiment for a comparison of protocols names both', async ({ page }) => {
  await openPage(page)
  await call(page, 'twin', { nodes: 12, protocol: 'heartbeats' })
  await page.getByRole('button', { name: 'Measure over many runs' }).click()
  await expect(page.locator('.measure-chart .series')).toHaveCount(2)
  await expect(page.locator('.content')).toContainText(/timestamps.*heartbeat counters/i)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } })
  test('a switch shows one run at a time', async ({ page }) => {
    await openPage(page)
    await call(page, 'twin', { seed: 8 })
    const pictures = page.locator('.compare-picture .graph')
    await expect(pictures.first()).toBeVisible()
    await expect(pictures.last()).toBeHidden()
    await page.getByRole('button', { name: 'Seed 8' }).press('Enter')
    await expect(pictures.first()).toBeHidden()
    await expect(pictures.last()).toBeVisible()
  })
})

test('on a small laptop the pictures get most of the height', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openPage(page)
  await call(page, 'twin', { nodes: 12, seed: 7 })
  const picture = page.locator('.compare-picture').first()
  await expect.poll(async () => (await picture.boundingBox())?.height).toBeGreaterThan(380)
})
