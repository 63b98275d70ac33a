/**
 * Lesson: push-sum. Sending halves conserves the total sum and weight, so every estimate tends to the mean,
 * and a lost message changes what they tend to (Kempe, Dobra and Gehrke 2003).
 */
import { frameAt } from '../../../../sim/trace/derived.ts'
import { estimateOf, estimateRange, sharesAtNodes } from '../../../../sim/trace/queries/node-tables.ts'
import type { Figure, Figures, Lesson, LessonSetup, ScenarioTrace } from '../../lesson.ts'
import type { LessonTranslations } from '../../lesson-text.ts'
import { endAtTick, firstStep } from '../../trace-queries.ts'
import { en } from './en.ts'
import { zh } from './zh.ts'

const rounded = (value: number): Figure => ({ value: Math.round(value * 100) / 100, unit: 'count' })

/** With this seed n0's round begins at tick 2 and n1's at tick 8, so n0's half arrives before n1 sends. */
const PAIR: LessonSetup = {
  scenario: {
    protocol: 'push-sum',
    nodes: 2,
    seed: 21,
    params: { stagger: true, latencyMinTicks: 4, latencyMaxTicks: 4 },
  },
  viewState: { view: 'graph' },
  roundsPerSecond: 0.25,
}
const ARRIVED_TICK = 7
const CHOICES = [3.5, 4.67, 6, 7]
const estimateOfN1 = ({ trace }: ScenarioTrace, tick: number): number =>
  estimateOf(frameAt(trace, tick), 1) ?? 0

const six = (actions: readonly object[]): LessonSetup => ({
  scenario: {
    protocol: 'push-sum',
    nodes: 6,
    seed: 7,
    params: { latencyMinTicks: 4, latencyMaxTicks: 8 },
    actions,
  },
  viewState: { view: 'graph' },
  roundsPerSecond: 3,
})
const MEAN = 9
const LAST_ROUND = 25
const [RECOVERS, BIASED, DISAGREES] = [0, 1, 2]
const CLOSE = 0.1

function rangeAt({ trace }: ScenarioTrace, tick: number): readonly [number, number] {
  return estimateRange(frameAt(trace, tick)) ?? [0, 0]
}

const settling = {
  askedTick: 1,
  lastRound: LAST_ROUND,
  end: endAtTick(LAST_ROUND * 10),
  figures(played: ScenarioTrace, tick: number): Figures {
    const [low, high] = rangeAt(played, tick)
    // Every message of the last round has arrived by its end.
    const { weight } = sharesAtNodes(frameAt(played.trace, tick))
    return { estimate: rounded((low + high) / 2), weight: rounded(weight) }
  },
}

export const lesson: Lesson = {
  questions: [
    {
      ...PAIR,
      askedTick: 1,
      lastRound: 1,
      form: { kind: 'choice', choices: CHOICES.length },
      end: endAtTick(ARRIVED_TICK),
      finalStep: (played) => firstStep(played, 0, ({ kind }) => kind === 'deliver'),
      answer(played, tick) {
        const errors = CHOICES.map((choice) => Math.abs(choice - estimateOfN1(played, tick)))
        return [errors.indexOf(Math.min(...errors))]
      },
      figures: (played, tick) => ({ estimate: rounded(estimateOfN1(played, tick)) }),
      // Other seeds change who sends first, but one half never carries n1 past the mean.
      claim: {
        minPercent: 100,
        holds: (_, { estimate }) => (estimate?.value ?? 0) >= 2 && (estimate?.value ?? 0) <= 6,
      },
    },
    {
      ...six([]),
      ...settling,
      form: { kind: 'number', unit: 'count', minimum: 0, maximum: 12, step: 0.5 },
      mistakes: [[0, 3]],
      evidence: () => ({ view: 'graph', beside: 'spread', chart: 'weights' }),
      answer: (played, tick) => [settling.figures(played, tick).weight?.value ?? 0],
      claim: {
        minPercent: 95,
        holds: ([weight], { estimate }) => weight === 6 && Math.abs((estimate?.value ?? 0) - MEAN) < CLOSE,
      },
    },
    {
      ...six([{ at: 3, kind: 'drop', from: 4, seq: 0 }]),
      ...settling,
      viewState: { view: 'graph', selected: 4 },
      askedTick: 2,
      evidence: () => ({ view: 'spread', chart: 'table' }),
      pauses: (played) => [firstStep(played, 0, ({ kind }) => kind === 'drop')],
      form: { kind: 'choice', choices: 3 },
      answer(played, tick) {
        const [low, high] = rangeAt(played, tick)
        return [high - low > CLOSE ? DISAGREES : high < MEAN - CLOSE ? BIASED : RECOVERS]
      },
      claim: { minPercent: 95, holds: ([what]) => what === BIASED },
    },
  ],
  finalPicture: { question: 1 },
  practice: { ...six([]), roundsPerSecond: 1 },
}

export const texts: LessonTranslations = { en, zh }
