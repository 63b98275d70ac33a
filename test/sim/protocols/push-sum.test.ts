import { describe, expect, test } from 'vitest'
import { countNonLivePairs, createUntracedEngine } from '../../../src/analysis/cluster.ts'
import { lesson } from '../../../src/features/course/lessons/push-sum/lesson.ts'
import { readPlan } from '../../../src/features/experiments/sweep/plan.ts'
import { createSimulation } from '../../../src/library/simulation.ts'
import { startingValue } from '../../../src/sim/core/members/node-table.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { pushSum as protocol } from '../../../src/sim/protocols/push-sum.ts'
import { slowTest } from '../../support/cases.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { scenarioOf } from '../../support/play.ts'
import { playTables } from '../../support/tables.ts'

const pushSum = (raw: object, rounds: number) => playTables({ protocol: 'push-sum', ...raw }, rounds)
const estimates = (cells: number[][]): number[] => cells.map(([sum = 0, weight = 0]) => sum / weight)

test('A with (10, 1) sends half to B with (2, 1): their estimates are 10 and 4.67, and both tend to 6', () => {
  const [a, b] = [0, 1].map((self) => isolatedNode(protocol, { nodes: 2, self }))
  expect([a.state, b.state]).toMatchObject([
    { sum: 10, weight: 1 },
    { sum: 2, weight: 1 },
  ])
  const [half] = protocol.onTick(a.state, a.env)
  protocol.onMessage(b.state, { ...half, from: 0 }, b.env)
  expect([a.state, b.state]).toMatchObject([
    { sum: 5, weight: 0.5 },
    { sum: 7, weight: 1.5 },
  ])
  expect([a, b].map(({ state }) => (state.sum / state.weight).toFixed(2))).toEqual(['10.00', '4.67'])
  for (const estimate of estimates(pushSum({ nodes: 2 }, 20).cellsAt(200))) expect(estimate).toBeCloseTo(6, 6)
})

test('the library reads the nodes’ tables', () => {
  const simulation = createSimulation({ protocol: 'push-sum', nodes: 2 })
  simulation.step()
  simulation.act({ kind: 'kill', node: 1 })
  simulation.step()
  expect(simulation.frame().tables).toEqual([
    { sum: [3], weight: [0.5] },
    { sum: [null], weight: [null] },
  ])
})

test('an experiment can measure its cost, without false positives, and nothing about members', () => {
  const plan = (measure: string) =>
    readPlan(
      { measure, scenario: { protocol: 'push-sum' }, across: { name: 'nodes', values: [4] } },
      LOCAL_REGISTRY,
    )
  expect(plan('calm').ok).toBe(true)
  expect(plan('spreading')).toMatchObject({ error: { code: 'needs-members' } })
  const engine = createUntracedEngine({ scenario: scenarioOf({ protocol: 'push-sum', nodes: 4 }) })
  engine.run(10)
  expect(countNonLivePairs(engine)).toBe(0)
})

test('the lesson shows that very step', () => {
  const [{ scenario, end, figures }] = lesson.questions
  const played = playTables(scenario, 1)
  expect(played.cellsAt(end(played)).map((cells) => cells.slice(0, 2))).toEqual([
    [5, 0.5],
    [7, 1.5],
  ])
  expect(figures(played, end(played)).estimate.value).toBe(4.67)
})

describe('every estimate converges to the true mean', () => {
  slowTest.each([
    ['full', 64, 60],
    ['grid', 9, 250],
    ['line', 4, 250],
  ])('on the %s graph of %i nodes', (topology, nodes, rounds) => {
    const mean =
      Array.from({ length: nodes }, (_, node) => startingValue(node)).reduce((a, b) => a + b) / nodes
    const { cellsAt } = pushSum({ nodes, params: { topology } }, rounds)
    for (const estimate of estimates(cellsAt(10 * rounds))) expect(estimate).toBeCloseTo(mean, 3)
  })

  test('despite a pause, a slow node and delayed messages, which lose nothing', () => {
    const actions = [
      { at: 5, kind: 'freeze', node: 1, forTicks: 100 },
      { at: 5, kind: 'slow', node: 2, every: 30, forTicks: 200 },
      { at: 1, kind: 'delay', from: 4, seq: 0, ticks: 150 },
    ]
    for (const estimate of estimates(pushSum({ nodes: 6, actions }, 70).cellsAt(700)))
      expect(estimate).toBeCloseTo(9, 4)
  })
})

// The six values add up to 54. The first message of n4 carries half of its 16, and half a weight.
test.each([
  ['drop', (54 - 8) / 5.5],
  ['duplicate', (54 + 8) / 6.5],
])('after a %s of one message all estimates agree on a wrong value', (kind, biased) => {
  const { cellsAt } = pushSum({ nodes: 6, actions: [{ at: 1, kind, from: 4, seq: 0 }] }, 50)
  for (const estimate of estimates(cellsAt(500))) expect(estimate).toBeCloseTo(biased, 4)
})

test('a node that hears nothing for a very long time keeps its estimate', () => {
  const { cellsAt } = pushSum({ nodes: 2, actions: [{ at: 0, kind: 'loss', percent: 100 }] }, 1100)
  expect(estimates(cellsAt(11_000))).toEqual([10, 2])
})
