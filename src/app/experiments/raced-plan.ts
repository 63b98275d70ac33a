/** Recognises the experiment of a race. Like a race's question, it follows from how the two sides differ. */
import type { SweepPlan } from '../../experiments/sweep/plan.ts'
import type { Messages } from '../../locales/index.ts'
import type { Both } from '../../model/race/race.ts'
import { differenceOf, NO_DIFFERENCE } from '../../session/comparison/comparison.ts'
import { LOSS, steadyLoss } from '../../sim/core/actions/steady-loss.ts'
import type { Registry, Scenario } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { questionOf } from '../../views/compare/question.ts'
import { shortNames } from '../../views/compare/short-names.ts'
import type { Pairing } from '../../views/compare/use-comparison.ts'
import { cellLabel } from './axis-labels.ts'

export interface RacedPlan extends Pick<Pairing, 'question' | 'scenarios' | 'names'> {
  readonly goal: 'detect' | 'spread'
}

const GOALS: Readonly<Record<string, RacedPlan['goal']>> = {
  weighing: 'detect',
  spreading: 'spread',
  telling: 'spread',
}

/** Returns null unless the plan has two cells that differ in one setting, and measures what two runs race for. */
export function racedPlanOf(plan: SweepPlan, registry: Registry, t: Messages): RacedPlan | null {
  const goal = GOALS[plan.measure.name]
  const [first, second, third] = plan.cells
  if (!goal || !first || !second || third) return null
  const scenarios: Both<Scenario> = [first.scenario, second.scenario]
  if (!scenarios.every((one) => plan.measure.appliesTo(scenarioDeclaration(one, registry)))) return null
  const [here, there] = scenarios
  const { changes } = differenceOf({ ...here, actions: [] }, { ...there, actions: [] }, registry)
  const loss = steadyLoss(here) === steadyLoss(there) ? [] : [{ name: LOSS.name, value: steadyLoss(there) }]
  const question = questionOf(here, there, { ...NO_DIFFERENCE, changes: [...changes, ...loss] }, registry)
  if (question.change === null) return null
  const labels = { here: cellLabel(plan, first, t), there: cellLabel(plan, second, t) }
  const names = shortNames(question, scenarios, labels, registry, t) ?? [labels.here, labels.there]
  return { question, scenarios, names, goal }
}
