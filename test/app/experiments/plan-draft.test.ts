import { expect, test } from 'vitest'
import {
  defaultPlanDraft,
  measuredScenario,
  type PageCluster,
  type PlanDraft,
  planOfDraft,
} from '../../../src/app/experiments/plan-draft.ts'
import { readPlan } from '../../../src/experiments/sweep/plan.ts'
import { readScenario } from '../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { scenarioOf } from '../../support/play.ts'

const NEWS: PlanDraft = {
  measure: 'spreading',
  across: 'nodes',
  acrossValues: '8 256',
  lines: '',
  lineValues: '',
  trials: 20,
}

/** A page on which T_fail is two seconds. */
function pageWith(exchange: string): PageCluster {
  const scenario = readScenario({ params: { exchange, tFailMs: 2000, tCleanupMs: 4000 } }, LOCAL_REGISTRY)
  if (!scenario.ok) throw new Error(scenario.error.code)
  return { scenario: scenario.value, registry: LOCAL_REGISTRY }
}

/** The timeouts of all clusters that are measured, in seconds. */
function timeoutsFor(draft: Partial<PlanDraft>, exchange = 'push'): readonly (readonly number[])[] {
  const plan = readPlan(planOfDraft({ ...NEWS, ...draft }, pageWith(exchange)), LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  return plan.value.cells.map(({ scenario: { params } }) =>
    [params.tFailMs, params.tCleanupMs].map((ms) => Number(ms) / 1000),
  )
}

test('measuring spread among hundreds of nodes raises the timeout to avoid false positives', () => {
  expect(timeoutsFor({})).toEqual([
    [6, 12],
    [6, 12],
  ])
  expect(timeoutsFor({}, 'push-pull')[0], 'lists that travel both ways are there sooner').toEqual([4, 8])
  expect(timeoutsFor({ acrossValues: '4' })[0]).toEqual([3, 6])
})

test('the raised timeout suits the slowest cluster of the sweep, whichever parameter varies', () => {
  const fanout = { across: 'fanout', acrossValues: '1 2' }
  const failures = (draft: Partial<PlanDraft>, exchange?: string) =>
    timeoutsFor(draft, exchange).map(([failMs]) => failMs)
  expect(failures({ ...fanout, lines: 'nodes', lineValues: '8 256' })).toEqual([6, 6, 6, 6])
  expect(failures({ across: 'roundMs', acrossValues: '250 1000' }), 'slow rounds').toEqual([12, 12])
  expect(failures({ ...fanout, lines: 'exchange' }, 'push-pull'), 'lists that travel one way').toEqual(
    Array(6).fill(3),
  )
})

test('the timeout is unchanged if it is the swept parameter', () => {
  expect(timeoutsFor({ measure: 'calm' })[0]).toEqual([2, 4])
  expect(timeoutsFor({ lines: 'tFailMs', lineValues: '1000 3000' })).toContainEqual([1, 2])
  expect(timeoutsFor({ across: 'tFailMs', acrossValues: '1000' })).toEqual([[1, 2]])
  const page = pageWith('push')
  expect(measuredScenario({ ...NEWS, lines: 'protocol' }, page), 'each protocol has its own').toBe(
    page.scenario,
  )
})

test.each([
  ['8 24', ['gossip', 'broadcast', 'relay']],
  ['64 8', ['gossip', 'broadcast']],
])('with %s nodes, the ways to spread are %j', (acrossValues, values) => {
  expect(planOfDraft({ ...NEWS, acrossValues, lines: 'spread' }, pageWith('push'))).toMatchObject({
    lines: { values },
  })
})

test('relay is offered sizes that it can run, and refuses larger ones', () => {
  const cluster = { scenario: scenarioOf({ params: { spread: 'relay' } }), registry: LOCAL_REGISTRY }
  expect(defaultPlanDraft(cluster).acrossValues).toBe('8 12 16')
  expect(readPlan(planOfDraft(NEWS, cluster), LOCAL_REGISTRY)).toMatchObject({
    error: { code: 'too-large-for-relay' },
  })
})
