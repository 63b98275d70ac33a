/** What the pictures and the panel of a comparison both show. */

import { useState } from 'react'
import type { Messages } from '../../locales/index.ts'
import { lastValue } from '../../model/last-value.ts'
import type { Both } from '../../model/race/race.ts'
import { useLive } from '../../model/use-run.ts'
import { type Comparison, comparisonScenario, type Difference } from '../../session/comparison/comparison.ts'
import type { Run, RunHandle } from '../../session/session.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { comparisonManagerOf } from './comparison-manager.ts'
import { nameRuns, nameRunsBriefly, type RunNames, withConditions } from './describe-change.ts'
import { areInSync } from './divergence.ts'
import { type Question, questionOf } from './question.ts'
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

/**
 * Reads both runs a few times a second. Figures from different times would not compare, so the last result stands
 * while the comparison run catches up. Null until it first has.
 */
export function useBothRuns<Value>(
  handle: RunHandle,
  otherHandle: RunHandle | null,
  read: (run: Run, otherRun: Run) => Value,
): Value | null {
  const run = useLive(handle)
  const otherRun = useLive(otherHandle ?? handle)
  const [memory] = useState(lastValue<{ value: Value | null }>)
  const last = memory([otherHandle], () => ({ value: null }))
  if (otherHandle && areInSync(run, otherRun) && !comparisonManagerOf(run).isUpdating)
    last.value = read(run, otherRun)
  return last.value
}
