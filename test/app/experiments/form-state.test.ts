import { expect, test } from 'vitest'
import {
  fillFormsFromPlan,
  formDiffersFromPlan,
  planDraftOf,
} from '../../../src/app/experiments/form-state.ts'
import { planOfDraft } from '../../../src/app/experiments/plan-draft.ts'
import {
  DEFAULT_QUESTION,
  type TimeoutQuestion,
  timeoutPlanOf,
  timeoutQuestionOf,
} from '../../../src/experiments/advisor/plan.ts'
import { readPlan } from '../../../src/experiments/sweep/plan.ts'
import { readScenario } from '../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { openPage } from '../../support/page.ts'

const read = (raw: unknown) => {
  const plan = readPlan(raw, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  return plan.value
}

test('a measurement from a link fills in the form that would produce it', () => {
  const scenario = readScenario({ protocol: 'swim', nodes: 8 }, LOCAL_REGISTRY)
  if (!scenario.ok) throw new Error(scenario.error.code)
  const draft = {
    measure: 'noticing',
    across: 'nodes',
    acrossValues: '8 16',
    trials: 20,
    lines: 'loss',
    lineValues: '0 10',
  }
  const raw = planOfDraft(draft, { scenario: scenario.value, registry: LOCAL_REGISTRY })
  expect(planDraftOf(read(raw))).toEqual(draft)
})

test('a timeout query from a link does too, and later input is kept', () => {
  const question: TimeoutQuestion = {
    ...DEFAULT_QUESTION,
    nodes: 200,
    loss: 2,
    latencyMs: 10,
    regionMs: 40,
    pauseMs: 5000,
    trials: 3,
    settings: { suspicionMult: 6 },
  }
  const plan = read(timeoutPlanOf(question, LOCAL_REGISTRY))
  expect(timeoutQuestionOf(plan, LOCAL_REGISTRY)).toEqual(question)
  const { forms } = openPage(null)
  forms.set({ question: { ...question, latencyMs: 1 } })
  fillFormsFromPlan(forms, plan, LOCAL_REGISTRY)
  expect(forms.get().question?.latencyMs).toBe(1)
})

test('results are outdated when the fields change, but not when only the number of runs does', () => {
  const scenario = readScenario({ protocol: 'swim', nodes: 8 }, LOCAL_REGISTRY)
  if (!scenario.ok) throw new Error(scenario.error.code)
  const cluster = { scenario: scenario.value, registry: LOCAL_REGISTRY }
  const question: TimeoutQuestion = {
    ...DEFAULT_QUESTION,
    nodes: 200,
    loss: 2,
    latencyMs: 1,
    regionMs: 0,
    pauseMs: 5000,
    trials: 3,
    settings: { suspicionMult: 6 },
  }
  const plan = read(timeoutPlanOf(question, LOCAL_REGISTRY))
  const isOld = (part: Partial<TimeoutQuestion>, form: 'custom' | 'timeout' = 'timeout') =>
    formDiffersFromPlan({ draft: null, question: { ...question, ...part } }, form, plan, cluster)
  expect([isOld({}), isOld({ trials: 20 })]).toEqual([false, false])
  expect([isOld({ nodes: 50 }), isOld({ loss: 30 }), isOld({ nodes: Number.NaN })]).toEqual([
    true,
    true,
    true,
  ])
  expect([isOld({ settings: {} }), isOld({ pausesPerDay: 3 })]).toEqual([true, true])
  expect(isOld({}, 'custom')).toBe(true)

  const draft = {
    measure: 'noticing',
    across: 'nodes',
    acrossValues: '8 16',
    trials: 20,
    lines: '',
    lineValues: '',
  }
  const drawn = read(planOfDraft(draft, cluster))
  const isOldDraft = (acrossValues: string) =>
    formDiffersFromPlan({ draft: { ...draft, acrossValues }, question: null }, 'custom', drawn, cluster)
  expect([isOldDraft('16 8'), isOldDraft('8 32'), isOldDraft('8 many')]).toEqual([false, true, true])
})
