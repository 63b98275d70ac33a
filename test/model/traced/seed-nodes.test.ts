import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { isSeedNode } from '../../../src/model/traced/seed-retries.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const NODES = [0, 1, 2, 3, 4]
const kills = (...nodes) => nodes.map((node) => ({ at: 100, kind: 'kill', node }))

test.each([
  ['timestamps', {}, [0, 1, 2]],
  ['swim', { seeds: 1 }, [0]],
  ['ring', {}, []],
])('the seed nodes of %s with %o are %o', async (protocol, params, seeds) => {
  const run = openLocalRun(scenarioOf({ nodes: 5, protocol, params }))
  await drawAt(run, 50)
  expect(NODES.filter((node) => isSeedNode(run, node, en))).toEqual(seeds)
})

test.each([
  ['the start', [], 1, []],
  ['a healthy cluster', [], 100, []],
  ['one crash', kills(0), 300, []],
  ['a restart', [{ at: 100, kind: 'restart', node: 4 }], 101, [0, 1, 2]],
  ['a restart that has rejoined', [{ at: 100, kind: 'restart', node: 4 }], 130, []],
  ['a join', [{ at: 100, kind: 'join', node: 4, through: 0 }], 101, [0]],
  ['a join through another member', [{ at: 100, kind: 'join', node: 4, through: 3 }], 101, []],
  ['a seed node that has nobody left', kills(0, 1, 3, 4), 300, [0, 1]],
  ['the loss of all messages', [{ at: 100, kind: 'loss', percent: 100 }], 200, []],
  ['a last node that still lists the others', kills(0, 1, 2, 3), 120, []],
  ['a node that has nobody left', kills(0, 1, 2, 3), 300, [0, 1, 2]],
])('the graph marks the right seed nodes after %s', async (_, actions, tick, marked) => {
  const run = openLocalRun(scenarioOf({ ...defaultScenario(WORKER_REGISTRY, 5), actions }))
  await drawAt(run, tick)
  const { badges } = readTracedCluster(run, en)
  expect(NODES.filter((node) => badges(node).some(({ icon }) => icon === 'seed'))).toEqual(marked)
})
