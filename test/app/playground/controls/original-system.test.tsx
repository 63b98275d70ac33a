/** The original system's entry in the protocol menu. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { withSetting } from '../../../../src/app/playground/controls/changes.ts'
import { OriginalPanel } from '../../../../src/app/playground/original-panel.tsx'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { isOriginalSystem, ORIGINAL_ENTRY } from '../../../../src/session/original-system.ts'
import { defaultScenario } from '../../../../src/session/session.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../../support/open-run.ts'
import { textsOf } from '../../../support/page-text/render.tsx'
import { pickProtocol } from '../../../support/pick-protocol.ts'
import { scenarioOf } from '../../../support/play.ts'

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

test('it keeps its settings at a size that relay allows, and says so when a size does not', async () => {
  const run = await openOriginal()
  await run.resize(8)
  expect(shown(run).params).toMatchObject(MANUAL.params)
  await run.resize(25)
  expect(shown(run).params).toEqual(ORDINARY.params)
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
  const names = textsOf(<OriginalPanel run={await openOriginal()} />, t, /<code[^>]*>(.*?)<\/code>/g)
  expect(names).toEqual(['Gossip', 'Receive', 'UpdateMemberList', 'selectRandomNode'])
})
