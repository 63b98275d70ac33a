import { expect, test } from 'vitest'
import { newsOf } from '../../../src/app/measure/trial-link.ts'
import { createLeanFleet } from '../../../src/fleet/lean/lean.ts'
import { LOCAL_REGISTRY } from '../../../src/fleet/registry.ts'
import { trialOf } from '../../../src/lab/sweep/block.ts'
import { readPlan } from '../../../src/lab/sweep/plan.ts'

test.each([
  ['timestamps', {}],
  ['timestamps', { stagger: true }],
  ['heartbeats', {}],
  ['heartbeats', { stagger: true, generation: true }],
])('a run of %s opened from a curve follows the update that the curve measured, %o', (protocol, params) => {
  const across = { name: 'nodes', values: [9] }
  const plan = readPlan({ measure: 'spreading', scenario: { protocol, params }, across }, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.problem.code)
  const trial = trialOf(plan.value, 0, 3)
  const { scenario, tick, node } = trial
  const fleet = createLeanFleet({ scenario, registry: LOCAL_REGISTRY })
  const said = () => fleet.hosts[node ?? 0]?.members().stamps[node ?? 0] ?? 0
  fleet.run(tick)
  const old = said()
  fleet.run(tick + scenario.params.ticksPerRound)
  const followed = newsOf(trial, LOCAL_REGISTRY)
  expect(followed?.member).toBe(node)
  expect(followed?.stamp).toBeGreaterThan(old)
  expect(followed?.stamp).toBeLessThanOrEqual(said())
})
