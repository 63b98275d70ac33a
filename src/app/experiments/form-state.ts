/**
 * The forms' contents. They outlive the page, and are filled in from the plan when results come from a link
 * or a reload.
 */

import { type TimeoutQuestion, timeoutPlanOf, timeoutQuestionOf } from '../../experiments/advisor/plan.ts'
import { readPlan, type SweepPlan } from '../../experiments/sweep/plan.ts'
import type { Config } from '../../interop/config/read.ts'
import type { Store } from '../../session/store.ts'
import type { Registry } from '../../sim/core/scenario.ts'
import { type PageCluster, type PlanDraft, planOfDraft } from './plan-draft.ts'
import { isClusterTimeoutPlan } from './timeout/cluster-timeout.ts'

export interface FormState {
  /** Null until the user types or something is measured. */
  readonly draft: PlanDraft | null
  readonly question: TimeoutQuestion | null
  /** The advisor's configuration text. It may hold secrets, so it must stay in memory. */
  readonly pasted: PastedConfig | null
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

/** Returns the form that builds plans like this one. */
export function formOf({ measure }: SweepPlan): FormName {
  return measure.name === 'weighing' ? 'timeout' : 'custom'
}

/** Fills in the forms from a plan, unless the user has already typed in them. */
export function fillFormsFromPlan(forms: Store<FormState>, plan: SweepPlan, registry: Registry): void {
  const { draft, question } = forms.get()
  if (formOf(plan) === 'timeout') forms.set({ question: question ?? timeoutQuestionOf(plan, registry) })
  else forms.set({ draft: draft ?? planDraftOf(plan) })
}

/** Returns a key that is equal for plans that differ only in their number of trials. */
function planKey(plan: SweepPlan, registry: Registry): string {
  const filledIn = formOf(plan) === 'timeout' ? timeoutQuestionOf(plan, registry) : planDraftOf(plan)
  return JSON.stringify({ ...filledIn, trials: null })
}

/** Whether the visible form no longer matches the measured plan. */
export function formDiffersFromPlan(
  { draft, question }: Pick<FormState, 'draft' | 'question'>,
  form: FormName,
  plan: SweepPlan,
  cluster: PageCluster,
): boolean {
  const { registry } = cluster
  if (form !== formOf(plan)) return true
  if (isClusterTimeoutPlan(plan)) return false
  // The form cannot rebuild every plan that it was filled in from.
  if (form === 'custom' && JSON.stringify(draft) === JSON.stringify(planDraftOf(plan))) return false
  const raw =
    form === 'timeout' ? question && timeoutPlanOf(question, registry) : draft && planOfDraft(draft, cluster)
  // An untouched form has not changed.
  if ((form === 'timeout' ? question : draft) === null) return false
  const asked = readPlan(raw, registry)
  return !asked.ok || planKey(asked.value, registry) !== planKey(plan, registry)
}

/** Converts a plan to a form draft. */
export function planDraftOf({ measure, across, lines, trials }: SweepPlan): PlanDraft {
  return {
    measure: measure.name,
    across: across.name,
    acrossValues: across.values.join(' '),
    trials,
    lines: lines?.name ?? '',
    lineValues: lines?.values.join(' ') ?? '',
  }
}
