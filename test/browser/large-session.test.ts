/** What the session adds above 256 nodes: settings, limits, memory, lost workers and old links. */
import { expectAsInOneThread, LARGE_SCENARIOS, recordResponses } from '../support/worker-agreement.ts'
import { call, expect, loadTwelveNodes, openPage, type Page, test } from './fixture.ts'

test.describe.configure({ timeout: 240_000 })
const SLOW = { timeout: 60_000 }

const oldLinkTo = (shared: object): string =>
  `/#crowd=${Buffer.from(JSON.stringify(shared)).toString('base64url')}`
const sharedIn = (link: string) =>
  JSON.parse(Buffer.from(link.split('#run=')[1] ?? '', 'base64url').toString())
const showsRound = (page: Page, round: number) =>
  expect(page.locator('.position b')).toHaveText(`round ${round}`, SLOW)
const clusterWorkers = (page: Page) =>
  page.workers().filter((worker) => worker.url().includes('crowd.worker'))
const truthOf = async (page: Page, node: number) => (await call(page, 'state')).nodes[node]?.truth

test('the settings state the memory, offer a longer timeout and refuse what cannot run', async ({ page }) => {
  await openPage(page)
  await page.getByTitle('Change settings').click()
  const form = page.locator('.settings')
  const start = form.getByRole('button', { name: 'Start new run' })
  await form.getByLabel('Nodes', { exact: true }).fill('10000')
  await expect(form).toContainText('Needs about 524 MB of memory.')
  await expect(form, 'its formula would freeze the page').not.toContainText('P(mistake)')
  await form.getByLabel('Nodes', { exact: true }).fill('1024')
  await form.getByRole('combobox', { name: 'Protocol' }).selectOption('redis')
  await expect(form).toContainText('This protocol runs with at most 256 nodes.')
  await start.click()
  await expect(form.getByRole('alert')).toContainText('at most 256 nodes')
  expect((await call(page, 'state')).nodes).toHaveLength(12)
  await form.getByRole('combobox', { name: 'Protocol' }).selectOption('swim')
  await expect(form.getByRole('checkbox', { name: /^Start with all nodes knowing/ })).toBeChecked()
  await form.getByRole('combobox', { name: 'Protocol' }).selectOption('timestamps')
  const timeout = form.getByLabel('Timeout (T_fail)', { exact: true })
  await expect(timeout).toHaveValue('8')
  await timeout.fill('5')
  await form.getByRole('checkbox', { name: /^Raise the timeout from 20 to 32 rounds/ }).check()
  await start.click()
  await expect(form).toBeHidden(SLOW)
  expect(sharedIn(await call(page, 'link')).scenario).toMatchObject({
    nodes: 1024,
    params: { tFailMs: 8000 },
  })

  await page.keyboard.press(']')
  await expect(page.getByRole('alert')).toContainText('This needs a record of every message')
  await expect(call(page, 'digest')).rejects.toThrow('This needs a record of every message')
  await expect(call(page, 'twin', {})).rejects.toThrow('This needs a record of every message')
  await expect(call(page, 'frame')).rejects.toThrow('1,048,576 entries. Ask for one row or column')
})

test('an old link opens in the main page, where keys step it and undo restores what was left', async ({
  page,
}) => {
  const scenario = { nodes: 300, actions: [{ at: 100, kind: 'kill', node: 7 }] }
  await page.goto(oldLinkTo({ scenario, member: 7, close: 3, round: 11 }))
  await showsRound(page, 11)
  await expect(page).toHaveURL(/#run=/)
  expect(sharedIn(page.url())).toMatchObject({ scenario, tick: 110, focus: 7, selected: 3 })
  await page.keyboard.press('PageDown')
  await showsRound(page, 12)
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowLeft')
  await showsRound(page, 8)
  await page.keyboard.press('x')
  const menu = page.getByRole('dialog', { name: 'Break something' })
  await menu.getByRole('radio', { name: 'Message' }).check()
  await expect(menu).toContainText('This needs a record of every message')
  await menu.getByRole('radio', { name: 'Node' }).check()
  await menu.getByRole('spinbutton', { name: 'Node' }).fill('299')
  await menu.getByRole('button', { name: /^Kill.* n299/ }).click()
  await showsRound(page, 9)
  expect([await truthOf(page, 7), await truthOf(page, 299)]).toEqual(['up', 'down'])
  await page.keyboard.press('Control+z')
  await showsRound(page, 8)
  await page.keyboard.press('End')
  await showsRound(page, 12)
  expect([await truthOf(page, 7), await truthOf(page, 299)]).toEqual(['down', 'up'])
  await page.keyboard.press(' ')
  await expect.poll(async () => (await call(page, 'state')).tick).toBeGreaterThan(120)
  await call(page, 'pause')
  expect((await call(page, 'state')).tick % 10, 'it pauses on a whole round').toBe(0)
})

test('a phone runs 1,024 nodes with faults, keeps them on a reload, and refuses more', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(oldLinkTo({ scenario: { nodes: 2000 }, round: 1 }))
  await expect(page.getByRole('alert')).toContainText('A phone has memory for at most 1,024 nodes.')
  await call(page, 'load', { nodes: 1024 })
  await page.getByRole('button', { name: 'Break something' }).click()
  const menu = page.getByRole('dialog', { name: 'Break something' })
  await menu.getByRole('radio', { name: 'Cluster' }).check()
  await menu
    .getByRole('button', { name: /% loss/ })
    .first()
    .click()
  await showsRound(page, 1)
  await call(page, 'select', 3)
  await page.reload()
  await showsRound(page, 1)
  expect(sharedIn(await call(page, 'link'))).toMatchObject({
    scenario: { nodes: 1024, actions: [{ kind: 'loss' }] },
    selected: 3,
  })
})

test('a large cluster keeps running when the window becomes narrow', async ({ page }) => {
  await page.goto(oldLinkTo({ scenario: { protocol: 'rumour', nodes: 2000 }, round: 1 }))
  await showsRound(page, 1)
  for (const [width, round] of [
    [390, 2],
    [1440, 3],
  ] as const) {
    await page.setViewportSize({ width, height: 900 })
    await page.getByRole('button', { name: 'Next round' }).click()
    await showsRound(page, round)
  }
})

test('a link to an expensive cluster shows its cost before any worker starts', async ({ page }) => {
  await page.goto(oldLinkTo({ scenario: { nodes: 10_000 }, round: 0 }))
  await expect(page.getByRole('alert')).toContainText('10,000 nodes and needs about 524 MB')
  await call(page, 'step', 1)
  expect([clusterWorkers(page), page.url().includes('#crowd=')]).toEqual([[], true])
  await page.getByRole('button', { name: 'Open it' }).click()
  await expect.poll(async () => (await call(page, 'state')).nodes.length, SLOW).toBe(10_000)
  await showsRound(page, 0)
  await expect(page.getByRole('alert')).toHaveCount(0)
})

for (const raw of LARGE_SCENARIOS)
  test(`a large ${raw.protocol} cluster matches Node in one worker and in several`, async ({ page }) => {
    await expectAsInOneThread(async (workers, rounds) => {
      await openPage(page, `/?workers=${workers}`)
      return page.evaluate(recordResponses, { raw, rounds })
    })
  })

/** Prepends a script to the first `count` workers of large clusters. */
async function patchWorkers(page: Page, script: string, count: number): Promise<void> {
  let remaining = count
  await page.context().route(/crowd\.worker/, async (route) => {
    const prefix = remaining-- > 0 ? script : ''
    const response = await route.fetch()
    await route.fulfill({ response, body: prefix + (await response.text()) })
  })
}

test('a worker that runs out of memory is reported with its nodes, and the run can go on', async ({
  page,
}) => {
  // The fourth response is the sample of round 3.
  const dying = `{ const post = self.postMessage.bind(self); let left = 4
    self.postMessage = (...all) => {
      if (--left === 0) throw new RangeError('Array buffer allocation failed')
      post(...all)
    } }`
  await patchWorkers(page, dying, 1)
  await openPage(page)
  await call(page, 'load', { nodes: 1024 })
  await expect(call(page, 'step', 5)).rejects.toThrow('The worker, which ran n0–n1023, failed')
  await expect(page.getByRole('alert')).toContainText('The worker, which ran n0–n1023, failed')
  await showsRound(page, 2)
  await page.getByRole('button', { name: 'Try again' }).click()
  await showsRound(page, 3)
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('a shard that fails to allocate memory is reported with its nodes, and earlier rounds remain', async ({
  page,
}) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 }))
  // No browser has this much memory, and the other shards wait for this one's handover.
  const greedy = `addEventListener('message', ({ data }) => {
    if (self.name === 'crowd 2' && data.rounds === 4) MessagePort.prototype.postMessage = () => new ArrayBuffer(2 ** 45)
  });`
  await patchWorkers(page, greedy, 3)
  await page.goto(
    oldLinkTo({ scenario: { protocol: 'swim', nodes: 300, params: { acquainted: true } }, round: 3 }),
  )
  await showsRound(page, 3)
  expect(clusterWorkers(page)).toHaveLength(3)
  await page.getByRole('button', { name: 'Next round' }).click()
  await expect(page.getByRole('alert')).toContainText('Worker 2 of 3, which ran n100–n199, failed')
  await expect(page.getByRole('alert')).not.toContainText('RangeError')
  await expect.poll(() => clusterWorkers(page).length, SLOW).toBe(0)
  await page.getByRole('button', { name: 'Back one round' }).click()
  await showsRound(page, 2)
})

test('ten thousand nodes joining at once are stopped before their lists crash the tab', async ({ page }) => {
  await openPage(page, '/?workers=1')
  await loadTwelveNodes(page)
  await call(page, 'step', 2)
  await call(page, 'load', { protocol: 'swim', nodes: 10_000, params: { dialect: 'memberlist' } })
  await expect(call(page, 'step', 3)).rejects.toThrow('may be out of memory')
  await call(page, 'undo')
  expect(await call(page, 'state')).toMatchObject({ round: 2, nodes: { length: 12 } })
})

test('a worker that fails to download is not blamed on memory, and can be tried again', async ({ page }) => {
  await openPage(page)
  await page.route('**/crowd.worker-*', (route) => route.abort())
  await page.getByRole('button', { name: '4,096 nodes', exact: true }).click()
  await expect(page.getByRole('alert')).toContainText('could not be downloaded')
  await page.unroute('**/crowd.worker-*')
  await page.getByRole('button', { name: 'Try again' }).click()
  await expect(page.getByRole('alert')).toHaveCount(0, SLOW)
})
