/**
 * The forms' contents. They outlive the page, and are filled in from the plan when results come from a link
 * or a reload.
 */

import { readPlan, type SweepPlan } from '../../experiments/sweep/plan.ts'
import { createStore } from '../../session/store.ts'
import { steadyLoss } from '../../sim/core/steady-loss.ts'
import { type PageCluster, type PlanDraft, planOfDraft } from './plan-draft.ts'
import { type TimeoutQuestion, timeoutPlanOf, timeoutSettingOf } from './timeout/timeout-plan.ts'

interface FormState {
  /** Null until the user types or something is measured. */
  readonly draft: PlanDraft | null
  readonly question: TimeoutQuestion | null
}

export type FormName = 'custom' | 'timeout'

/** Returns the form that builds plans like this one. */
export function formOf({ measure }: SweepPlan): FormName {
  return measure.name === 'weighing' ? 'timeout' : 'custom'
}

export const formState = createStore<FormState>({ draft: null, question: null })

/** Fills in the forms from a plan, unless the user has already typed in them. */
export function fillFormsFromPlan(plan: SweepPlan): void {
  const { draft, question } = formState.get()
  if (plan.measure.name === 'weighing') formState.set({ question: question ?? timeoutQuestionOf(plan) })
  else formState.set({ draft: draft ?? planDraftOf(plan) })
}

/** Returns a key that is equal for plans that differ only in their number of trials. */
export function planKey(plan: SweepPlan): string {
  const filledIn = plan.measure.name === 'weighing' ? timeoutQuestionOf(plan) : planDraftOf(plan)
  return JSON.stringify({ ...filledIn, trials: null })
}

/** Whether the visible form no longer matches the measured plan. */
export function formDiffersFromPlan(
  { draft, question }: FormState,
  form: FormName,
  plan: SweepPlan,
  cluster: PageCluster,
): boolean {
  if (form !== formOf(plan)) return true
  const typed = form === 'timeout' ? question : draft
  // An untouched form has not changed.
  if (typed === null) return false
  const raw = form === 'timeout' ? question && timeoutPlanOf(question) : draft && planOfDraft(draft, cluster)
  const asked = readPlan(raw, cluster.registry)
  return !asked.ok || planKey(asked.value) !== planKey(plan)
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

/** Recovers the form's values from a timeout plan. Latencies are as measured, rounded to whole ticks. */
export function timeoutQuestionOf({ cells, across, trials }: SweepPlan): TimeoutQuestion | null {
  const scenario = cells[0]?.scenario
  const systems = new Set(across.values.flatMap((name) => timeoutSettingOf(name)?.system.name ?? []))
  if (scenario === undefined || systems.size === 0) return null
  const { nodes, params, actions } = scenario
  const tickMs = params.roundMs / params.ticksPerRound
  const longest = (kind: string, field: string): number =>
    Math.max(0, ...actions.filter((one) => one.kind === kind).map((one) => Number(one[field]) * tickMs))
  return {
    nodes,
    loss: steadyLoss(scenario),
    latencyMs: params.latencyMinTicks * tickMs,
    trials,
    regionMs: longest('latency', 'minTicks'),
    pauseMs: longest('freeze', 'forTicks'),
    systems: [...systems],
  }
}
