/** Which of a measure's outcomes the results page offers. */

import { detectsFailures } from '../../../sim/core/protocol.ts'
import { declarationNamed } from '../../../sim/protocols/registry.ts'
import { type BlockResult, measuredOutcomes } from '../sweep/block.ts'
import { isFigure } from '../sweep/measure.ts'
import type { SweepPlan } from '../sweep/plan.ts'

/** What the timeout advisor reads from `weighing`. Their meaning depends on the protocol, so lines could not be compared. */
const ADVISOR_OUTCOMES = ['noticed', 'falseDeaths', 'pausedDeaths']

/** Always 0 in a protocol that detects no failures, which would look like a good result. */
const WRONG_BELIEFS = ['falsePositives', 'falseAlarms', 'falseDeaths', 'falsePairs']

/** The rates are prices, which follow what they pay for. */
function leads(outcome: string): boolean {
  return isFigure(outcome) && !outcome.endsWith('Rate')
}

/** Returns the outcomes to choose from. The first is the playground's figure, if the results have it. */
export function shownOutcomes(plan: SweepPlan, found: readonly BlockResult[]): readonly string[] {
  const { measure, cells } = plan
  const hasPause = cells.some(({ scenario }) => scenario.actions.some(({ kind }) => kind === 'freeze'))
  const detects = cells.some(({ scenario }) => {
    const protocol = declarationNamed(scenario.protocol)
    return !protocol || detectsFailures(protocol)
  })
  const hidden = [
    ...Object.values(measure.baselines ?? {}),
    ...(measure.name === 'weighing' ? ADVISOR_OUTCOMES : []),
    ...(detects ? [] : WRONG_BELIEFS),
    ...(hasPause ? [] : ['pausedFlaps']),
  ]
  return measuredOutcomes(plan, found)
    .filter((name) => !hidden.includes(name))
    .sort((a, b) => Number(leads(b)) - Number(leads(a)))
}
