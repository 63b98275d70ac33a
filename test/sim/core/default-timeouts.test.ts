/** The timeout that a scenario gets if it sets none. */

import { describe, expect, test } from 'vitest'
import { watchCluster } from '../../../src/analysis/watched-cluster.ts'
import { createSimulation, simulate } from '../../../src/index.ts'
import {
  comparisonScenario,
  differenceOf,
  NO_DIFFERENCE,
} from '../../../src/session/comparison/comparison.ts'
import { readScenario, withAction, withoutDefaults } from '../../../src/sim/core/scenario.ts'
import { presetsOf } from '../../../src/sim/core/scenario-variation.ts'
import { LARGE_CLUSTER_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { slowTest } from '../../support/cases.ts'
import { share } from '../../support/sample.ts'

const read = (raw) => readScenario(raw, LARGE_CLUSTER_REGISTRY).value
const paramsOf = (protocol, nodes, params = {}) => read({ protocol, nodes, params }).params

test.each([
  ['timestamps', 32, {}, { tFailMs: 5000, tCleanupMs: 10_000 }],
  ['timestamps', 32, { roundMs: 10 }, { tFailMs: 5000 }],
  ['timestamps', 33, {}, { tFailMs: 6000, tCleanupMs: 12_000 }],
  ['timestamps', 1024, {}, { tFailMs: 8000 }],
  ['timestamps', 1024, { exchange: 'push-pull' }, { tFailMs: 5000 }],
  ['timestamps', 1024, { roundMs: 100 }, { tFailMs: 5000 }],
  ['timestamps', 5, { roundMs: 1000, exchange: 'push-pull' }, { tFailMs: 20_000 }],
  ['timestamps', 24, { topology: 'ring' }, { tFailMs: 14_500 }],
  ['timestamps', 10_000, { topology: 'line', roundMs: 60_000 }, { tFailMs: 1_000_000_000 }],
  ['heartbeats', 32, {}, { tFailMs: 5000 }],
  ['heartbeats', 128, { roundMs: 1000 }, { tFailMs: 26_000 }],
  ['all-to-all', 256, {}, { tFailMs: 1000 }],
  ['ring', 24, { roundMs: 1000 }, { tFailMs: 4000 }],
  ['central', 24, { roundMs: 1000 }, { tFailMs: 4000 }],
  ['phi', 32, { exchange: 'push' }, { pauseMs: 3000 }],
  ['phi', 24, { roundMs: 5000 }, { pauseMs: 60_000 }],
  ['phi', 64, { exchange: 'push' }, { pauseMs: 6000 }],
  ['anti-entropy', 32, {}, { tombstoneMs: 10_000 }],
  ['anti-entropy', 24, { topology: 'line' }, { tombstoneMs: 23_500 }],
  ['timestamps', 1024, { tFailMs: 500 }, { tFailMs: 500, tCleanupMs: 1000 }],
  ['timestamps', 1024, { tCleanupMs: 6000 }, { tFailMs: 6000, tCleanupMs: 6000 }],
])('%s with %i nodes and %j has %j', (protocol, nodes, params, expected) => {
  expect(paramsOf(protocol, nodes, params)).toMatchObject(expected)
})

test('real systems keep their own timeouts at any size and round', () => {
  const real = presetsOf(DECLARATIONS).filter(({ protocol }) => protocol.name !== 'heartbeats')
  const timeoutsOf = ({ pauseMs, nodeTimeoutMs, suspicionMult }) => ({
    pauseMs,
    nodeTimeoutMs,
    suspicionMult,
  })
  for (const { protocol, params } of real)
    expect(timeoutsOf(paramsOf(protocol.name, 200, { ...params, roundMs: 10_000 }))).toEqual(
      timeoutsOf(paramsOf(protocol.name, 3, params)),
    )
  expect(paramsOf('phi', 200, { carrier: 'direct', roundMs: 1000 }).pauseMs).toBe(3000)
})

test('an invalid setting is blamed, and not the timeout that would follow from it', () => {
  for (const roundMs of [1000.5, 1e12, 'long', { toString: 1, valueOf: 1 }])
    expect(readScenario({ nodes: 64, params: { roundMs } }, LARGE_CLUSTER_REGISTRY).error.values.name).toBe(
      'roundMs',
    )
})

test('adding a node keeps the timeout, also in the compact form that links hold', () => {
  const simulation = createSimulation({ nodes: 32 })
  simulation.act({ kind: 'join', node: 32, through: 0 })
  const { scenario } = simulation
  expect([scenario.nodes, scenario.params.tFailMs]).toEqual([33, 5000])
  expect(read(withoutDefaults(scenario, LARGE_CLUSTER_REGISTRY))).toEqual(scenario)
})

test.each([
  { name: 'preset', value: 'zombies' },
  { name: 'protocol', value: 'timestamps' },
])('adding a node keeps the timeout of a comparison with %j', (change) => {
  const main = withAction(read({ protocol: 'heartbeats', nodes: 32 }), {
    at: 5,
    kind: 'join',
    node: 32,
    through: 0,
  })
  const second = comparisonScenario(
    main,
    { ...NO_DIFFERENCE, changes: [change] },
    LARGE_CLUSTER_REGISTRY,
  ).value
  expect([second.nodes, second.params.tFailMs]).toEqual([33, 5000])
})

test('a comparison lists a timeout that another of its changes would lengthen', () => {
  const actions = [{ at: 5, kind: 'kill', node: 1 }]
  const second = read({ protocol: 'heartbeats', params: { tFailMs: 5000, topology: 'ring' }, actions })
  const { changes, also } = differenceOf(read({ actions }), second, LARGE_CLUSTER_REGISTRY)
  expect([changes.map(({ name }) => name), also]).toEqual([['protocol', 'topology', 'tFailMs'], []])
})

test('a report shows the timeout', () => {
  expect(simulate({ nodes: 40 }, { rounds: 1 }).params.tFailMs).toBe(6000)
})

slowTest('a deleted key stays deleted along a line of replicas', () => {
  const valuesAfterDelete = (params) => {
    const simulation = createSimulation({
      protocol: 'anti-entropy',
      nodes: 40,
      params: { topology: 'line', ...params },
      actions: [{ at: 1500, kind: 'delete', node: 0, key: 'a' }],
    })
    simulation.step(500)
    return simulation.frame().tables.map(({ values }) => values[0])
  }
  expect(valuesAfterDelete({ tombstoneMs: 10_000 })).toContain(1)
  expect(valuesAfterDelete({})).not.toContain(1)
})

describe('a healthy cluster rarely has a false positive in 240 rounds', () => {
  const hasFalsePositive = (raw) => {
    const scenario = read(raw)
    const cluster = watchCluster(scenario)
    cluster.run(240 * scenario.params.ticksPerRound)
    return cluster.falsePositives() > 0
  }
  const GOSSIP = [
    { protocol: 'heartbeats' },
    ...['push', 'pull', 'push-pull'].map((exchange) => ({ exchange })),
  ]
  const cluster = (nodes, { protocol, ...params }) => ({ protocol: protocol ?? 'timestamps', nodes, params })
  const KINDS = {
    sizes: GOSSIP.flatMap((one) => [5, 32, 64, 128].map((nodes) => cluster(nodes, one))),
    rounds: [
      ...GOSSIP.map((one) => cluster(24, { ...one, roundMs: 1000 })),
      ...['swim', 'phi', 'redis', 'all-to-all', 'ring', 'central'].flatMap((protocol) =>
        [1000, 5000].map((roundMs) => cluster(12, { protocol, roundMs })),
      ),
    ],
    topologies: GOSSIP.flatMap((one) =>
      ['ring', 'line', 'grid', 'grid-random', 'subnets'].map((topology) => cluster(24, { ...one, topology })),
    ),
  }
  for (const [kind, clusters] of Object.entries(KINDS))
    slowTest(`over ${kind}`, () => {
      const seeds = Array.from({ length: share(30) }, (_, seed) => seed)
      const runs = clusters.flatMap((one) => seeds.map((seed) => ({ ...one, seed })))
      expect(runs.filter(hasFalsePositive).length).toBeLessThan(runs.length / 20)
    })
})
