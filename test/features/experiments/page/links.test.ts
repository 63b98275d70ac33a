import { expect, test } from 'vitest'
import { trialUpdateOf } from '../../../../src/features/experiments/page/links.ts'
import { prepareTrial } from '../../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { createFastEngine } from '../../../../src/sim/engine/fast/fast-engine.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'

test.each([
  ['timestamps', {}],
  ['timestamps', { stagger: true }],
  ['heartbeats', {}],
  ['heartbeats', { stagger: true, generation: true }],
])('a run of %s opened from a curve follows the update that the curve measured, %o', (protocol, params) => {
  const across = { name: 'nodes', values: [9] }
  const plan = readPlan({ measure: 'spreading', scenario: { protocol, params }, across }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  const trial = prepareTrial(plan.value, 0, 3)
  const { scenario, tick, node } = trial
  const engine = createFastEngine({ scenario, registry: LOCAL_REGISTRY })
  const said = () => engine.hosts[node ?? 0]?.members().stamps[node ?? 0] ?? 0
  engine.run(tick)
  const old = said()
  engine.run(tick + scenario.params.ticksPerRound)
  const followed = trialUpdateOf(trial, LOCAL_REGISTRY)
  expect(followed?.member).toBe(node)
  expect(followed?.stamp).toBeGreaterThan(old)
  expect(followed?.stamp).toBeLessThanOrEqual(said())
})
