/** The two scenarios of a comparison, with their names and the question that they answer. */

import type { Messages } from '../../locales/index.ts'
import { type Comparison, comparisonScenario, type Difference } from '../../session/comparison/comparison.ts'
import type { Run, RunHandle } from '../../session/session.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { nameRuns, nameRunsBriefly, type RunNames, withConditions } from './describe-change.ts'
import { type Question, questionOf } from './question.ts'
import type { Both } from './race.ts'
import { shortNames } from './short-names.ts'

export interface Pairing {
  readonly question: Question
  readonly scenarios: Both<Scenario>
  /** Long names, which list the runs' differences and each run's timeout. */
  readonly fullNames: RunNames
  /** Short names, for headings and sentences. */
  readonly names: Both<string>
  /** Whether `names` are just "Run A" and "Run B", because no short names tell the runs apart. */
  readonly isLettered: boolean
}

/** Describes a comparison of the run's scenario. Returns null if the comparison run would be invalid. */
export function describePairing(
  run: RunHandle,
  difference: Difference,
  t: Messages,
  scenario = run.store.get().scenario,
): Pairing | null {
  const { registry } = run
  const other = comparisonScenario(scenario, difference, registry)
  if (!other.ok) return null
  const scenarios = [scenario, other.value] as const
  const question = questionOf(scenario, other.value, difference, registry)
  const plain = nameRuns(difference, run, t, scenario)
  const short = shortNames(question, scenarios, plain, registry, t)
  return {
    question,
    scenarios,
    fullNames: withConditions(plain, difference, run, t),
    names: short ?? t.race.letters,
    isLettered: short === null,
  }
}

/** Returns the runs' names in a lesson. A protocol or preset is named without the settings that come with it. */
export function lessonNames(run: Run, otherRun: Run, comparison: Comparison, t: Messages): RunNames {
  const brief = comparison.changes.length > 1 ? nameRunsBriefly(run, otherRun, t) : null
  return withConditions(brief ?? nameRuns(comparison, run, t), comparison, run, t)
}
