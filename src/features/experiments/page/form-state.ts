/** The forms' contents, which outlive the Experiments page, and which form belongs to a plan. */

import type { Store } from '../../../session/store.ts'
import type { Registry, Scenario } from '../../../sim/core/scenario.ts'
import { type TimeoutQuestion, timeoutPlanOf, timeoutQuestionOf } from '../advisor/plan.ts'
import type { Config } from '../config/read.ts'
import { readPlan, type SweepPlan } from '../sweep/plan.ts'
import type { PlanDraft } from './plan-draft.ts'
import { isClusterTimeoutPlan } from './timeout/cluster-timeout.ts'

export interface FormState {
  /** The changes to a plan that have not been measured yet. */
  readonly draft: ChangedPlan | null
  /** Null until the user types or something is measured. */
  readonly question: TimeoutQuestion | null
  /** The advisor's configuration text. It may hold secrets, so it must not leave the tab. */
  readonly pasted: PastedConfig | null
  /** The JSON of a race's plan, and the user's cluster with just the faults that the plan leaves out. */
  readonly leftOut: { readonly text: string; readonly scenario: Scenario } | null
}

interface ChangedPlan {
  /** The JSON of the plan that was changed, so that no other gets these changes. Null for a plan without results. */
  readonly origin: string | null
  readonly plan: PlanDraft
}

interface PastedConfig {
  readonly text: string
  readonly config: Config
  /** The system that the user chose for a text that identified none. */
  readonly chosenId?: string
  /** Set while a long text is being read, and `config` is still that of the previous text. */
  readonly reading?: AbortController
}

export type FormName = 'custom' | 'timeout'

/** Returns the page that shows a plan's results: the advice on timeouts, or the chart of any other experiment. */
export function formOf(plan: SweepPlan, registry: Registry): FormName {
  const isAdvice = plan.measure.name === 'weighing' && timeoutQuestionOf(plan, registry) !== null
  return isAdvice || isClusterTimeoutPlan(plan) ? 'timeout' : 'custom'
}

/** Fills in the advisor's form from its plan, unless the user has already typed in it. */
export function fillAdvisorForm(forms: Store<FormState>, plan: SweepPlan, registry: Registry): void {
  if (formOf(plan, registry) === 'timeout')
    forms.set({ question: forms.get().question ?? timeoutQuestionOf(plan, registry) })
}

/** Whether the advisor's form builds exactly this plan, and so is the place to change it. */
export function isAdvisorPlan(plan: SweepPlan, registry: Registry): boolean {
  const question = formOf(plan, registry) === 'timeout' ? timeoutQuestionOf(plan, registry) : null
  const rebuilt = question && readPlan(timeoutPlanOf(question, registry), registry)
  return rebuilt?.ok === true && rebuilt.value.key === plan.key
}

/** Whether the advisor's form no longer matches the measured plan, other than in its number of trials. */
export function questionDiffersFromPlan(
  question: TimeoutQuestion | null,
  plan: SweepPlan,
  registry: Registry,
): boolean {
  // An untouched form has not changed.
  if (question === null || isClusterTimeoutPlan(plan)) return false
  const keyOf = (one: SweepPlan): string =>
    JSON.stringify({ ...timeoutQuestionOf(one, registry), trials: null })
  const asked = readPlan(timeoutPlanOf(question, registry), registry)
  return !asked.ok || keyOf(asked.value) !== keyOf(plan)
}
