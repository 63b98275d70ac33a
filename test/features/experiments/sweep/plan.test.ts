import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { inProject } from '../../../../scripts/project.mjs'
import { runScenario } from '../../../../src/analysis/run.ts'
import { blocksOf, prepareTrial } from '../../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { runSweepBlock } from '../../../../src/features/experiments/sweep/task.ts'
import { readScenario } from '../../../../src/sim/core/scenario.ts'
import { roundOf } from '../../../../src/sim/core/time/clock.ts'
import { LARGE_CLUSTER_REGISTRY, LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

const PLAN = { measure: 'noticing', across: { name: 'nodes', values: [3, 4] }, trials: 12 }
const planOf = (raw: object) => {
  const plan = readPlan({ ...PLAN, ...raw }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  return plan.value
}

test('every line has a cell for each value of the across axis', () => {
  const { cells } = planOf({ lines: { name: 'loss', values: [0, 20] } })
  expect(cells.map(({ line, across, scenario }) => [line, across, scenario.nodes])).toEqual([
    [0, 3, 3],
    [0, 4, 4],
    [20, 3, 3],
    [20, 4, 4],
  ])
  expect(cells.map(({ scenario }) => scenario.actions.map(({ percent }) => percent))).toEqual([
    [],
    [],
    [20],
    [20],
  ])
})

test('lines can be presets or protocols', () => {
  const scenario = { protocol: 'swim', params: { roundMs: 77 } }
  const { cells } = planOf({ scenario, lines: { name: 'preset', values: ['lan', 'wan'] } })
  expect(cells.map(({ scenario: { params } }) => [params.dialect, params.roundMs])).toEqual([
    ['memberlist', 1000],
    ['memberlist', 1000],
    ['memberlist', 5000],
    ['memberlist', 5000],
  ])
  const protocols = planOf({ lines: { name: 'protocol', values: ['timestamps', 'swim'] } }).cells
  expect(protocols.map((cell) => cell.scenario.protocol)).toEqual([
    'timestamps',
    'timestamps',
    'swim',
    'swim',
  ])
})

test('a preset is applied before overrides, and a loss axis replaces existing loss', () => {
  const lines = { name: 'suspicionMult', values: [2, 9] }
  const { cells } = planOf({
    scenario: { protocol: 'swim' },
    lines,
    across: { name: 'preset', values: ['lan'] },
  })
  expect(cells.map(({ scenario: { params } }) => [params.dialect, params.suspicionMult])).toEqual([
    ['memberlist', 2],
    ['memberlist', 9],
  ])
  const lossy = { actions: [{ at: 0, kind: 'loss', percent: 10 }] }
  const across = { name: 'loss', values: [0, 20] }
  const losses = planOf({ scenario: lossy, across }).cells.map(({ scenario }) => scenario.actions)
  expect(losses.map((actions) => actions.map(({ percent }) => percent))).toEqual([[], [20]])
})

test('the plans in the docs are valid', () => {
  for (const name of readdirSync(inProject('docs/plans'))) {
    const text = readFileSync(inProject(`docs/plans/${name}`), 'utf8')
    expect(readPlan(JSON.parse(text), LARGE_CLUSTER_REGISTRY), name).toMatchObject({ ok: true })
  }
})

test('any invalid plan is rejected', () => {
  const codeOf = (raw: unknown) => {
    const plan = readPlan(raw, LOCAL_REGISTRY)
    return plan.ok ? '' : `${plan.error.code} ${plan.error.values.name ?? ''}`.trim()
  }
  expect(codeOf(null)).toBe('missing a plan')
  expect(codeOf({})).toBe('not-a-choice measure')
  expect(codeOf({ measure: 'noticing' })).toBe('missing across')
  expect(codeOf({ ...PLAN, speed: 1 })).toBe('unknown-key speed')
  const wann = { scenario: { protocol: 'swim' }, lines: { name: 'preset', values: ['lan', 'wann'] } }
  expect(codeOf({ ...PLAN, ...wann })).toBe('not-a-choice preset')
  expect(codeOf({ ...PLAN, trials: 0 })).toBe('out-of-range trials')
  expect(codeOf({ ...PLAN, across: { name: 'nodes', values: [] } })).toBe(
    'missing different values in across',
  )
  expect(codeOf({ ...PLAN, across: { name: 'nodes', values: [3, 3] } })).toBe(
    'missing different values in across',
  )
  expect(codeOf({ ...PLAN, across: { name: 'nodes', values: [3, 1e9] } })).toBe('out-of-range nodes')
  expect(codeOf({ ...PLAN, across: { name: '__proto__', values: [3] } })).toBe('unknown-parameter __proto__')
})

test('blocks are independent, and adding trials does not change earlier ones', () => {
  const [first, ...others] = blocksOf(planOf({}))
  if (first === undefined) throw new Error('there is no block')
  const more = { ...planOf({ trials: 100 }), key: planOf({}).key }
  expect(others).toHaveLength(3)
  expect(runSweepBlock(more, first)).toEqual(runSweepBlock(planOf({}), first))
})

test('every shard gets its share of the cells, even if each cell is a single block', () => {
  for (const trials of [3, 45]) {
    const plan = planOf({ trials, across: { name: 'nodes', values: [3, 4, 5, 6] } })
    const parts = [1, 2].map((shard) => blocksOf(plan, { shard, shards: 2 }))
    expect(parts.map((part) => part.length)).toEqual(Array(2).fill(blocksOf(plan).length / 2))
    expect(new Set(parts.flat().map(({ cell, block }) => `${cell} ${block}`)).size).toBe(
      blocksOf(plan).length,
    )
  }
})

test('a trial is a scenario that can be opened and reproduces its result', () => {
  const plan = planOf({ across: { name: 'nodes', values: [5] } })
  const [block] = blocksOf(plan)
  const { values } = runSweepBlock(plan, block ?? { cell: 0, block: 0 })
  for (const number of [0, 7]) {
    const { scenario, tick, node } = prepareTrial(plan, 0, number)
    const read = readScenario(structuredClone(scenario), LOCAL_REGISTRY)
    expect(read).toEqual({ ok: true, value: scenario })
    const round = (after: number | null | undefined) => roundOf(tick + (after ?? Number.NaN), scenario.params)
    expect(runScenario(scenario, 120).killed).toMatchObject([
      {
        node,
        killedRound: round(0),
        allDeadRound: round(values.allDead?.[number]),
        allSuspicionRound: round(values.allSuspicion?.[number]),
      },
    ])
  }
})
