/** Where two texts come apart that carry out the same call. */
import { refresh } from './change.ts'
import type { LineStep, Named } from './recording.ts'
import { copyValue, type Value } from './value.ts'

/** A text, and what ran of it in a call. */
export interface Carried {
  readonly text: string
  readonly steps: readonly LineStep[]
}

/** The first step of a call of which something else comes than by another text; null when all is the same. */
export function firstDifference({ text, steps }: Carried, other: Carried): number | null {
  const more = linesOf(text) - linesOf(other.text)
  for (let at = 0; at < Math.max(steps.length, other.steps.length); at++) {
    const [step, its] = [steps[at], other.steps[at]]
    // Where a step leads, and what that finds, is its work.
    if (!step || !its || !isSamePlace(step, its, more) || !isAlike(step.locals, its.locals))
      return Math.max(0, Math.min(at, steps.length) - 1)
    if (!isSame(workOf(step), workOf(its))) return at
  }
  return null
}

/** Whether names stand for the same in both; those that only one has say nothing. */
export function isAlike(names: readonly Named[], others: readonly Named[]): boolean {
  return names.every(({ name, value }) => {
    const its = others.find((one) => one.name === name)
    return its === undefined || isSame(value, its.value)
  })
}

/** Lines above a change have the same number, and those below it are moved by the lines that one text has `more`. */
function isSamePlace(step: LineStep, its: LineStep, more: number): boolean {
  return step.routine === its.routine && (step.line === its.line || step.line === its.line + more)
}

function linesOf(text: string): number {
  return text.split('\n').length
}

function workOf({ changes, dice, sent }: LineStep): unknown {
  return { changes, dice, sent }
}

function isSame(one: unknown, other: unknown): boolean {
  let same = true
  refresh(plain(one), plain(other), '', () => {
    same = false
  })
  return same
}

function plain(value: unknown): Value {
  return copyValue(value, { start: 0, end: 0 }, () => undefined)
}
