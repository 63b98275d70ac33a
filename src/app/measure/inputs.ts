/**
 * What was typed into the forms. It stays while their dialog is closed, and beside results that came otherwise, by a link or
 * from before the page was loaded again, stands what they were measured with.
 */
import { steadyLoss } from '../../core/steady-loss.ts'
import { readPlan, type SweepPlan } from '../../lab/sweep/plan.ts'
import { createStore } from '../../run/store.ts'
import { type PageCluster, type PlanDraft, planOfDraft } from './draft.ts'
import { planOf, settingOf, type TimeoutQuestion } from './timeout/question.ts'

interface Inputs {
  /** Null until somebody has typed, or something was measured. */
  readonly draft: PlanDraft | null
  readonly question: TimeoutQuestion | null
}

export const inputs = createStore<Inputs>({ draft: null, question: null })

/** Fills the forms in as they were for this plan, unless somebody has typed there already. */
export function recallInputs(plan: SweepPlan): void {
  const { draft, question } = inputs.get()
  if (plan.measure.name === 'weighing') inputs.set({ question: question ?? questionOf(plan) })
  else inputs.set({ draft: draft ?? draftOf(plan) })
}

/** What a plan asks, however many runs it makes: the same text for the same question. */
export function askedBy(plan: SweepPlan): string {
  const filledIn = plan.measure.name === 'weighing' ? questionOf(plan) : draftOf(plan)
  return JSON.stringify({ ...filledIn, trials: null })
}

/** Whether the form that is seen asks for something else than was measured. */
export function asksOther(
  { draft, question }: Inputs,
  form: 'cluster' | 'timeout',
  plan: SweepPlan,
  cluster: PageCluster,
): boolean {
  if ((form === 'timeout') !== (plan.measure.name === 'weighing')) return true
  const typed = form === 'timeout' ? question : draft
  // Where nobody has typed, nothing was changed.
  if (typed === null) return false
  const raw = form === 'timeout' ? question && planOf(question) : draft && planOfDraft(draft, cluster)
  const asked = readPlan(raw, cluster.registry)
  return !asked.ok || askedBy(asked.value) !== askedBy(plan)
}

/** A plan as it would be filled in. */
export function draftOf({ measure, across, lines, trials }: SweepPlan): PlanDraft {
  return {
    measure: measure.name,
    across: across.name,
    acrossValues: across.values.join(' '),
    trials,
    lines: lines?.name ?? '',
    lineValues: lines?.values.join(' ') ?? '',
  }
}

/** What was asked by a plan that weighs timeouts; latencies are what was measured, in whole ticks. */
export function questionOf({ cells, across, trials }: SweepPlan): TimeoutQuestion | null {
  const scenario = cells[0]?.scenario
  const systems = new Set(across.values.flatMap((name) => settingOf(name)?.system.name ?? []))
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
