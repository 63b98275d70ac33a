/** Plans on their way through the experiment form. */

import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { createElement } from 'react'
import { expect, test } from 'vitest'
import { inProject } from '../../../../scripts/project.mjs'
import {
  draftCellsOf,
  fixedParameters,
  ignoredSettings,
  saferTimeoutMs,
  withTimeout,
} from '../../../../src/features/experiments/page/draft-cluster.ts'
import {
  choicesOf,
  draftContextOf,
  offeredAxes,
  offeredMeasures,
  suggestAxis,
  withMeasure,
} from '../../../../src/features/experiments/page/plan-choices.ts'
import {
  clusterNamesOf,
  clusterOf,
  defaultPlanDraft,
  type PlanDraft,
  planDraftOf,
  planOfDraft,
  varies,
  withAxis,
  withCluster,
  withProtocol,
} from '../../../../src/features/experiments/page/plan-draft.ts'
import {
  FORMER_QUESTIONS,
  findReadyMadeQuestion,
  QUESTIONS,
} from '../../../../src/features/experiments/page/questions.ts'
import { SweepForm } from '../../../../src/features/experiments/page/sweep-form.tsx'
import { MEASURES } from '../../../../src/features/experiments/sweep/measures.ts'
import { planText, readPlan, unsuitedWarnings } from '../../../../src/features/experiments/sweep/plan.ts'
import { en as t } from '../../../../src/locales/en.ts'
import { LOSS, steadyLoss } from '../../../../src/sim/core/actions/steady-loss.ts'
import { parseNumberList } from '../../../../src/sim/core/input/number-list.ts'
import { parametersOf } from '../../../../src/sim/core/parameters/cluster-parameters.ts'
import { RULES_EDITION } from '../../../../src/sim/core/records/digest.ts'
import { withoutDefaults } from '../../../../src/sim/core/scenario.ts'
import { withValue } from '../../../../src/sim/core/scenario-variation.ts'
import { PAGE_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { LARGE_CLUSTER_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { DECLARATIONS, declarationNamed } from '../../../../src/sim/protocols/registry.ts'
import { someOf, TIMEOUT_MS } from '../../../support/cases.ts'
import { markupOf } from '../../../support/page-text/render.tsx'
import { scenarioOf } from '../../../support/play.ts'
import { share } from '../../../support/sample.ts'
import { cases } from '../../../support/scenarios.ts'
import EDIT_PLAN from '../sweep/plans/edit-plan.json'

function measured(draft: object) {
  const plan = readPlan(JSON.parse(planText(planOfDraft(draft as PlanDraft))), registry)
  if (!plan.ok) throw new Error(JSON.stringify(plan.error))
  return plan.value
}

const contextOf = (draft: PlanDraft) => draftContextOf(draft, draft, registry)
const formOf = (draft: PlanDraft) =>
  markupOf(createElement(SweepForm, { draft, original: draft, registry }), t)

/** Opens a plan in the form, checks that each field shows the plan's value, and enters that value again. */
function expectRoundTrip(text: string): void {
  const plan = readPlan(JSON.parse(text), registry).value
  const opened = planDraftOf(text)
  const context = contextOf(opened)
  expect(measured(opened)).toEqual(plan)
  expect(offeredMeasures(context)).toContain(plan.measure.name)
  const markup = formOf(opened)
  for (const value of [plan.measure.name, plan.across.name, plan.lines?.name ?? '', plan.trials])
    expect(markup).toContain(`<option value="${value}" selected="">`)
  for (const axis of [plan.across, plan.lines].filter(Boolean))
    expect(choicesOf(context, axis) ?? axis.values).toEqual(expect.arrayContaining(axis.values))

  let draft = opened
  for (const name of clusterNamesOf(opened)) {
    const cells = draftCellsOf(opened, name, registry)
    const own = plan.cells.filter(
      ({ line, across }) => name === null || String(plan.across.name === 'cluster' ? across : line) === name,
    )
    const [{ protocol, nodes, loss, params }] = cells
    if (!varies(opened, 'protocol')) expect(markup).toContain(`<option value="${protocol.name}" selected="">`)
    const fields = [
      ...Object.entries({ nodes, loss }).filter(([setting]) => !varies(opened, setting)),
      ...fixedParameters(opened, cells).map(({ name: setting }) => [setting, params[setting]]),
    ]
    for (const [setting, value] of fields) {
      for (const { scenario } of own)
        expect({ ...scenario.params, nodes: scenario.nodes, loss: steadyLoss(scenario) }[setting]).toBe(value)
      if (setting !== 'loss')
        draft = withCluster(draft, name, withValue(clusterOf(draft, name), setting, value))
    }
  }
  expect(measured(draft)).toEqual(plan)
}

test.each([...QUESTIONS, ...FORMER_QUESTIONS])('the $name question comes back unchanged', ({ text }) => {
  expectRoundTrip(text)
  expect(planText(planOfDraft(planDraftOf(text)))).toBe(text)
})

test.each(readdirSync(inProject('docs/plans')))('the manual’s %s comes back unchanged', (name) => {
  expectRoundTrip(planText(JSON.parse(readFileSync(inProject(`docs/plans/${name}`), 'utf8'))))
})

const some = <T>(values: readonly T[]) => fc.shuffledSubarray([...values], { minLength: 1 })

/** Every kind of axis for a scenario, or for the clusters `swim` and `7`. */
function axesFor({ protocol, nodes, params }) {
  const declaration = declarationNamed(protocol)
  const valuesOf = (parameter) =>
    ({
      choice: parameter.choices,
      switch: [false, true],
      number: [params[parameter.name], params[parameter.name] + 1],
    })[parameter.kind] ?? [params[parameter.name]]
  const axisOf = ([name, values]) => fc.record({ name: fc.constant(name), values: some(values) })
  const whole = {
    nodes: [nodes, nodes + 1, nodes + 9],
    loss: [0, 0.05, 30],
    seed: [0, 3, 4],
    protocol: ['swim', 'timestamps', 'phi'],
    preset: declaration.presets?.map(({ name }) => name) ?? ['none'],
  }
  return fc.oneof(
    axisOf(['cluster', ['swim', 7]]),
    fc.constantFrom(...Object.entries(whole)).chain(axisOf),
    fc.constantFrom(...parametersOf(declaration)).chain((one) => axisOf([one.name, valuesOf(one)])),
  )
}

const plans = cases()
  .chain(({ scenario }) =>
    fc.record(
      {
        measure: fc.constantFrom(...MEASURES.map(({ name }) => name)),
        scenario: fc.constantFrom(scenario, withoutDefaults(scenario, registry), {
          protocol: scenario.protocol,
        }),
        clusters: fc.constant({ swim: { protocol: 'swim' }, 7: withoutDefaults(scenario, registry) }),
        across: axesFor(scenario),
        lines: fc.option(axesFor(scenario)),
        rules: fc.integer({ min: 1, max: RULES_EDITION }),
        trials: fc.integer({ min: 1, max: 5000 }),
        seed: fc.nat(),
      },
      { requiredKeys: ['measure', 'scenario', 'clusters', 'across'] },
    ),
  )
  .filter((plan) => plan.across.name !== plan.lines?.name && readPlan(plan, registry).ok)

test('any valid plan comes back unchanged', { timeout: TIMEOUT_MS }, async () => {
  await fc.assert(
    fc.property(plans, (plan) => expectRoundTrip(planText(plan))),
    { numRuns: share(500) },
  )
})

const COMPARISON: PlanDraft = {
  measure: 'noticing',
  across: { name: 'nodes', values: [5] },
  lines: { name: 'cluster', values: ['timestamps', 'swim'] },
  clusters: {
    timestamps: { params: { tFailMs: 2000 } },
    swim: { protocol: 'swim', params: { roundMs: 250 } },
  },
}

test('a plan’s form shows its own protocol', () => {
  const draft = planDraftOf(planText(EDIT_PLAN))
  expect(formOf(draft)).toContain('<option value="swim" selected="">')
  expect(measured(draft).key).toBe(measured(EDIT_PLAN).key)
})

test('each measure on offer keeps both protocols’ lines', () => {
  const measures = offeredMeasures(contextOf(COMPARISON))
  expect(measures).toContain('calm')
  for (const measure of measures)
    expect(measured({ ...COMPARISON, measure }).cells).toEqual(measured(COMPARISON).cells)
})

test('another axis keeps the size and the cluster that only the old one held', () => {
  const byLoss = withAxis(COMPARISON, 'across', { name: 'loss', values: [0] }, registry)
  const scenariosOf = (draft: PlanDraft) => measured(draft).cells.map(({ scenario }) => scenario)
  expect(scenariosOf(byLoss)).toEqual(scenariosOf(COMPARISON))
  const oneLine = withAxis(COMPARISON, 'lines', undefined, registry)
  expect(scenariosOf(oneLine)).toEqual(scenariosOf(COMPARISON).slice(0, 1))
  const context = draftContextOf(oneLine, COMPARISON, registry)
  expect(offeredAxes(context, 'lines')).toContain('cluster')
  expect(measured(withAxis(oneLine, 'lines', suggestAxis(context, 'lines', 'cluster'), registry))).toEqual(
    measured(COMPARISON),
  )
})

test('a cluster with another protocol is renamed, and the other cluster stays', () => {
  const [first, second] = measured(withProtocol(COMPARISON, 'swim', 'phi', registry)).cells
  expect(first).toEqual(measured(COMPARISON).cells[0])
  expect(second).toMatchObject({
    line: 'phi',
    scenario: { protocol: 'phi', nodes: 5, params: { roundMs: 250 } },
  })
})

// At 250 ms a round, heartbeats get 20 rounds among 12 nodes, 24 among 64, and 56 in a line of 12.
test.each([
  ['nodes', [5, 12], 5000],
  ['nodes', [5, 64, 12], 6000],
  ['topology', ['full'], 5000],
  ['topology', ['full', 'line', 'ring'], 14_000],
])(
  'across %s %j, another protocol gets the timeout that the slowest cluster needs',
  (name, values, tFailMs) => {
    const draft = { version: 1, measure: 'calm', scenario: { nodes: 12 }, across: { name, values } }
    const { cells } = measured(withProtocol(draft, null, 'heartbeats', registry, draft))
    expect(cells.map(({ scenario }) => scenario.params.tFailMs)).toEqual(values.map(() => tFailMs))
  },
)

test.each(QUESTIONS)('the $name question loses its answer with its plan', ({ text }) => {
  expect(findReadyMadeQuestion(planText(planOfDraft({ ...planDraftOf(text), trials: 100 })))).toBeUndefined()
})

const SPREAD: PlanDraft = {
  measure: 'spreading',
  scenario: { params: { exchange: 'push', tFailMs: 2000, tCleanupMs: 4000 } },
  across: { name: 'nodes', values: [8, 256] },
}
const FANOUT = { name: 'fanout', values: [1, 2] }
const PUSH_PULL = { params: { exchange: 'push-pull', tFailMs: 2000 } }

test.each([
  ['hundreds of nodes', {}, 7000],
  ['push-pull', { scenario: PUSH_PULL }, 4000],
  ['the largest line', { across: FANOUT, lines: SPREAD.across }, 7000],
  ['slow rounds', { across: { name: 'roundMs', values: [250, 1000] } }, 20_000],
  [
    'the slower exchange',
    { scenario: PUSH_PULL, across: FANOUT, lines: { name: 'exchange', values: ['push-pull', 'push'] } },
    5000,
  ],
  ['a small cluster', { scenario: PUSH_PULL, across: { name: 'nodes', values: [4] } }, null],
  ['a small cluster that only pushes', { across: { name: 'nodes', values: [4] } }, 4000],
  ['another measure', { measure: 'calm' }, null],
  ['timeouts that vary', { lines: { name: 'tFailMs', values: [1000, 3000] } }, null],
  ['protocols with their own', { lines: { name: 'protocol', values: ['timestamps', 'heartbeats'] } }, null],
])('the timeout that is offered for measuring spread: %s', (_, change, ms) => {
  const draft = { ...SPREAD, ...change }
  expect(saferTimeoutMs(draft, draftCellsOf(draft, null, registry))).toBe(ms)
})

test('the timeout is raised only on request, together with T_cleanup', () => {
  expect(measured(SPREAD).cells[1].scenario.params).toMatchObject({ tFailMs: 2000, tCleanupMs: 4000 })
  const [cell] = draftCellsOf(SPREAD, null, registry)
  expect(withTimeout(SPREAD.scenario, cell, 6000).params).toMatchObject({ tFailMs: 6000, tCleanupMs: 12_000 })
})

test('relay is offered sizes that it can run, and refuses larger ones', () => {
  const draft = defaultPlanDraft({ scenario: scenarioOf({ params: { spread: 'relay' } }), registry })
  expect(draft.across.values).toEqual([8, 12, 16])
  expect(readPlan({ ...draft, across: SPREAD.across }, registry)).toMatchObject({
    error: { code: 'too-large-for-relay' },
  })
})

test('a protocol that is chosen again gets its settings back, and a measure that does not suit it says so', () => {
  const original = {
    measure: 'spreading',
    scenario: { params: { tFailMs: 20_000 } },
    across: { name: 'nodes', values: [8] },
  }
  const swim = withProtocol(original, null, 'swim', registry, original)
  const back = withProtocol(swim, null, 'timestamps', registry, original)
  expect(measured(back).cells).toEqual(measured(original).cells)
  const isUnsuited = (draft) => formOf(draft).includes('This measure does not apply to SWIM.')
  expect([swim, back, { ...swim, measure: 'weighing' }].map(isUnsuited)).toEqual([true, false, false])
})

test('a line for each protocol is offered only for those that the measure applies to', () => {
  const suggested = (draft) => suggestAxis(contextOf(draft), 'lines', 'protocol')
  const lines = suggested(SPREAD)
  expect(lines.values).toEqual(['timestamps', 'heartbeats', 'phi', 'all-to-all', 'central'])
  expect(choicesOf(contextOf(SPREAD), lines)).toEqual(lines.values)

  const detection = { ...SPREAD, measure: 'noticing' }
  const all = { ...detection, lines: suggested(detection) }
  expect(all.lines.values).toContain('swim')
  expect(withMeasure(contextOf(all), 'spreading').lines.values).toEqual(lines.values.slice(0, -1))
  expect(offeredMeasures(contextOf(COMPARISON))).not.toContain('spreading')
})

const ONE_LATENCY = { latencyMinTicks: 4, latencyMaxTicks: 4 }

test('a latency is suggested only on its own side of the other', () => {
  const context = contextOf({ ...SPREAD, scenario: { params: ONE_LATENCY } })
  expect(suggestAxis(context, 'across', 'latencyMinTicks').values).toEqual([2, 4])
  expect(suggestAxis(context, 'lines', 'latencyMaxTicks').values).toEqual([4, 8])
})

test.each(someOf(DECLARATIONS, 2))('every suggestion of every axis of $name can be measured', (protocol) => {
  const variants = [{}, ONE_LATENCY, ...(protocol.presets ?? []).map(({ params }) => params)]
  for (const params of variants) {
    const scenario = scenarioOf({ protocol: protocol.name, params })
    const draft = defaultPlanDraft({ scenario, registry })
    const context = contextOf(draft)
    for (const key of ['across', 'lines'] as const)
      for (const name of offeredAxes(context, key)) {
        const changed = withAxis(draft, key, suggestAxis(context, key, name), registry)
        const plan = readPlan(planOfDraft(changed), registry)
        expect(plan.error, JSON.stringify([params, changed[key]])).toBeUndefined()
        expect(unsuitedWarnings(plan.value, registry)).toEqual([])
      }
  }
})

test('a list of losses whose commas can be read in two ways is not guessed', () => {
  expect(parseNumberList('10,20 30', LOSS)).toEqual({
    kind: 'ambiguous',
    values: [
      [10.2, 30],
      [10, 20, 30],
    ],
  })
  expect(parseNumberList('0.5, 1, 2', LOSS)).toEqual({ kind: 'value', value: [0.5, 1, 2] })
})

test('the form names the settings that a line for each protocol ignores', () => {
  const scenario = { protocol: 'swim', params: { indirectChecks: 0, roundMs: 500 } }
  const draft = { measure: 'calm', scenario, across: { name: 'loss', values: [1] } }
  const ignoredWith = (...values) => {
    const lines = { ...draft, lines: { name: 'protocol', values } }
    return ignoredSettings(lines, null, draftCellsOf(lines, null, PAGE_REGISTRY))
  }
  expect(ignoredWith('swim', 'timestamps')).toEqual([])
  expect(ignoredWith('ring', 'timestamps')).toEqual(['indirectChecks'])
})
