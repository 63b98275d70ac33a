/** A script whose messages multiply stops the run, and leaves the page usable. */
import { simulate } from '../../src/index.ts'
import { ALWAYS_RELAY } from '../../src/sim/script/listings/always-relay.ts'
import fanOut from '../published/upgrade/finite-fanout-64.json' with { type: 'json' }
import { FLOODS, QUICK_STORM } from '../support/floods.ts'
import { IS_NIGHTLY } from '../support/sample.ts'
import { showView } from './controls.ts'
import { call, expect, linkTo, openPage, type Page, test } from './fixture.ts'

test.use({ maxShards: null })

const code = { text: QUICK_STORM }
const noticeOf = (page: Page) => page.getByRole('alert').filter({ hasText: 'Messages are multiplying' })

test('a storm reaches the real limit, and the page keeps the rounds before it', async ({ page }) => {
  const scenario = { nodes: 12, seed: 7, code }
  await openPage(page)
  await call(page, 'load', scenario)
  await expect(call(page, 'step', 20)).rejects.toThrow('Messages are multiplying')
  const { tick } = await call(page, 'state')
  await expect(noticeOf(page)).toContainText(`stopped at tick ${tick}.`)
  expect(await call(page, 'digest')).toBe(simulate(scenario, { rounds: tick / 10 }).digest)
  await expect(page.locator('.storm-chart')).toBeVisible()
  const [notice, stage] = [await noticeOf(page).boundingBox(), await page.locator('.stage').boundingBox()]
  expect(notice.y + notice.height).toBeLessThanOrEqual(stage.y)
  await noticeOf(page).getByRole('button', { name: 'Show the script' }).click()
  await expect(page.locator('.code')).toBeVisible()
})

test('a storm in the first round leaves the page usable', async ({ page }) => {
  await openPage(page)
  await call(page, 'load', { nodes: 12, seed: 7, code, params: { latencyMinTicks: 1, latencyMaxTicks: 1 } })
  await expect(call(page, 'step', 20)).rejects.toThrow('stopped at tick 0. Within one more round, they would')
  await expect(page.locator('.storm-chart')).toBeVisible()
  await noticeOf(page).getByRole('button', { name: 'Show the script' }).click()
  await expect(page.locator('.code')).toBeVisible()
})

test('a storm of long strings in a legacy script ends before the memory does', async ({ page }) => {
  const text = `let memberList = perMember(ABSENT)
    let beliefs = perMember(UNKNOWN)
    function onRound() {
      const list = []
      for (const i of range(400)) list.push(i + '${'x'.repeat(990)}')
      send((self + 1) % nodes, 'm', list, 8)
    }
    function onMessage(from, kind, body) { for (const to of neighbours()) send(to, 'm', body, 8) }`
  const scenario = { protocol: 'own', nodes: 5, code: { text, legacy: true, declares: { messages: ['m'] } } }
  await openPage(page, linkTo(scenario))
  await expect(call(page, 'step', 20)).rejects.toThrow('Messages are multiplying')
})

/** Each node answers four messages at once, with replies that are estimated at 0.4 MB but share their strings. */
const withReplies = (count: number) => ({
  protocol: 'own',
  nodes: 5,
  params: { latencyMinTicks: 4, latencyMaxTicks: 4 },
  code: {
    declares: { messages: ['ask', 'm'] },
    text: `let memberList = perMember(ABSENT)
      let beliefs = perMember(UNKNOWN)
      const list = []
      function start() { for (const i of range(400)) list.push(i + '${'x'.repeat(990)}') }
      function onRound() { if (round() === 2) for (const to of neighbours()) send(to, 'ask', 0, 8) }
      function onMessage(from, kind) { if (kind === 'ask') for (const i of range(${count})) send(from, 'm', list, 8) }`,
  },
})
/** No worker exceeds the limit alone, but the five may do so together. */
const SHARED_STRINGS = withReplies(300)

test('a person is asked before a script may fill the memory, and can continue', async ({ page }) => {
  const scenario = SHARED_STRINGS
  await openPage(page, `/#run=${Buffer.from(JSON.stringify({ scenario, tick: 50 })).toString('base64url')}`)
  await expect(noticeOf(page)).toContainText('the tab may run out of memory', { timeout: 60_000 })
  await expect(page.locator('.position b:visible')).toHaveText('round 1')
  await noticeOf(page).getByRole('button', { name: 'Continue anyway' }).click()
  await expect(page.locator('.position b:visible')).toHaveText('round 5', { timeout: 60_000 })
  await expect(noticeOf(page)).toBeHidden()
  expect(await call(page, 'digest')).toBe(simulate(scenario, { rounds: 5 }).digest)
})

test('in a frame whose host polls it, a person who presses Play is asked too', async ({ page }) => {
  const link = Buffer.from(JSON.stringify({ scenario: SHARED_STRINGS })).toString('base64url')
  const body = `<iframe src="/#run=${link}" width="1300" height="700"></iframe>`
  await page.route('/host', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('/host')
  const frame = page.frameLocator('iframe')
  await expect(frame.locator('.position b:visible')).toBeVisible()
  await page.evaluate(() => {
    addEventListener('message', ({ ports: [port] }) => {
      for (const command of ['state', 'link', 'twin'])
        setInterval(() => port.postMessage({ id: 1, command }), 200)
      port.onmessage = ({ data }) => {
        if (data.event === 'state') document.title = `${data.state.nodes.length} nodes`
      }
    })
    frames[0].postMessage('PING', '*')
  })
  await frame.getByRole('button', { name: 'Split' }).click()
  await expect(page).toHaveTitle('5 nodes')
  await frame.getByRole('button', { name: 'Heal' }).click()
  await frame.getByRole('button', { name: /^Play/ }).click()
  await expect(frame.getByRole('button', { name: 'Continue anyway' })).toBeVisible({ timeout: 60_000 })
})

const FINITE = [
  { ...FLOODS[2], rounds: 10 },
  { name: 'a fan-out of 64 member lists', scenario: fanOut, rounds: 2, digest: '84a942a04aa5b0bb' },
]
for (const { name, scenario, rounds, digest } of FINITE) {
  test(`${name} keeps its published digest`, async ({ page }) => {
    test.skip(scenario === fanOut && !IS_NIGHTLY, 'test/published runs it under the same limit')
    test.slow()
    await openPage(page)
    await call(page, 'load', scenario)
    await call(page, 'step', rounds)
    expect(await call(page, 'digest')).toBe(digest)
  })
}

test('a node that sends to itself crashes before it can start a storm', async ({ page }) => {
  const text = ALWAYS_RELAY.replace('  UpdateMemberList()\n}', '  Call(self)\n  Call(self)\n}')
  const scenario = { nodes: 5, seed: 7, code: { text } }
  await openPage(page, linkTo(scenario))
  await call(page, 'step', 20)
  await expect(page.getByRole('alert').filter({ hasText: 'crashed' })).toContainText('itself')
  expect(await call(page, 'digest')).toBe(simulate(scenario, { rounds: 20 }).digest)
})

test('the notes run the original’s rule, which can then be stepped and edited', async ({ page }) => {
  await openPage(page, linkTo({}, { view: 'code' }))
  await page.getByRole('button', { name: 'The original' }).click()
  await page.getByRole('button', { name: 'Run the original’s rule' }).click()
  await expect(page.locator('.storm-chart')).toContainText('The article’s rule')
  await expect(page.locator('.control-bar select option:checked')).toHaveText(/^Edited: /)
  await expect(page.locator('.storm-chart .point-text').last()).toHaveText(/^\d,\d{3}$/, { timeout: 60_000 })
  await expect.poll(async () => (await call(page, 'state')).playing).toBe(false)
  await expect(page.locator('.notice')).toHaveCount(0)
  await call(page, 'step', -1)
  await page.getByRole('button', { name: 'Next step' }).click()
  await showView(page, 'code')
  await expect(page.locator('.code')).toHaveAttribute('data-step-nodes', /^\d \d$/)
  await page.getByRole('button', { name: 'Edit the code' }).click()
  await expect(page.getByRole('textbox', { name: 'Script editor' })).toBeFocused()
})

test('an experiment says that its messages multiply', async ({ page }) => {
  const plan = {
    scenario: { nodes: 5, code },
    measure: 'noticing',
    across: { name: 'nodes', values: [5] },
    trials: 2,
  }
  await page.goto(`/#plan=${Buffer.from(JSON.stringify(plan)).toString('base64url')}`)
  await expect(noticeOf(page)).toBeVisible()
})

test('an experiment asks before a script may fill the memory, and can continue', async ({ page }) => {
  // One run fits, but two at once may not.
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 }))
  const plan = {
    scenario: withReplies(150),
    measure: 'noticing',
    across: { name: 'seed', values: [1, 2] },
    trials: 1,
  }
  await page.goto(`/#plan=${Buffer.from(JSON.stringify(plan)).toString('base64url')}`)
  await expect(noticeOf(page)).toContainText('the tab may run out of memory', { timeout: 60_000 })
  await noticeOf(page).getByRole('button', { name: 'Continue anyway' }).click()
  await expect(page.getByText('2 runs, done.')).toBeVisible({ timeout: 60_000 })
})
