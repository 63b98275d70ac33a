import { expect, test } from 'vitest'
import { measureIn } from '../../../../src/features/experiments/messages/measure.ts'
import {
  axisValueLabel,
  describeConditions,
  describeOutcome,
  describeSweepCluster,
} from '../../../../src/features/experiments/page/axis-labels.ts'
import { acrossAxis } from '../../../../src/features/experiments/page/sweep-chart.tsx'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { en } from '../../../../src/locales/en.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

const inWords = (across: object): string => {
  const scenario = { protocol: 'swim', nodes: 16 }
  const plan = readPlan({ measure: 'calm', scenario, across }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  return describeSweepCluster(plan.value, en)
}

test('a linked measurement describes its cluster, except for the swept parameters', () => {
  expect(inWords({ name: 'loss', values: [0, 5] })).toBe('Protocol: SWIM · Nodes: 16')
  expect(inWords({ name: 'nodes', values: [8, 16] })).toBe('Protocol: SWIM')
  expect(inWords({ name: 'protocol', values: ['swim', 'timestamps'] })).toBe('Nodes: 16')
})

test('a measurement of one real system is called by its name', () => {
  expect(inWords({ name: 'preset', values: ['consul'] })).toBe('Consul LAN · Nodes: 16')
  expect(inWords({ name: 'preset', values: ['consul', 'nomad'] })).toBe('Protocol: SWIM · Nodes: 16')
})

test('long durations are shown in minutes', () => {
  expect(measureIn(en).left(90_400)).toMatch(/^about 91\ss left$/)
  expect(measureIn(en).left(1_142_000)).toBe('about 20 minutes left')
})

test('an axis of ticks shows times, by the length of each cell’s tick', () => {
  const across = { name: 'latencyMaxTicks', values: [8, 16] }
  const lines = { name: 'roundMs', values: [250, 2500] }
  const plan = readPlan({ measure: 'calm', across, lines }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const { axis, xs } = acrossAxis(plan.value, en)
  expect(xs).toEqual([200, 400, 2000, 4000])
  expect(xs.map((x) => axis.format?.(x))).toEqual(['0.2\u00a0s', '0.4\u00a0s', '2\u00a0s', '4\u00a0s'])
  expect(axis.title).not.toContain('tick')
  expect(axisValueLabel(across.name, 8, plan.value, en)).toBe('0.2\u00a0s – 2\u00a0s')
})

test('the conditions state each protocol’s own timeout, at each size if it depends on that', () => {
  const conditionsAt = (values: number[]): string => {
    const clusters = {
      timestamps: {
        params: { tFailMs: 2000, exchange: 'push-pull', latencyMinTicks: 4, latencyMaxTicks: 4 },
      },
      swim: { protocol: 'swim', params: { roundMs: 250 } },
    }
    const lines = { name: 'cluster', values: Object.keys(clusters) }
    const plan = readPlan(
      { measure: 'calm', clusters, lines, across: { name: 'nodes', values } },
      LOCAL_REGISTRY,
    )
    if (!plan.ok) throw new Error(plan.error.code)
    return describeConditions(plan.value, LOCAL_REGISTRY, en).replace(/\s/g, ' ')
  }
  expect(conditionsAt([5])).toMatch(/Timeout \(timestamps\): 2 s · Suspicion \(SWIM\): 1.5 s$/)
  expect(conditionsAt([5, 12, 16])).toMatch(
    /2 s · Suspicion \(SWIM\): 1.5 s \(Nodes 5\).* 2.25 s \(Nodes 12 \/ 16\)$/,
  )
})

test('the conditions state both latencies if SWIM keeps its own on a protocol axis', () => {
  const across = { name: 'protocol', values: ['timestamps', 'swim'] }
  const plan = readPlan({ measure: 'noticing', scenario: { nodes: 5 }, across }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const conditions = describeConditions(plan.value, LOCAL_REGISTRY, en).replace(/\s/g, ' ')
  expect(conditions.match(/latency[^·]+/gi)).toEqual(['Latency: 75 ms–200 ms / 13 ms–25 ms '])
})

test('a value that stands alone has its unit', () => {
  expect(describeOutcome('rounds', 7.6, en)).toBe('7.6 (rounds)')
  expect(describeOutcome('ms', 1500, en)).toBe('1.50\u00a0s')
  expect(describeOutcome('number', 3, en)).toBe('3')
})
