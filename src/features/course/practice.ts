/** Marks an answer to a closing exercise. Answers are stored as text, and a yes or no in English. */
import { normalizeNumberText, parseNumber } from '../../sim/core/input/number-text.ts'
import { sameScenario } from '../../sim/core/same-scenario.ts'
import { type Registry, readScenario, type Scenario } from '../../sim/core/scenario.ts'
import type { Practice, PracticeCheck } from './lesson.ts'
import { toleranceOf } from './tolerance.ts'

/** `unchecked` means that the run could not be computed, and `unplayed` that the student has not seen it yet. */
export type Mark =
  'right' | 'close' | 'wrong' | 'too-high' | 'too-low' | 'unreadable' | 'unchecked' | 'unplayed'

export const isYesOrNo = (answer: string): answer is 'yes' | 'no' => answer === 'yes' || answer === 'no'

export const isAccepted = (mark: Mark | null): boolean =>
  mark === 'right' || mark === 'close' || mark === 'unchecked'

/** Compares an answer with the `actual` one, which the check has read from the run. */
export function markAnswer(check: PracticeCheck, answer: string, actual: number | boolean): Mark {
  if (check.kind === 'yes-no') {
    if (!isYesOrNo(answer)) return 'unreadable'
    return (answer === 'yes') === actual ? 'right' : 'wrong'
  }
  // The number may stand in a sentence: "about 10 rounds".
  const [digits = ''] = normalizeNumberText(answer).match(/-?(?:\.|^,)?\d(?:.*\d)?/) ?? []
  // No answer is in the thousands, so 2.000 means two.
  const reading = parseNumber(digits, { fractional: true, maximum: 999 })
  if (reading.kind !== 'value') return 'unreadable'
  const error = reading.value - Number(actual)
  if (error === 0) return 'right'
  if (Math.abs(error) <= toleranceOf(Number(actual), 1, check.isEstimate)) return 'close'
  return error > 0 ? 'too-high' : 'too-low'
}

/** Whether a run may do the task. With a slider, it must differ from the task's own run in nothing else. */
export function countsFor({ slider }: Practice, scenario: Scenario, registry: Registry): boolean {
  if (!slider) return true
  const expected = readScenario(slider.scenarioWith(slider.valueIn(scenario)), registry)
  return expected.ok && sameScenario(expected.value, scenario)
}

/** Whether the slider is more than one step above the value that the student has to find. */
export function overshoots({ slider }: Practice, scenario: Scenario): boolean {
  return slider !== undefined && slider.valueIn(scenario) > slider.threshold + slider.range.step
}
