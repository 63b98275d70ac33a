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
  /** Everything that tells the runs apart, with the timeout of each. */
  readonly fullNames: RunNames
  readonly names: Both<string>
  /** Whether `names` are mere letters. */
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

/** A lesson names its runs by their protocols or presets, without the settings that come with them. */
export function lessonNames(run: Run, otherRun: Run, comparison: Comparison, t: Messages): RunNames {
  const brief = comparison.changes.length > 1 ? nameRunsBriefly(run, otherRun, t) : null
  return withConditions(brief ?? nameRuns(comparison, run, t), comparison, run, t)
}
