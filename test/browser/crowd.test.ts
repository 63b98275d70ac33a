import { CROWDS, expectAsInOneThread } from '../support/crowd-agreement.ts'
import { hearCrowd } from '../support/crowd-in-page.ts'
import { call, expect, openPage, test } from './fixture.ts'

const linkTo = (shared: object): string =>
  `/#crowd=${Buffer.from(JSON.stringify(shared)).toString('base64url')}`

test('a thousand nodes gossip in the background, and all of them detect a failure', async ({ page }) => {
  test.setTimeout(240_000)
  await openPage(page)
  // The timeout is long enough that no node is suspected while updates spread through the cluster.
  await call(page, 'load', { protocol: 'timestamps', params: { fanout: 4, tFailMs: 3000 } })
  await page.getByRole('button', { name: 'Scale' }).click()
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  const suggested = dialog.getByRole('img', { name: '4,096 nodes, and what each believes of n2389' })
  await expect(suggested).toBeVisible({ timeout: 60_000 })
  await dialog.getByRole('combobox', { name: 'Nodes' }).selectOption('1024')
  await dialog.getByRole('button', { name: 'Start again' }).click()
  await expect(dialog.getByText('n597 is up, with no false positives.')).toBeVisible({ timeout: 60_000 })
  await dialog.getByLabel('Member', { exact: true }).fill('17')
  // A member that dies before contacting anyone would never be detected.
  await expect(dialog.getByText('n17 is up, with no false positives.', { exact: true })).toBeVisible({
    timeout: 60_000,
  })
  await dialog.getByRole('button', { name: 'Kill n17' }).click()
  await expect(dialog.getByText('n17 is down. 1,023 of 1,023 others have detected it.')).toBeVisible({
    timeout: 120_000,
  })
  await dialog.getByRole('button', { name: 'Close' }).click()
  expect((await call(page, 'state')).nodes).toHaveLength(12)
})

test("a large cluster runs its own protocol without changing the page's", async ({ page }) => {
  test.setTimeout(240_000)
  await openPage(page)
  await call(page, 'load', { protocol: 'redis' })
  const before = await call(page, 'link')
  await page.getByRole('button', { name: 'Scale' }).click()
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  const start = dialog.getByRole('button', { name: /^Start/ })
  await expect(start).toBeDisabled({ timeout: 30_000 })
  await dialog.getByRole('combobox', { name: 'Protocol' }).selectOption('swim')
  await expect(dialog.getByText(/runs SWIM, with its default settings/)).toBeVisible()
  await dialog.getByRole('combobox', { name: 'Nodes' }).selectOption('1024')
  await start.click()
  await expect(dialog.getByText('n597 is up, with no false positives.')).toBeVisible({ timeout: 60_000 })
  await expect(dialog.locator('.crowd-form b')).toHaveText(/1,024.*SWIM/)
  await dialog.getByRole('button', { name: 'Close' }).click()
  expect(await call(page, 'link')).toBe(before)
  await page.getByRole('button', { name: 'Scale' }).click()
  await expect(dialog.getByRole('combobox', { name: 'Protocol' })).toHaveValue('swim')
})

test('a heal that is invisible because the member is down is reported', async ({ page }) => {
  test.setTimeout(240_000)
  const actions = [
    { at: 100, kind: 'kill', node: 7 },
    { at: 110, kind: 'partition', members: '0-149', forTicks: 20 },
  ]
  await page.goto(linkTo({ scenario: { nodes: 300, actions }, member: 7, round: 15 }))
  const story = page.locator('.crowd-account')
  await expect(story).toContainText('The partition is over, but n7 no longer runs.', { timeout: 30_000 })
  await page.getByLabel('Member', { exact: true }).fill('8')
  await expect(story).toContainText('n8 is up', { timeout: 30_000 })
  await expect(story).not.toContainText('no longer runs')
})

test('a large-cluster link opens on a phone with its faults and the selected member', async ({ page }) => {
  test.setTimeout(240_000)
  page.setDefaultTimeout(30_000)
  await page.setViewportSize({ width: 390, height: 844 })
  await openPage(page)
  await page.getByRole('button', { name: 'More controls' }).click()
  await page.getByRole('button', { name: 'Large cluster' }).click()
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  await dialog.getByRole('button', { name: 'Break something' }).click({ timeout: 60_000 })
  const menu = page.getByRole('dialog', { name: 'Break something' })
  await menu.getByRole('radio', { name: 'Cluster' }).check()
  await menu
    .getByRole('button', { name: /% loss/ })
    .first()
    .click()
  await expect(menu).toBeHidden({ timeout: 30_000 })
  await dialog.getByLabel('Member', { exact: true }).fill('3')
  await dialog.getByRole('button', { name: 'Pause' }).click()
  await expect(page).toHaveURL(/#crowd=/, { timeout: 30_000 })
  const shown = await dialog.getByText(/^Round \d+$/).textContent()
  await page.reload()
  await expect(dialog.getByText(shown ?? '', { exact: true })).toBeVisible({ timeout: 60_000 })
  await expect(dialog.getByLabel('Member', { exact: true })).toHaveValue('3')
  await expect(dialog.getByRole('button', { name: 'Kill n3', exact: true })).toBeVisible()
})

test('a worker that runs out of memory is reported with its nodes, and a new cluster can be started', async ({
  page,
}) => {
  test.setTimeout(240_000)
  // The sixth response belongs to a round, and fails to allocate its lists.
  const dying = `{ const post = self.postMessage.bind(self); let left = 6
    self.postMessage = (...all) => {
      if (--left === 0) throw new RangeError('Array buffer allocation failed')
      post(...all)
    } }`
  let isFirst = true
  await page.context().route(/crowd\.worker/, async (route) => {
    const response = await route.fetch()
    const body = (isFirst ? dying : '') + (await response.text())
    isFirst = false
    await route.fulfill({ response, body })
  })
  await openPage(page)
  await page.getByRole('button', { name: 'Scale' }).click()
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  await expect(dialog.getByRole('alert')).toContainText('the worker that ran all 4,096 nodes failed', {
    timeout: 60_000,
  })
  await dialog.getByRole('combobox', { name: 'Nodes' }).selectOption('1024')
  await dialog.getByRole('button', { name: 'Start again' }).click()
  await expect(dialog.getByText('n597 is up, with no false positives.')).toBeVisible({ timeout: 60_000 })
  await expect(dialog.getByRole('alert')).toBeHidden()
})

test("a large cluster shows its protocol and a frozen member, and never shows the wrong node's list", async ({
  page,
}) => {
  test.setTimeout(240_000)
  await page.setViewportSize({ width: 390, height: 844 })
  const scenario = {
    protocol: 'swim',
    nodes: 100,
    params: { acquainted: true },
    actions: [{ at: 1, kind: 'freeze', node: 7 }],
  }
  await page.goto(linkTo({ scenario, member: 7, close: 3, round: 4 }))
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  await expect(dialog.getByText('Round 4', { exact: true })).toBeVisible({ timeout: 60_000 })
  await expect(dialog.getByText('100 nodes run SWIM.')).toBeVisible()
  await expect(dialog.getByText(/^n7 is paused/)).toBeVisible()
  await expect(dialog.getByText('believes it is alive')).toBeInViewport()

  await dialog.getByRole('button', { name: 'Break something' }).click()
  const menu = page.getByRole('dialog', { name: 'Break something' })
  await expect(menu).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(menu).toBeHidden()
  await dialog.getByRole('button', { name: 'Resume n7' }).click()
  await expect(dialog.getByText(/^n7 is up/)).toBeVisible({ timeout: 60_000 })

  await dialog.getByRole('button', { name: 'Back' }).click()
  await expect(dialog.getByText(/Its list: /)).toBeVisible()
  await dialog.getByLabel('Node details', { exact: true }).fill('5')
  await expect(dialog.getByText(/Its list was not recorded/)).toBeVisible()
  await dialog.getByRole('button', { name: 'Close the node details' }).click()
  await expect(dialog.getByText(/Its list/)).toBeHidden()
})

test('a large cluster opened from a link keeps its position when the window is resized', async ({ page }) => {
  test.setTimeout(240_000)
  await page.goto(linkTo({ scenario: { protocol: 'rumour', nodes: 2000 }, round: 1 }))
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  const shows = (round: number) =>
    expect(dialog.getByText(`Round ${round}`, { exact: true })).toBeVisible({ timeout: 60_000 })
  await shows(1)
  for (const [width, sizes, round] of [
    [390, 1, 2],
    [1440, 3, 3],
  ] as const) {
    await page.setViewportSize({ width, height: 900 })
    await expect(dialog.getByRole('combobox', { name: 'Nodes' }).locator('option')).toHaveCount(sizes)
    await dialog.getByRole('button', { name: 'Next round' }).click()
    await shows(round)
  }
})

for (const scenario of CROWDS)
  test(`a large ${scenario.protocol} cluster matches Node in one to four workers`, async ({ page }) => {
    test.setTimeout(240_000)
    await openPage(page)
    await call(page, 'load', scenario)
    await expectAsInOneThread((wish) => page.evaluate(hearCrowd, wish))
    await expect(page.getByText('4 workers, 256 nodes each.')).toBeVisible()
    await page.getByRole('dialog', { name: 'Large cluster' }).getByRole('button', { name: 'Close' }).click()
    await page.getByRole('button', { name: 'Scale' }).click()
    await expect(page.getByRole('combobox', { name: 'Workers' })).toHaveValue('4')
  })

test('a shard that fails to allocate memory is reported with its nodes, and earlier results remain', async ({
  page,
}) => {
  test.setTimeout(240_000)
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 }))
  // No browser has this much memory, and the other shards wait for this one's handover.
  const greedy = `addEventListener('message', ({ data }) => {
    if (self.name === 'crowd 2' && data.rounds === 4) MessagePort.prototype.postMessage = () => new ArrayBuffer(2 ** 45)
  });`
  await page.context().route(/crowd\.worker/, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: greedy + (await response.text()) })
  })
  const scenario = { protocol: 'swim', nodes: 300, params: { acquainted: true } }
  await page.goto(linkTo({ scenario, round: 3 }))
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  await expect(dialog.getByText('Round 3', { exact: true })).toBeVisible({ timeout: 60_000 })
  await expect(dialog.getByText('3 workers, 100 nodes each.')).toBeVisible()
  const shards = () => page.workers().filter((worker) => worker.url().includes('crowd.worker'))
  expect(shards()).toHaveLength(3)
  await dialog.getByRole('button', { name: 'Next round' }).click()
  await expect(dialog.getByRole('alert')).toContainText('worker 2 of 3, which ran n100–n199, failed')
  await expect(dialog.getByRole('alert')).not.toContainText('RangeError')
  await expect(dialog.getByRole('alert')).toHaveAttribute('data-thrown', /RangeError/)
  await expect.poll(() => shards().length, { timeout: 30_000 }).toBe(0)
  await dialog.getByRole('button', { name: 'Back' }).click()
  await expect(dialog.getByText('Round 2', { exact: true })).toBeVisible()
})

test('ten thousand nodes joining at once are stopped before their lists crash the tab', async ({ page }) => {
  test.setTimeout(240_000)
  const scenario = { protocol: 'swim', nodes: 10_000, params: { dialect: 'memberlist' } }
  await page.goto(linkTo({ scenario, round: 3 }))
  await expect(page.getByRole('dialog', { name: 'Large cluster' }).getByRole('alert')).toContainText(
    'may be out of memory',
    { timeout: 200_000 },
  )
  expect((await call(page, 'state')).nodes).toHaveLength(12)
})

test('keys step a large cluster, and what an action in the past discarded can be restored', async ({
  page,
}) => {
  test.setTimeout(240_000)
  const scenario = { nodes: 300, actions: [{ at: 100, kind: 'kill', node: 7 }] }
  await page.goto(linkTo({ scenario, member: 7, round: 11 }))
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  const shows = (round: number) =>
    expect(dialog.getByText(`Round ${round}`, { exact: true })).toBeVisible({ timeout: 60_000 })
  await shows(11)
  await page.keyboard.press('PageDown')
  await shows(12)
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowLeft')
  await shows(8)
  await dialog.getByRole('button', { name: 'Partition into halves' }).click()
  await shows(9)
  await expect(dialog.getByRole('button', { name: 'Back to the previous run, round 12' })).toBeVisible()
  await page.keyboard.press('Control+z')
  await shows(12)
  await expect(dialog.getByText(/^n7 is down/)).toBeVisible()
  await dialog.getByRole('button', { name: 'Restart n7' }).click()
  await expect(dialog.getByText(/^n7 is up/)).toBeVisible({ timeout: 60_000 })
  await dialog.getByRole('button', { name: /^Undo: / }).click()
  await shows(12)
  await expect(dialog.getByText(/^n7 is down/)).toBeVisible()
  await dialog.getByRole('button', { name: 'Redo' }).click()
  await shows(13)
  await dialog.getByRole('button', { name: 'Back', exact: true }).click()
  // After a click, Space starts playback instead of pressing the button again.
  await page.keyboard.press(' ')
  await expect(dialog.getByRole('button', { name: 'Pause' })).toBeVisible()
  expect((await call(page, 'state')).tick, 'the run on the page').toBe(0)
})

test('a link to an expensive cluster shows its cost before any worker starts', async ({ page }) => {
  test.setTimeout(240_000)
  await page.goto(linkTo({ scenario: { nodes: 10_000 }, round: 0 }))
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  await expect(dialog.getByText(/10,000 nodes, which needs \d{3} MB/)).toBeVisible({ timeout: 60_000 })
  expect(page.workers().filter((worker) => worker.url().includes('crowd.worker'))).toEqual([])
  await dialog.getByRole('button', { name: 'Open it' }).click()
  await expect(dialog.getByRole('img', { name: /^10,000 nodes/ })).toBeVisible({ timeout: 120_000 })
  await expect(dialog.getByRole('button', { name: 'Open it' })).toBeHidden()
})

test('a large cluster without a theoretical curve says how to get one, and shows it in push mode', async ({
  page,
}) => {
  test.setTimeout(240_000)
  await openPage(page)
  await call(page, 'load', { params: { exchange: 'push-pull' } })
  await page.getByRole('button', { name: 'Scale' }).click()
  const dialog = page.getByRole('dialog', { name: 'Large cluster' })
  const hint = dialog.getByText('Start again with push')
  await expect(hint).toBeVisible({ timeout: 60_000 })
  await dialog.getByRole('combobox', { name: 'Nodes' }).selectOption('1024')
  await dialog.getByRole('combobox', { name: 'Exchange' }).selectOption('push')
  await dialog.getByRole('button', { name: 'Start again' }).click()
  await expect(dialog.getByText('n597 is up, with no false positives.', { exact: true })).toBeVisible({
    timeout: 60_000,
  })
  await expect(hint).toBeHidden()
  await expect(async () => {
    await dialog.getByRole('button', { name: 'Follow its newest timestamp' }).click()
    await expect(dialog.getByText('expected by theory')).toBeVisible({ timeout: 2000 })
  }).toPass({ timeout: 60_000 })
})

test("while a round's messages are animated, the text matches the field below them", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const scenario = { nodes: 300, actions: [{ at: 100, kind: 'kill', node: 7 }] }
  await page.goto(linkTo({ scenario, member: 7, round: 10 }))
  await expect(page.getByText('Round 10', { exact: true })).toBeVisible({ timeout: 30_000 })
  const atTakeOff = await page.locator('.crowd-aside').evaluate(
    (aside) =>
      new Promise((resolve) => {
        new MutationObserver(() => {
          if (aside.querySelector('output')?.textContent === 'Round 11')
            resolve(aside.querySelector('.crowd-says')?.textContent)
        }).observe(aside, { subtree: true, characterData: true, childList: true })
        window.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }))
      }),
  )
  expect(atTakeOff).toMatch(/^n7 is up/)
  await expect(page.locator('.crowd-says')).toHaveText(/^n7 is down/)
})
