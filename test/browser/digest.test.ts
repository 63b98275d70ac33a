import { generateFuzzCase, withRandomCalls } from '../../src/analysis/fuzz/fuzz-case.ts'
import { withEdits } from '../../src/session/commands/edit-actions.ts'
import { randomFaults } from '../../src/sim/core/actions/random-faults.ts'
import { createRng } from '../../src/sim/core/math/rng.ts'
import type { Action, Scenario } from '../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../src/sim/engine/browser-registry.ts'
import { TIMESTAMPS } from '../../src/sim/script/listings/timestamps.ts'
import { ONE_OF_EACH_KIND } from '../support/every-protocol.ts'
import { drawListingCase, PROTOCOL_LISTINGS } from '../support/listings.ts'
import { drawScenario } from '../support/numbered-scenarios.ts'
import { digestOf, endTick, play, scenarioOf } from '../support/play.ts'
import { IS_NIGHTLY, share } from '../support/sample.ts'
import { call, expect, openPage, type Page, test } from './fixture.ts'

test.use({ maxShards: null })

// Node runs hundreds of such scenarios through the same worker code (test/invariants). These check real workers.
const SCENARIOS = share(20, 4)
const ACTED = share(8, 3)
/** Enough fuzzed scenarios to include every protocol. By day only the first of each protocol runs. */
const SCHEDULES = 36
/** Scenarios per protocol that has a script. */
const SCRIPTED = share(2)
/** test/invariants/listings.test.ts runs them all. */
const LISTINGS = PROTOCOL_LISTINGS.filter(({ protocol }) => IS_NIGHTLY || ONE_OF_EACH_KIND.includes(protocol))

test.describe.configure({ timeout: 600_000 })

async function expectSameDigest(page: Page, number: number): Promise<void> {
  const { scenario, rounds } = drawScenario(number)
  await call(page, 'load', scenario)
  await call(page, 'step', rounds)
  const expected = digestOf(play(scenario, rounds))
  expect(await call(page, 'digest'), JSON.stringify({ number, rounds, scenario })).toBe(expected)
}

test('a random scenario gives the same digest in workers and on one thread @smoke', async ({ page }) => {
  await openPage(page)
  await expectSameDigest(page, 0)
})

test(`${SCENARIOS} more random scenarios give the same digest`, async ({ page }) => {
  await openPage(page)
  for (let number = 1; number <= SCENARIOS; number++) await expectSameDigest(page, number)
})

test('fuzzed scenarios of every protocol give the same digest', async ({ page }) => {
  await openPage(page)
  const seen = new Set<string>()
  for (let number = 0; number < SCHEDULES; number++) {
    const { scenario, rounds } = generateFuzzCase(7, number, WORKER_REGISTRY)
    if (seen.has(scenario.protocol) && !IS_NIGHTLY) continue
    seen.add(scenario.protocol)
    await call(page, 'load', scenario)
    await call(page, 'step', rounds)
    const expected = digestOf(play(scenario, rounds))
    expect(await call(page, 'digest'), JSON.stringify({ number, rounds, scenario })).toBe(expected)
  }
  expect([...seen].sort()).toEqual(WORKER_REGISTRY.protocols.map(({ name }) => name).sort())
})

test('relay gives the same digest in workers, built in and as its listing', async ({ page }) => {
  await openPage(page)
  const actions = [{ at: 25, kind: 'kill', node: 3 }]
  const scenario = scenarioOf({ nodes: 8, params: { spread: 'relay', tFailMs: 750 }, actions })
  for (const script of [{}, { code: { text: TIMESTAMPS, members: '' } }]) {
    await call(page, 'load', { ...scenario, ...script })
    await call(page, 'step', 10)
    expect(await call(page, 'digest')).toBe(digestOf(play(scenario, 10)))
  }
})

test('fuzzed calls give the same digest', async ({ page }) => {
  await openPage(page)
  const seen = new Set<string>()
  for (let number = 0; number < 3 * SCHEDULES; number++) {
    const called = withRandomCalls(generateFuzzCase(7, number, WORKER_REGISTRY), WORKER_REGISTRY)
    if (called === null || seen.has(called.scenario.protocol)) continue
    const { scenario, rounds } = called
    seen.add(scenario.protocol)
    await call(page, 'load', scenario)
    await call(page, 'step', rounds)
    expect(await call(page, 'digest'), JSON.stringify(called)).toBe(digestOf(play(scenario, rounds)))
  }
  expect(seen.size).toBe(6)
})

test('scripted nodes, in full or mixed clusters, give the same digest without browser errors', async ({
  page,
}) => {
  await openPage(page)
  for (const [index, listing] of LISTINGS.entries())
    for (let number = 0; number < SCRIPTED; number++) {
      const { scenario, rounds } = drawListingCase(listing, 18, number)
      const code = { text: listing.text, members: (index + number) % 2 === 0 ? '' : '1-3' }
      await call(page, 'load', { ...scenario, code })
      await call(page, 'step', rounds)
      const expected = digestOf(play(scenario, rounds))
      expect(await call(page, 'digest'), JSON.stringify({ number, rounds, scenario })).toBe(expected)
    }
})

test('acting in the present and the past gives the same digest as scheduling the actions up front', async ({
  page,
}) => {
  await openPage(page)
  let acts = 0
  for (let number = 1000; number < 1000 + ACTED; number++) {
    const { scenario, rounds } = drawScenario(number)
    const rng = createRng(number, 0, 0, 'acts')
    const end = endTick(scenario, rounds)
    await call(page, 'load', scenario)
    let acted = scenario
    for (let i = 0; i < 4; i++) {
      await call(page, 'seek', rng.below(end))
      const { tick } = await call(page, 'state')
      const next = drawAct(acted, tick, rng.next())
      if (next === null) continue
      await call(page, 'act', next.action)
      acted = next.scenario
      acts++
    }
    await call(page, 'seek', end)
    const expected = digestOf(play(acted, rounds))
    expect(await call(page, 'digest'), JSON.stringify({ number, rounds, acted })).toBe(expected)
  }
  expect(acts).toBeGreaterThan(ACTED)
})

/** Returns a random fault at a tick and the scenario with it, or null if the fault is invalid. */
function drawAct(
  scenario: Scenario,
  tick: number,
  seed: number,
): { action: Action; scenario: Scenario } | null {
  const { faults } = WORKER_REGISTRY
  const [action] = randomFaults({
    faults,
    nodes: scenario.nodes,
    seed,
    from: tick,
    until: tick + 1,
    count: 1,
  })
  const acted = action ? withEdits(scenario, [{ old: null, next: action }], tick, WORKER_REGISTRY) : null
  return action && acted?.ok ? { action, scenario: acted.value.scenario } : null
}
