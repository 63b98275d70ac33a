/** Answers a race's question from an experiment's many runs, with the same sentences and bars as a single race. */
import { max, mean, min } from 'd3'
import type { Messages } from '../../../locales/index.ts'
import { compact } from '../../../model/figures/figure.ts'
import { type Answer, type Bar, type BarChart, describeWin, priceChart } from '../../../model/race/answer.ts'
import type { Costs, Price } from '../../../model/race/costs.ts'
import { PROTOCOL } from '../../../model/race/describe-change.ts'
import { describeWorkings } from '../../../model/race/describe-workings.ts'
import { describePrice, weighPrice } from '../../../model/race/price.ts'
import { priceOf } from '../../../model/race/question.ts'
import { type Both, mapBoth, otherSide, type Side } from '../../../model/race/race.ts'
import { noteOnStart, reasonForDetection } from '../../../model/race/race-notes.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { findingsIn } from '../messages/findings.ts'
import { measureIn } from '../messages/measure.ts'
import { type BlockResult, measuredOutcomes, valuesByTrial } from '../sweep/block.ts'
import { HEALTHY_ROUNDS } from '../sweep/measure.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import {
  isClear,
  isSlight,
  judgeCells,
  judgePairs,
  MIN_PAIRS,
  type Runs,
  type SignTest,
} from '../sweep/sign-test.ts'
import { tableUnitOf } from '../sweep/table.ts'
import type { RacedPlan } from './raced-plan.ts'
import { rowsOf, runsWithEvents } from './result-summary.ts'

interface Results {
  readonly plan: SweepPlan
  readonly found: readonly BlockResult[]
}

export interface RacedAnswer extends Answer {
  readonly notes: readonly string[]
  /** The names of the measured outcomes that the answer reports. */
  readonly outcomes: readonly string[]
}

/** For each measure, the names of the outcomes that hold the time and each price. */
const OUTCOMES: Readonly<Record<string, { readonly time: string } & Partial<Record<Price, string>>>> = {
  weighing: {
    time: 'allDetected',
    falsePositives: 'falsePositives',
    messages: 'messageRate',
    bytes: 'bytes',
  },
  spreading: { time: 'allKnow', messages: 'messageRate', bytes: 'byteRate' },
  telling: { time: 'lastHeard', rumours: 'traffic' },
}

const SIDES: Both<Side> = [0, 1]

/** Returns the experiment's answer; null if the results lack the time, as those stored by earlier versions may. */
export function racedAnswerOf(
  results: Results,
  raced: RacedPlan,
  registry: Registry,
  t: Messages,
): RacedAnswer | null {
  const { plan, found } = results
  const { question, goal, names } = raced
  const outcomes = OUTCOMES[plan.measure.name]
  const measured = measuredOutcomes(plan, found)
  if (!outcomes || !measured.includes(outcomes.time)) return null
  if (plan.cells.length === 1) return seedAnswerOf(results, outcomes.time, raced, t)
  const outcomeOf = (price: Price): string | undefined => measured.find((name) => name === outcomes[price])
  const testOf = (price: Price): SignTest => judgeCells(results, outcomeOf(price) ?? '', 0, 1)

  const gain = gainOf(results, outcomes.time, raced, t)
  const costs = mapBoth(SIDES, (side): Costs => {
    const meanOf = (price: Price): number | null => {
      const outcome = outcomeOf(price)
      return (outcome === undefined ? null : rowsOf(results, outcome)[side]?.mean) ?? null
    }
    return {
      falsePositives: meanOf('falsePositives'),
      messages: meanOf('messages'),
      bytes: meanOf('bytes'),
      rumours: meanOf('rumours'),
    }
  })
  const weighed = weighPrice(
    priceOf(question, goal),
    costs,
    (price, side) => higherSideOf(testOf(price)) === side,
  )
  const { price, costlierSide } = weighed
  const text = findingsIn(t)
  const priceOutcome = outcomeOf(price)
  const tally = costlierSide === null ? [] : [text.raced.more(names[costlierSide], tallyOf(testOf(price), t))]
  const charts = priceOutcome
    ? [
        gain.chart,
        {
          ...priceChart(weighed, HEALTHY_ROUNDS, t),
          tally: [...tally, ...describeEvents(results, priceOutcome, names, t)].join(t.steps.space),
        },
      ]
    : [gain.chart]

  return {
    gain: gain.sentence,
    price: gain.test.kind === 'too-few-runs' ? null : describePrice(weighed, names, gain.faster, t),
    charts,
    notes: compact([
      text.raced.means(plan.trials),
      ...(question.change?.name === PROTOCOL
        ? describeWorkings(raced, goal, registry, t).map((line, side) =>
            text.raced.works(names[side] as string, line),
          )
        : []),
      goal === 'detect' && reasonForDetection(raced, gain.meansMs, registry, t),
      (price === 'messages' || price === 'bytes') && noteOnStart(raced, t),
    ]),
    outcomes: compact([outcomes.time, priceOutcome]),
  }
}

/**
 * Answers the question about the seed. All runs have the same settings, so the bars are the fastest and slowest run.
 */
function seedAnswerOf(results: Results, outcome: string, raced: RacedPlan, t: Messages): RacedAnswer {
  const { bars } = t.race
  const text = findingsIn(t).raced
  const times = timesOf(results, outcome, 0).map((ms) => ms ?? Number.POSITIVE_INFINITY)
  const extremes = mapBoth([min(times), max(times)], (ms): Bar => {
    if (ms === undefined || !Number.isFinite(ms))
      return { value: max(times.filter(Number.isFinite)) ?? 0, text: bars.never, isOpen: true }
    return { value: ms, text: timeFormatOf(raced, t).describe(ms) }
  })
  const chart: BarChart = { figure: 'time', title: bars.titles[raced.goal], bars: extremes }
  return {
    gain: text.onlyChance(results.plan.trials),
    price: null,
    charts: [chart],
    notes: [],
    outcomes: [outcome],
  }
}

/**
 * Returns a formatter for times, and its precision `stepMs`. An update's time is in rounds if the runs' rounds are
 * equally long.
 */
function timeFormatOf({ goal, scenarios }: RacedPlan, t: Messages) {
  const [{ roundMs }, other] = mapBoth(scenarios, ({ params }) => params)
  return goal === 'spread' && roundMs === other.roundMs
    ? { stepMs: roundMs / 10, describe: (ms: number) => t.race.rounds(Number((ms / roundMs).toFixed(1))) }
    : { stepMs: 10, describe: t.format.exactSeconds }
}

/** Returns the side whose values are significantly higher; null if neither's are. */
function higherSideOf(test: SignTest): Side | null {
  if (!isClear(test)) return null
  return test.kind === 'higher' ? 1 : 0
}

function tallyOf({ lower, higher, pairs }: SignTest, t: Messages): string {
  return findingsIn(t).tally({ agree: Math.max(lower, higher), disagree: Math.min(lower, higher), pairs })
}

/**
 * Returns each run's time in ms, or null if it did not finish. As in a race, that includes a rumour that missed a
 * node.
 */
function timesOf({ plan, found }: Results, outcome: string, cell: Side): Runs {
  const { scenario } = plan.cells[cell] as SweepPlan['cells'][number]
  const { unit, factor } = tableUnitOf(plan.measure.outcomes[outcome], scenario)
  const missed = valuesByTrial(found, cell, 'residue')
  const unitMs = unit === 'rounds' ? scenario.params.roundMs : factor
  return valuesByTrial(found, cell, outcome).map((value, trial) =>
    missed[trial] ? null : value && value * unitMs,
  )
}

/** Compares the two sides' times. Returns the sign test, the faster side, the means, the sentence and the chart. */
function gainOf(results: Results, outcome: string, raced: RacedPlan, t: Messages) {
  const { goal, names, scenarios } = raced
  const { answer, bars } = t.race
  const text = findingsIn(t)
  const times = mapBoth(SIDES, (side) => timesOf(results, outcome, side))
  const test = judgePairs(...times)
  const finished = mapBoth(times, (runs) => runs.filter((ms) => typeof ms === 'number'))
  // The means are rounded first, so that the gap is the difference of the figures on the bars.
  const { stepMs, describe } = timeFormatOf(raced, t)
  const meansMs = mapBoth(finished, (runs) =>
    runs.length > 0 ? stepMs * Math.round(Number(mean(runs)) / stepMs) : null,
  )

  const slower = higherSideOf(test)
  const barelyDiffers = slower !== null && isSlight(...times)
  const faster = slower === null || barelyDiffers ? null : otherSide(slower)
  const areAllFinished = finished.every(({ length }) => length === test.pairs)
  const gapMs =
    faster !== null && areAllFinished ? Number(meansMs[otherSide(faster)]) - Number(meansMs[faster]) : 0
  const isOtherProtocol = scenarios[0].protocol !== scenarios[1].protocol
  const sentenceOf = (): string => {
    if (test.kind === 'too-few-runs') return text.tooFew(MIN_PAIRS)
    if (barelyDiffers) return text.raced.barelyChanges(...names, goal)
    if (faster !== null)
      return describeWin(names[faster], goal, gapMs > 0 ? describe(gapMs) : '', isOtherProtocol, t)
    if (meansMs.every((ms) => ms === null)) return text.raced.noneFinished
    return test.lower + test.higher === 0 ? answer.tie : text.raced.notClearlyFaster
  }
  const finishedIn = (side: Side) => ({ count: finished[side].length, side: names[side] })
  const { lower, higher, pairs } = test
  const tally =
    lower === higher
      ? text.even(lower, pairs)
      : text.raced.sooner(names[lower > higher ? 1 : 0], tallyOf(test, t))
  const chart: BarChart = {
    figure: 'time',
    title: bars.titles[goal],
    bars: mapBoth(
      meansMs,
      (ms): Bar =>
        ms === null ? { value: 0, text: bars.never, isOpen: true } : { value: ms, text: describe(ms) },
    ),
    tally: compact([
      lower + higher > 0 && tally,
      !areAllFinished && text.finish(finishedIn(0), finishedIn(1), test.pairs),
    ]).join(t.steps.space),
  }
  return { test, faster, meansMs, sentence: sentenceOf(), chart }
}

/**
 * Says how many runs had an event such as a false positive, because a mean can come from a single burst. Returns
 * nothing if most runs of either side had one.
 */
function describeEvents(results: Results, outcome: string, names: Both<string>, t: Messages): string[] {
  const { happenedIn, runs } = findingsIn(t)
  const { trials } = results.plan
  const counts = SIDES.map((side) => runsWithEvents(results, outcome, side) ?? trials)
  if (counts.some((count) => count > trials / 2)) return []
  if (counts.every((count) => count === 0)) return [happenedIn([runs(0, 2 * trials)])]
  return [
    happenedIn(counts.map((count, side) => measureIn(t).valueAt(runs(count, trials), names[side] as string))),
  ]
}
