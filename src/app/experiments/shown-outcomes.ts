/** Which of a measure's outcomes the results page offers. */
import { type BlockResult, measuredOutcomes } from '../../experiments/sweep/block.ts'
import { isFigure } from '../../experiments/sweep/measure.ts'
import type { SweepPlan } from '../../experiments/sweep/plan.ts'

/** What the timeout advisor reads from `weighing`. Their meaning depends on the protocol, so lines could not be compared. */
const ADVISOR_OUTCOMES = ['noticed', 'falseDeaths', 'pausedDeaths']

/** Returns the outcomes to choose from. The first is the playground's figure, if the results have it. */
export function shownOutcomes(plan: SweepPlan, found: readonly BlockResult[]): readonly string[] {
  const { measure, cells } = plan
  const hasPause = cells.some(({ scenario }) => scenario.actions.some(({ kind }) => kind === 'freeze'))
  const hidden = [
    ...Object.values(measure.baselines ?? {}),
    ...(measure.name === 'weighing' ? ADVISOR_OUTCOMES : []),
    ...(hasPause ? [] : ['pausedFlaps']),
  ]
  return measuredOutcomes(plan, found)
    .filter((name) => !hidden.includes(name))
    .sort((a, b) => Number(isFigure(b)) - Number(isFigure(a)))
}
