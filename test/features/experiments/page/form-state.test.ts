import { expect, test } from 'vitest'
import {
  DEFAULT_QUESTION,
  type TimeoutQuestion,
  timeoutPlanOf,
  timeoutQuestionOf,
} from '../../../../src/features/experiments/advisor/plan.ts'
import {
  fillAdvisorForm,
  formOf,
  isAdvisorPlan,
  questionDiffersFromPlan,
} from '../../../../src/features/experiments/page/form-state.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { openPage } from '../../../support/page.ts'

const read = (raw: unknown) => {
  const plan = readPlan(raw, LOCAL_REGISTRY)
  if (!plan.ok) throw new Error(plan.error.code)
  return plan.value
}

test('a timeout query from a link fills in the advisor’s form, and later input is kept', () => {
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
  fillAdvisorForm(forms, plan, LOCAL_REGISTRY)
  expect(forms.get().question?.latencyMs).toBe(1)
})

test('results are outdated when the fields change, but not when only the number of runs does', () => {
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
  const isOld = (part: Partial<TimeoutQuestion>) =>
    questionDiffersFromPlan({ ...question, ...part }, plan, LOCAL_REGISTRY)
  expect([isOld({}), isOld({ trials: 20 })]).toEqual([false, false])
  expect([isOld({ nodes: 50 }), isOld({ loss: 30 }), isOld({ nodes: Number.NaN })]).toEqual([
    true,
    true,
    true,
  ])
  expect([isOld({ settings: {} }), isOld({ pausesPerDay: 3 })]).toEqual([true, true])
})

test('only the advisor’s own plans are changed in its form, and a comparison is no advice', () => {
  const advised = timeoutPlanOf(DEFAULT_QUESTION, LOCAL_REGISTRY)
  const timeouts = { name: 'tFailMs', values: [1000, 2000] }
  const plans = [
    advised,
    { ...advised, seed: 2 },
    { measure: 'weighing', across: timeouts },
    { measure: 'weighing', across: { name: 'nodes', values: [5] }, lines: timeouts },
  ].map(read)
  expect(plans.map((plan) => formOf(plan, LOCAL_REGISTRY))).toEqual([
    'timeout',
    'timeout',
    'timeout',
    'custom',
  ])
  expect(plans.map((plan) => isAdvisorPlan(plan, LOCAL_REGISTRY))).toEqual([true, false, false, false])
})
