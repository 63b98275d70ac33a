/** Finds the first step at which two scripts diverge on the same call. */

import type { LineStep, NamedValue } from './line-recorder.ts'
import { snapshotValue } from './snapshot.ts'
import { copyValue, type Value } from './value.ts'

/** A script and the steps that it ran in one call. */
export interface RecordedCall {
  readonly text: string
  readonly steps: readonly LineStep[]
}

/** Returns the index of the first step whose effect differs from the other script's, or null. */
export function firstDifference({ text, steps }: RecordedCall, other: RecordedCall): number | null {
  const more = linesOf(text) - linesOf(other.text)
  for (let at = 0; at < Math.max(steps.length, other.steps.length); at++) {
    const [step, its] = [steps[at], other.steps[at]]
    // A different next line or different locals are the effect of the previous step.
    if (!step || !its || !isSameLine(step, its, more) || !sameVariables(step.locals, its.locals))
      return Math.max(0, Math.min(at, steps.length) - 1)
    if (!isSame(effectsOf(step), effectsOf(its))) return at
  }
  return null
}

/** Whether the variables that both lists have are equal. */
export function sameVariables(names: readonly NamedValue[], others: readonly NamedValue[]): boolean {
  return names.every(({ name, value }) => {
    const its = others.find((one) => one.name === name)
    return its === undefined || isSame(value, its.value)
  })
}

/** Lines above an edit keep their number; those below are shifted by `more`. */
function isSameLine(step: LineStep, its: LineStep, more: number): boolean {
  return step.routine === its.routine && (step.line === its.line || step.line === its.line + more)
}

function linesOf(text: string): number {
  return text.split('\n').length
}

function effectsOf({ changes, rng, sent }: LineStep): unknown {
  return { changes, rng, sent }
}

function isSame(one: unknown, other: unknown): boolean {
  let same = true
  snapshotValue(plain(one), plain(other), '', () => {
    same = false
  })
  return same
}

function plain(value: unknown): Value {
  return copyValue(value, { start: 0, end: 0 }, () => undefined)
}
