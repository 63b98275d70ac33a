import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { readCluster } from '../../../src/model/read.ts'
import { defaultScenario } from '../../../src/session/session.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { pictureKey } from '../../../src/views/graph/picture-key.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const keyOf = (run) => pictureKey(readCluster(run, en), 'links', en)[0]

async function afterKill(node: number, tick: number) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, 5))
  await run.act({ kind: 'kill', node, at: 40 })
  await drawAt(run, tick)
  return run
}

test('the key speaks of snapping links only while one is about to snap', async () => {
  const run = openLocalRun(
    scenarioOf({ protocol: 'swim', nodes: 5, actions: [{ at: 80, kind: 'kill', node: 3 }] }),
  )
  await drawAt(run, 130)
  expect(keyOf(run)).toBe(en.picture.links.suspect)
  await drawAt(run, 260)
  expect(keyOf(run)).toBe('')
})

test('a single step hides the round’s dotted arrows, and their key', async () => {
  const run = await afterKill(3, 260)
  expect(keyOf(run)).toBe(en.picture.seedRetries)
  await run.player.stepMessage(-1)
  run.player.draw(0, false)
  expect(readCluster(run, en).calls()).toContainEqual(expect.objectContaining({ isSeedRetry: true }))
  expect(keyOf(run)).toBe('')
})
