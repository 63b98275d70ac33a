import { defaultScenario } from '../../src/session/default-scenario.ts'
import { readFragment } from '../../src/session/share/link.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { digestOf, play } from '../support/play.ts'
import { share } from '../support/sample.ts'
import { expectOpening, showView } from './controls.ts'
import { call as callApi, expect, openPage, type Page, test } from './fixture.ts'
import { lostFocus, watchFocus } from './focus.ts'
import { createMonkey, returnToPlayground } from './monkey.ts'

/**
 * For a longer or different session: `MONKEY_EVENTS=20000 MONKEY_SEED=7 npm run test:one --
 * test/browser/monkey.test.ts`
 */
const EVENTS = Number(process.env.MONKEY_EVENTS ?? share(750, 250))
const SEED = Number(process.env.MONKEY_SEED ?? 1)
/** The number of events between comparisons of the run. */
const VISIT = 250
/**
 * The same events achieve less on a slow machine, or in a lesson, which pauses the run. If too little was
 * done or compared, the monkey continues up to this limit.
 */
const MAX_EVENTS = Math.max(2250, 3 * EVENTS)
/** The interval between progress checks. */
const GLANCE = 10
/** The most node-rounds that one single-thread comparison computes. */
const MAX_NODE_ROUNDS = 12_000
/**
 * Extra rounds run before a comparison, so that the last scheduled action takes effect. They are not counted.
 */
const MORE_ROUNDS = 10

test.describe.configure({ timeout: 120_000 + MAX_EVENTS * 350 })
// Report a missing control promptly, rather than when the whole test times out.
test.use({ hasTouch: true, actionTimeout: 60_000 })
test.use({ maxShards: null })

const REFUSAL = 'replaying a real cluster’s logs'

/** Calls the API, which refuses while a lesson replays logs. Loading a scenario closes the logs. */
const call = (async (page, name, ...args) => {
  try {
    return await callApi(page, name, ...args)
  } catch (error) {
    if (!String(error).includes(REFUSAL)) throw error
    await callApi(page, 'load', {})
    return callApi(page, name, ...args)
  }
}) as typeof callApi

/** Closes the lesson, if one is open. It would disable stepping until its question is answered. */
async function leaveLesson(page: Page): Promise<void> {
  if (!new URL(page.url()).searchParams.has('lesson')) return
  const close = page.locator('.lesson-head > button')
  await close.click()
  await expect(close).toBeHidden()
  // The monkey's own run returns, which may take a moment.
  await whereabouts(page)
}

/** Closes any dialog or menu, ends View as, whose row replaces the usual tools, and pauses the run. */
async function calm(page: Page): Promise<void> {
  for (let i = 0; i < 4; i++) await page.keyboard.press('Escape')
  await returnToPlayground(page)
  const stopViewing = page.locator('.view-as-buttons > .quiet')
  if (await stopViewing.isVisible()) await stopViewing.click()
  await call(page, 'pause')
}

/** The position and scenario of the page's run. */
interface Whereabouts {
  readonly tick: number
  readonly scenario: Scenario
}

async function whereabouts(page: Page): Promise<Whereabouts> {
  // The last command may still be queued. This zero-round step runs after it.
  await call(page, 'step', 0)
  // A large cluster has no digest to compare, so the monkey goes on with a small one.
  if ((await call(page, 'state')).nodes.length > WORKER_REGISTRY.maximumNodes) await call(page, 'load', {})
  const read = readFragment(new URL(await call(page, 'link')).hash, WORKER_REGISTRY)
  if (!read.ok) throw new Error(`the page gives a link that it would not open: ${JSON.stringify(read.error)}`)
  return { tick: (await call(page, 'state')).tick, scenario: read.value.scenario }
}

interface Done {
  readonly rounds: number
  readonly actions: number
}

function add(sum: { -readonly [key in keyof Done]: number }, { rounds, actions }: Done): void {
  sum.rounds += rounds
  sum.actions += actions
}

/**
 * Checks the page's digest against a single-thread run, as far as that is affordable. Returns how far it
 * compared.
 */
async function compare(page: Page): Promise<Done> {
  const { tick, scenario } = await whereabouts(page)
  const ticksPerRound = scenario.params.ticksPerRound
  const most = Math.ceil(MAX_NODE_ROUNDS / scenario.nodes)
  const reached = Math.min(Math.floor(tick / ticksPerRound), most)
  await call(page, 'seek', Math.min(reached + MORE_ROUNDS, most) * ticksPerRound)
  // A lesson blocks stepping past the moment that it asks about.
  const rounds = Math.floor((await call(page, 'state')).tick / ticksPerRound)
  await call(page, 'seek', rounds * ticksPerRound)
  const expected = digestOf(play(scenario, rounds))
  expect(await call(page, 'digest'), JSON.stringify({ rounds, scenario })).toBe(expected)
  const done = scenario.actions.filter(({ at }) => at < reached * ticksPerRound)
  return { rounds: reached, actions: done.length }
}

/** Counts the actions that the monkey has scheduled since the last check. */
function planned(before: Scenario, after: Scenario): number {
  const known = new Set(before.actions.map((action) => JSON.stringify(action)))
  return after.actions.filter((action) => !known.has(JSON.stringify(action))).length
}

/** Whether the monkey did more than an idle one would. */
function isBusy({ rounds, actions }: Done): boolean {
  return rounds > EVENTS / 50 && actions > EVENTS / 500
}

/** Whether enough was compared with the single-thread run for a match to be meaningful. */
function isTelling({ rounds, actions }: Done): boolean {
  return rounds > EVENTS / 50 && actions > EVENTS / 200
}

test(`${EVENTS} random events cause no error, dead control, lost focus or divergence from one thread`, async ({
  page,
  context,
}) => {
  // Discard downloads and popups.
  page.on('filechooser', () => undefined)
  page.on('download', (download) => void download.cancel())
  await watchFocus(page)
  await openPage(page)
  const monkey = createMonkey(page, await context.newCDPSession(page), SEED)
  const own = { rounds: 0, actions: 0 }
  const compared = { rounds: 0, actions: 0 }
  let { scenario } = await whereabouts(page)
  let { round } = await call(page, 'state')
  const isEnough = (): boolean => isBusy(own) && isTelling(compared)
  for (let number = 0; number < EVENTS || (number < MAX_EVENTS && !isEnough()); number++) {
    await monkey.act(number)
    expect(await lostFocus(page), `event ${number} left the focus on <body>`).toBeNull()
    if (number % GLANCE === GLANCE - 1) {
      const now = (await call(page, 'state')).round
      own.rounds += Math.max(0, now - round)
      round = now
    }
    if (number % VISIT !== VISIT - 1) continue
    await calm(page)
    own.actions += planned(scenario, (await whereabouts(page)).scenario)
    await monkey.stroll(number)
    add(compared, await compare(page))
    scenario = (await whereabouts(page)).scenario
    round = (await call(page, 'state')).round
  }
  test.info().annotations.push({ type: 'done', description: JSON.stringify({ own, compared }) })
  // An idle monkey would prove nothing. The effects of its scripted steps do not count.
  expect(isBusy(own), JSON.stringify(own)).toBe(true)
  expect(isTelling(compared), JSON.stringify(compared)).toBe(true)
  await calm(page)
  await expectWorkingControls(page)
  await page.locator('.page-menu-button').click()
  await page.locator('.page-menu .start-over').click()
  await expectOpening(page)
  expect(await whereabouts(page)).toEqual({ tick: 40, scenario: defaultScenario(WORKER_REGISTRY, 5) })
})

// Where the monkey ends depends on timing, so the hardest places are also visited on purpose.
for (const lesson of ['rumour', 'incident'])
  test(`the controls work again after leaving the lesson "${lesson}" at its question`, async ({ page }) => {
    await page.goto(`/?lesson=${lesson}`)
    await expect(page.locator('.lesson .prime')).toBeVisible()
    if (lesson === 'rumour') await expect(page.locator('.next-round')).toBeDisabled()
    else await expect.poll(() => callApi(page, 'state').catch(String)).toContain(REFUSAL)
    await calm(page)
    await expectWorkingControls(page)
  })

test('the controls work again after viewing the run as one node', async ({ page }) => {
  await openPage(page, `/#run=${btoa('{"scenario":{},"observer":0,"hideTruth":true}')}`)
  await expect(page.locator('.view-as-bar')).toBeVisible()
  await calm(page)
  await expectWorkingControls(page)
})

/** Steps, plays, pauses and resets the user's own run, and opens the fault dialog and a view. */
async function expectWorkingControls(page: Page): Promise<void> {
  await leaveLesson(page)
  await call(page, 'seek', 0)
  const button = (name: string) => page.locator('.transport').locator(`button.${name}`)
  await button('next-round').click()
  await expect.poll(async () => (await call(page, 'state')).round, 'a step is one round').toBe(1)
  await page.locator('.buttons .big').click()
  await expect.poll(async () => (await call(page, 'state')).playing, 'it plays').toBe(true)
  await expect.poll(async () => (await call(page, 'state')).round).toBeGreaterThan(1)
  await page.locator('.buttons .big').click()
  await expect.poll(async () => (await call(page, 'state')).playing, 'it pauses').toBe(false)
  await page.locator('.buttons button').first().click()
  await expect.poll(async () => (await call(page, 'state')).tick, 'it is reset').toBe(0)
  await page.locator('.break-button').click()
  await expect(page.locator('dialog.break[open] .fault').first(), 'a fault can be injected').toBeVisible()
  await page.keyboard.press('Escape')
  await showView(page, 'table')
  await expect(page.locator('.data-table tbody tr').first(), 'the run can be inspected').toBeVisible()
}
