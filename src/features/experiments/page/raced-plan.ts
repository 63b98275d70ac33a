/** Recognises the experiment of a race. Like a race's question, it follows from how the two sides differ. */

import type { Messages } from '../../../locales/index.ts'
import type { Pairing } from '../../../model/race/pairing.ts'
import { questionOf } from '../../../model/race/question.ts'
import type { Both } from '../../../model/race/race.ts'
import { shortNames } from '../../../model/race/short-names.ts'
import { differenceOf, NO_DIFFERENCE } from '../../../session/comparison/comparison.ts'
import { LOSS, steadyLoss } from '../../../sim/core/actions/steady-loss.ts'
import type { Registry, Scenario } from '../../../sim/core/scenario.ts'
import { findingsIn } from '../messages/findings.ts'
import { CLUSTER } from '../sweep/axes.ts'
import { type SweepPlan, unsuitedWarnings } from '../sweep/plan.ts'
import { cellLabel } from './axis-labels.ts'

export interface RacedPlan extends Pick<Pairing, 'question' | 'scenarios' | 'names'> {
  readonly goal: 'detect' | 'spread'
}

const GOALS: Readonly<Record<string, RacedPlan['goal']>> = {
  weighing: 'detect',
  spreading: 'spread',
  telling: 'spread',
}

/** Returns null unless the plan measures what two runs race for, in two cells that differ in one setting or with one seed. */
export function racedPlanOf(plan: SweepPlan, registry: Registry, t: Messages): RacedPlan | null {
  const goal = GOALS[plan.measure.name]
  const [first, second, third] = plan.cells
  if (!goal || !first || unsuitedWarnings(plan, registry).length > 0) return null
  if (!second && plan.across.name === 'seed') return chancePlanOf(first.scenario, goal, registry, t)
  // A plan that puts its setting on the horizontal axis was designed for another question.
  if (!second || third || !['nodes', CLUSTER].includes(plan.across.name)) return null
  const scenarios: Both<Scenario> = [first.scenario, second.scenario]
  const [here, there] = scenarios
  const { changes } = differenceOf({ ...here, actions: [] }, { ...there, actions: [] }, registry)
  const loss = steadyLoss(here) === steadyLoss(there) ? [] : [{ name: LOSS.name, value: steadyLoss(there) }]
  const question = questionOf(here, there, { ...NO_DIFFERENCE, changes: [...changes, ...loss] }, registry)
  if (question.change === null) return null
  const labels = { here: cellLabel(plan, first, t), there: cellLabel(plan, second, t) }
  const names = shortNames(question, scenarios, labels, registry, t) ?? [labels.here, labels.there]
  return { question, scenarios, names, goal }
}

/** Two seeds have the same settings, so their experiment has one cell, and shows how far its runs lie apart. */
function chancePlanOf(
  scenario: Scenario,
  goal: RacedPlan['goal'],
  registry: Registry,
  t: Messages,
): RacedPlan {
  const changes = [{ name: 'seed', value: scenario.seed + 1 }]
  const question = questionOf(scenario, scenario, { ...NO_DIFFERENCE, changes }, registry)
  return { question, scenarios: [scenario, scenario], names: findingsIn(t).raced.extremes, goal }
}
