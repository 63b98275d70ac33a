import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { readCluster } from '../../../src/model/read.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { linesBelowCaption } from '../../../src/views/graph/picture-key.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const keyOf = (run) => linesBelowCaption(readCluster(run, en), 'links', en)[0]

async function afterKill(node: number, tick: number) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await run.act({ kind: 'kill', node, at: 40 })
  await drawAt(run, tick)
  return run
}

const KILL = { at: 80, kind: 'kill', node: 3 }

test.each([
  ['timestamps', 5, KILL, 'A member is presumed dead once its latest timestamp is 5\u00a0s old.'],
  ['swim', 12, KILL, en.sentences.rules.suspicion],
  ['swim', 32, KILL, en.sentences.rules.suspicion],
  ['timestamps', 12, { at: 80, kind: 'partition', members: '0-5' }, en.sentences.rules.partition],
])(
  'the rule of %s stands below the caption of %i nodes once something has failed',
  async (protocol, nodes, action, rule) => {
    const run = openLocalRun(scenarioOf({ protocol, nodes, actions: [action] }))
    await drawAt(run, 70)
    expect(keyOf(run)).not.toBe(rule)
    await drawAt(run, 100)
    expect(keyOf(run)).toBe(rule)
    run.viewState.set({ oneRow: true })
    expect(keyOf(run), 'a lesson may be asking for it').toBe('')
  },
)

test('a single step hides the round’s dotted arrows, and their key', async () => {
  const run = await afterKill(3, 260)
  expect(keyOf(run)).toBe(en.picture.seedRetries)
  await run.player.stepMessage(-1)
  run.player.draw(0, false)
  expect(readCluster(run, en).calls()).toContainEqual(expect.objectContaining({ isSeedRetry: true }))
  expect(keyOf(run)).toMatch(/^A member is presumed dead/)
})
