/** While a run is still being computed, and at its start, no node is shown as failed. */
import { expect, onTestFinished, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { readCluster } from '../../src/model/read.ts'
import { OBSERVER_DOWN } from '../../src/sim/core/records/round-sample.ts'
import { someOf } from '../support/cases.ts'
import { columnFrom, openLocalCluster } from '../support/local-cluster.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

function startWorkers(shards: number) {
  const cluster = openLocalCluster(shards)
  onTestFinished(cluster.dispose)
  return cluster
}

/** The fast engine leaves a join or a leave to the traced one. */
const FAULTS = {
  'no fault': [],
  'a later kill': [{ at: 25, kind: 'kill', node: 5 }],
  'a later join': [{ at: 25, kind: 'join', node: 5, through: 0 }],
  'a later leave': [{ at: 25, kind: 'leave', node: 5 }],
}
const CASES = ['timestamps', 'swim'].flatMap((protocol) =>
  [12, 300].flatMap((nodes) => Object.keys(FAULTS).map((fault) => ({ protocol, nodes, fault }))),
)

test.each(someOf(CASES, 2))('$nodes nodes of $protocol with $fault', async ({ protocol, nodes, fault }) => {
  const run = openLocalRun(scenarioOf({ nodes: 5 }), { startWorkers })
  const states = new Set<string>()
  const captions = new Set<string>()
  const look = (): void => {
    const cluster = readCluster(run, en)
    if (cluster?.size !== nodes) return
    for (const node of cluster.order)
      if (cluster.state(node) !== 'running') states.add(`n${node} ${cluster.state(node)}`)
    captions.add(cluster.caption().text)
  }
  run.changes.watch(look)
  const scenario = { protocol, nodes, actions: FAULTS[fault] }
  await Promise.all([run.load(scenario), drawAt(run, 20)])
  await drawAt(run, 0)
  expect([...states]).toEqual(fault === 'a later join' ? ['n5 absent'] : [])
  expect(captions.size).toBeGreaterThan(0)
  expect([...captions].join(' ')).not.toMatch(/down|killed|false positive/)
})

test('the matrix of a large cluster starts with only the late joiner’s row missing', async () => {
  const scenario = {
    ...scenarioOf({ nodes: 12, actions: [{ at: 25, kind: 'join', node: 1, through: 0 }] }),
    nodes: 300,
  }
  const { blocks } = await columnFrom(startWorkers(1), { scenario, rounds: 0, block: { row: 0, column: 0 } })
  const { pairs, side } = blocks
  const downRows = new Set(
    [...pairs.keys()].filter((pair) => pairs[pair] === OBSERVER_DOWN).map((pair) => Math.floor(pair / side)),
  )
  expect([...downRows]).toEqual([1])
})
