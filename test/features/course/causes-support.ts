/** Runs a lesson's own scenario over several seeds, as it is or with one cause switched. */
import type { LessonSetup, Question, ScenarioTrace } from '../../../src/features/course/lesson.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

/** `params` are merged into the scenario's, and `add` into its actions. Any other field is replaced. */
interface Change {
  readonly protocol?: string
  readonly nodes?: number
  readonly seed?: number
  readonly params?: object
  readonly actions?: readonly object[]
  readonly add?: readonly object[]
}

const SEEDS = 8

/** Plays the setup with its own seed, unless the change names another. */
export function run(setup: LessonSetup, rounds: number, { add = [], ...change }: Change = {}): ScenarioTrace {
  const own: Change = setup.scenario
  const scenario = scenarioOf({
    ...own,
    ...change,
    params: { ...own.params, ...change.params },
    actions: [...(change.actions ?? own.actions ?? []), ...add],
  })
  return { scenario, trace: traceOf(scenario, play(scenario, rounds)) }
}

export function runs(
  setup: LessonSetup,
  rounds: number,
  change: Change = {},
  seeds = SEEDS,
): ScenarioTrace[] {
  return Array.from({ length: seeds }, (_, index) => run(setup, rounds, { ...change, seed: index + 1 }))
}

function endOf(question: Question, played: ScenarioTrace): number {
  const tick = question.end(played)
  if (tick === null) throw new Error(`The question does not end with seed ${played.scenario.seed}.`)
  return tick
}

/** The question's answer for each seed: a number, or the index of a choice. */
export function answers(question: Question, change: Change = {}, seeds = SEEDS): number[] {
  return runs(question, question.lastRound, change, seeds).map(
    (played) => question.answer(played, endOf(question, played))[0] ?? Number.NaN,
  )
}

/** One of the figures that the question's text quotes, for each seed. */
export function figures(question: Question, name: string, change: Change = {}, seeds = SEEDS): number[] {
  return runs(question, question.lastRound, change, seeds).map(
    (played) => question.figures(played, endOf(question, played))[name]?.value ?? Number.NaN,
  )
}

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
export const mean = (values: readonly number[]): number => sum(values) / values.length
export const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)]
