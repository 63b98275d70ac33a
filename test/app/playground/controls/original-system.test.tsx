/** The original system's entry in the protocol menu. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { withSetting } from '../../../../src/app/playground/controls/changes.ts'
import { OriginalPanel } from '../../../../src/app/playground/original-panel.tsx'
import {
  clusterTimeoutPlan,
  tryFragment,
} from '../../../../src/features/experiments/page/timeout/cluster-timeout.ts'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { describePairing } from '../../../../src/model/race/pairing.ts'
import { suggestionsFor } from '../../../../src/model/race/suggestions.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { isOriginalSystem, menuEntryOf, ORIGINAL_ENTRY } from '../../../../src/session/original-system.ts'
import { readFragment } from '../../../../src/session/share/link.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { textsOf } from '../../../support/page-text/render.tsx'
import { pickProtocol } from '../../../support/pick-protocol.ts'
import { digestOf, play, scenarioOf } from '../../../support/play.ts'
import { planOf } from '../../../support/sweep.ts'

const ORDINARY = defaultScenario(WORKER_REGISTRY, 5)
const MANUAL = JSON.parse(
  /### The original system.*?```json(.*?)```/s.exec(readFileSync('docs/protocols.md', 'utf8'))[1],
)

const shown = (run) => run.store.get().scenario

async function openOriginal(from = ORDINARY) {
  const run = openLocalRun(from)
  await drawAt(run, 20)
  await pickProtocol(run, ORIGINAL_ENTRY)
  return run
}

test.each(['timestamps', 'swim'])(
  'from %s, it opens the manual’s settings as one undo step',
  async (protocol) => {
    const before = scenarioOf({ protocol, nodes: 5, seed: 9, actions: [{ at: 10, kind: 'kill', node: 1 }] })
    const run = await openOriginal(before)
    expect(shown(run)).toEqual(scenarioOf({ ...MANUAL, nodes: 5, seed: 9 }))
    await pickProtocol(run, ORIGINAL_ENTRY)
    await run.undo()
    expect(shown(run)).toEqual(before)
  },
)

test('only those settings are the original', () => {
  expect(isOriginalSystem(scenarioOf(MANUAL))).toBe(true)
  const changes = {
    spread: 'gossip',
    exchange: 'pull',
    fanout: 2,
    tFailMs: 4000,
    tCleanupMs: 6000,
    topology: 'ring',
  }
  for (const [name, value] of Object.entries(changes))
    expect(isOriginalSystem(scenarioOf({ params: { ...MANUAL.params, [name]: value } })), name).toBe(false)
})

test.each([
  ['at once', async () => undefined],
  ['by way of SWIM', (run) => pickProtocol(run, 'swim')],
  ['after other sizes', (run) => run.resize(8).then(() => run.resize(5))],
  [
    'after the slider was moved',
    async (run) => {
      await run.rerun((base) => withSetting(base, 'tFailMs', 3000, run.registry))
      await pickProtocol(run, ORIGINAL_ENTRY)
    },
  ],
])('timestamps are ordinary again, %s', async (_, detour) => {
  const run = await openOriginal()
  await detour(run)
  await pickProtocol(run, 'timestamps')
  expect(shown(run)).toEqual(ORDINARY)
})

test.each([250, 3000, 7500])('it stays the original system with a timeout of %i ms', async (timeoutMs) => {
  const run = await openOriginal()
  const { params, nodes } = shown(run)
  expect(run.protocol.mainParameter(params, nodes).maximum).toBe(10_000)
  await run.rerun((base) => withSetting(base, 'tFailMs', timeoutMs, run.registry))
  await run.resize(8)
  expect(shown(run).params).toMatchObject({ ...MANUAL.params, tFailMs: timeoutMs, tCleanupMs: timeoutMs })
  expect(menuEntryOf(shown(run))).toBe(ORIGINAL_ENTRY)
  const [rule] = textsOf(<OriginalPanel run={run} />, en, /<li>(<code[^>]*>selectRandomNode.*?)<\/li>/g)
  expect(rule).toMatch(new RegExp(`over 5 s old.*after ${timeoutMs / 1000}\\ss`))
  await pickProtocol(run, 'timestamps')
  expect(shown(run).params).toEqual(ORDINARY.params)
})

test('settings that an earlier release remembered do not lead back to it', async () => {
  const run = await openOriginal()
  const { params } = scenarioOf({ params: { ...MANUAL.params, tFailMs: 6000, tCleanupMs: 6000 } })
  run.setProtocolSettings({ timestamps: { nodes: 5, params } })
  await pickProtocol(run, 'timestamps')
  expect(shown(run)).toEqual(ORDINARY)
})

test('Compare changes both of its timeouts, as one change', async () => {
  const run = await openOriginal()
  const { difference } = suggestionsFor(shown(run), run.registry).find(({ kind }) => kind === 'timeout')
  const { scenarios, names, question, fullNames } = describePairing(run, difference, en)
  expect(scenarios[1].params).toMatchObject({ tFailMs: 2500, tCleanupMs: 2500 })
  expect(question.change).toEqual({ name: 'tFailMs', value: 2500 })
  expect(names.join()).toMatch(/^Timeout 5\ss,Timeout 2.5\ss$/)
  expect(fullNames.there).not.toMatch(/cleanup/i)
  // A link of an earlier release names only the first.
  const stored = describePairing(run, { ...difference, changes: [question.change] }, en)
  expect(stored.scenarios[1].params).toMatchObject({ tFailMs: 2500, tCleanupMs: 5000 })
})

test.each([
  [5000, 5000, '0de40ef2148447ad'],
  [3000, 5000, 'eaa854dd621655a1'],
  [3000, 3000, 'f28c559f4c51696f'],
  [2000, 4000, 'e608d1f9dd8d2528'],
])('relay with timeouts of %i and %i ms has the digest of 1.11.0', (tFailMs, tCleanupMs, digest) => {
  const params = { spread: 'relay', tFailMs, tCleanupMs }
  const scenario = scenarioOf({ nodes: 5, seed: 7, params, actions: [{ at: 30, kind: 'kill', node: 4 }] })
  expect(digestOf(play(scenario, 30))).toBe(digest)
})

test('the timeout finder’s link stays in it', async () => {
  const run = await openOriginal()
  const plan = planOf(clusterTimeoutPlan({ scenario: shown(run), registry: run.registry }))
  const fragment = tryFragment(plan, { cell: 1, detection: { p95: 1000 } }, run.registry)
  const { scenario } = readFragment(fragment, run.registry).value
  expect([isOriginalSystem(scenario), scenario.params.tFailMs]).toEqual([true, plan.across.values[1]])
})

test('it opens before any message is in flight', async () => {
  expect((await openOriginal()).player.store.get().cursorTick).toBe(0)
})

test('it keeps its settings at a size that relay allows, and says so when a size does not', async () => {
  const run = await openOriginal()
  await run.resize(8)
  expect(shown(run).params).toMatchObject(MANUAL.params)
  await run.resize(25)
  expect(shown(run).params).toEqual({ ...ORDINARY.params, tFailMs: 2500, tCleanupMs: 5000 })
  expect(run.store.get().error.code).toBe('relay-replaced')
  await pickProtocol(run, ORIGINAL_ENTRY)
  expect(shown(run)).toMatchObject({ ...MANUAL, nodes: 12 })
})

test.each([
  ['a link to it', () => openLocalRun(scenarioOf({ ...MANUAL, nodes: 5 }))],
  ['SWIM', () => openOriginal(scenarioOf({ protocol: 'swim', nodes: 5 }))],
  ['broadcast', () => openOriginal(scenarioOf({ nodes: 5, params: { spread: 'broadcast' } }))],
])('after %s, a size that is too large for relay opens with gossip', async (_, open) => {
  const run = await open()
  await run.resize(25)
  expect(shown(run)).toMatchObject({ nodes: 25, params: { spread: 'gossip' } })
  expect(run.store.get().error.code).toBe('relay-replaced')
})

test('the user’s own settings with relay come back after it', async () => {
  const own = scenarioOf({ nodes: 5, params: { spread: 'relay', fanout: 3, tFailMs: 1500 } })
  const run = await openOriginal(own)
  await pickProtocol(run, 'timestamps')
  expect(shown(run)).toEqual(own)
})

test('it opens no cluster whose relaying would slow the page', async () => {
  expect(shown(await openOriginal(defaultScenario(WORKER_REGISTRY, 24))).nodes).toBe(12)
})

test.each([en, zh])('the panel names the article’s functions in $language', async (t) => {
  const run = await openOriginal()
  for (const present of [false, true]) {
    run.viewState.set({ present })
    const names = textsOf(<OriginalPanel run={run} />, t, /<code[^>]*>(.*?)<\/code>/g)
    expect(names).toEqual(['Gossip', 'Receive', 'UpdateMemberList', 'selectRandomNode'])
  }
})
