/**
 * The types of an exercise, and its marking. An exercise draws its numbers from a seed and turns them into a
 * problem with blanks. Each blank knows its answer and the answers that common misconceptions lead to.
 */

import { parseNumber } from '../../../sim/core/input/number-text.ts'
import type { Rng } from '../../../sim/core/math/rng.ts'
import type { LessonSetup, ScenarioTrace } from '../lesson.ts'
import type { ExerciseText } from '../messages/en/problems.ts'

export interface Exercise<Given> {
  draw(rng: Rng, simulate: Simulate): Drawn<Given> | Promise<Drawn<Given>>
  /** Works for any numbers, not only those that `draw` picks. */
  toProblem(given: Given, t: ExerciseText): Problem
}

/** Runs an unvalidated scenario: in a worker on the page, and on one thread elsewhere. */
export type Simulate = (scenario: object, rounds: number) => Promise<ScenarioTrace>

export interface Drawn<Given> {
  readonly given: Given
  readonly demo: Demo
}

/** The run that shows the answer. It waits at `askedTick` until the student has answered. */
export interface Demo extends LessonSetup {
  readonly askedTick: number
  /** The tick to play to, or `message` to deliver only the next one. */
  readonly until: number | 'message'
}

export interface Problem {
  readonly statement: string
  readonly blanks: readonly Blank[]
  /** If set, the blanks are the last columns of this table, row by row. */
  readonly table?: ProblemTable
  /** Takes the demo's place where no run can start with the problem's numbers. Its first row is what is given. */
  readonly worked?: ProblemTable
  /** The worked solution. */
  readonly why: string
  /** What to look for in the demo. */
  readonly watch: string
}

export interface ProblemTable {
  readonly caption: string
  /** The headings above pairs or single columns, after the column of row names. */
  readonly groups: readonly { readonly heading: string; readonly columns: readonly string[] }[]
  /** The name of each row, followed by its given cells. */
  readonly rows: readonly (readonly string[])[]
}

export type Blank = NumberBlank | ChoiceBlank

export interface NumberBlank {
  readonly kind: 'number'
  /** A complete question, since an export shows it without the table. */
  readonly label: string
  readonly unit?: 'percent' | 'seconds'
  /** Rounded as the key prints it. */
  readonly answer: number
  /** How far an answer may be from the key; 0 unless the key is rounded. */
  readonly tolerance: number
  readonly mistakes: readonly Mistake[]
  /** The feedback for a number that is only slightly off. */
  readonly nearMiss?: string
  /** The feedback for any other wrong number. */
  readonly rule: string
}

export interface Mistake {
  readonly value: number
  /** Names the misconception that gives this value. */
  readonly reply: string
}

export interface ChoiceBlank {
  readonly kind: 'choice'
  readonly label: string
  /** The right option's reply is not shown. */
  readonly options: readonly { readonly text: string; readonly reply: string }[]
  readonly answer: number
}

type NumberDetails = Partial<Pick<NumberBlank, 'unit' | 'tolerance' | 'nearMiss'>> & {
  readonly rule: string
  readonly mistakes: readonly (readonly [value: number, reply: string])[]
}

/** Drops the mistakes that happen to give the right answer, or the same value as an earlier one. */
export function numberBlank(label: string, answer: number, details: NumberDetails): NumberBlank {
  const { tolerance = 0 } = details
  const mistakes = details.mistakes
    .filter(([value], at, all) => all.findIndex(([other]) => other === value) === at)
    .filter(([value]) => Number.isFinite(value) && !isWithin(value, answer, 0))
    .map(([value, reply]) => ({ value, reply }))
  return { ...details, kind: 'number', label, answer, tolerance, mistakes }
}

/** `reply` is the feedback for the wrong one of the two. */
export function yesOrNo(label: string, isYes: boolean, reply: string, t: ExerciseText): ChoiceBlank {
  const options = [t.yes, t.no].map((text) => ({ text, reply }))
  return { kind: 'choice', label, options, answer: isYes ? 0 : 1 }
}

/** The relative error of a number that is right to about two digits. */
const TWO_DIGITS = 0.04

export type Mark =
  { readonly kind: 'right' | 'empty' | 'unreadable' } | { readonly kind: 'wrong'; readonly reply: string }

/** Marks what the student typed, or the index of the option that they chose. */
export function mark(blank: Blank, written: string): Mark {
  if (written.trim() === '') return { kind: 'empty' }
  if (blank.kind === 'choice') {
    const option = blank.options[Number(written)]
    if (!option) return { kind: 'unreadable' }
    return Number(written) === blank.answer ? { kind: 'right' } : { kind: 'wrong', reply: option.reply }
  }
  const values = readingsOf(written, blank)
  if (values.length === 0) return { kind: 'unreadable' }
  if (values.some((value) => isWithin(value, blank.answer, blank.tolerance))) return { kind: 'right' }
  const mistake = blank.mistakes.find((one) =>
    values.some((value) => isWithin(value, one.value, mistakeTolerance(blank, one))),
  )
  const isNear = values.some((value) => isWithin(value, blank.answer, TWO_DIGITS * blank.answer))
  return { kind: 'wrong', reply: mistake?.reply ?? ((isNear && blank.nearMiss) || blank.rule) }
}

/** Where the answer is rounded, a mistake is recognised to about two digits. */
export function mistakeTolerance({ tolerance }: NumberBlank, { value }: Mistake): number {
  return tolerance === 0 ? 0 : TWO_DIGITS * Math.abs(value)
}

/** Returns the right answer as the key prints it. */
export function keyOf(blank: Blank, t: ExerciseText): string {
  return blank.kind === 'choice'
    ? (blank.options[blank.answer]?.text ?? '')
    : t.amount(blank.answer, blank.unit)
}

/** Returns a whole number from `min` to `max`, inclusive. */
export function between(rng: Rng, min: number, max: number): number {
  return min + rng.below(max - min + 1)
}

export function oneOf<T>(rng: Rng, items: readonly T[]): T {
  return items[rng.below(items.length)] as T
}

/** "1,560" and "4,667" each have two readings, and the student gets the benefit of the doubt. */
function readingsOf(written: string, { unit }: NumberBlank): readonly number[] {
  const reading = parseNumber(written, { fractional: true, unit: unit === 'percent' ? unit : 'count' })
  if (reading.kind === 'value') return [reading.value]
  if (reading.kind === 'ambiguous') return reading.values
  const duration = unit === 'seconds' ? parseNumber(written, { fractional: true, unit: 'ms' }) : null
  if (duration?.kind === 'ambiguous') return duration.values.map((ms) => ms / 1000)
  return duration?.kind === 'value' ? [duration.value / 1000] : []
}

/** Absorbs the binary error of decimal fractions. */
const EPSILON = 1e-9

function isWithin(value: number, target: number, tolerance: number): boolean {
  return Math.abs(value - target) <= tolerance + EPSILON
}
