/**
 * Turns a `Race` into sentences and bars: the gain (which run is faster), the price (which run costs more) and each
 * run's standing. Views get the answer from `read-answer.ts`, which adapts it to the question.
 */
import type { Messages } from '../../locales/index.ts'
import { describeDetectionTime } from '../figures/detection.ts'
import { describeCount, NO_VALUE } from '../figures/figure.ts'
import type { Price } from './costs.ts'
import { describeCost, describePrice, type WeighedPrice, weighPrice } from './price.ts'
import { isOver, type Subject } from './progress.ts'
import { type Both, mapBoth, type Race, type RunResult, type Side } from './race.ts'

export interface Answer {
  /** The sentence that says which run is faster, or how the race stands. Null until the update has been written. */
  readonly gain: string | null
  /** The sentence that compares the runs' costs; null until they are known. */
  readonly price: string | null
  readonly charts: readonly BarChart[]
}

/** A pair of bars that compares one figure of the two runs. */
export interface BarChart {
  readonly figure: 'time' | Price
  readonly title: string
  readonly bars: Both<Bar>
  /** For an experiment: a sentence that says how many pairs of runs agree with the bars. */
  readonly tally?: string
}

export interface Bar {
  readonly value: number
  readonly text: string
  /** Set while the run has not finished, so that its value is only a lower bound. */
  readonly isOpen?: boolean
}

/** A run's status in the race, such as "3 of 7 have detected n2". It is shown in the run's heading. */
export interface Standing {
  readonly text: string
  readonly falsePositives: string | null
}

/** Returns each run's formatted time; null until that run has finished. */
function describeTimes({ subject, results, roundMs }: Race, t: Messages): Both<string | null> {
  return mapBoth(results, ({ progress }) => {
    const ms = progress?.ms ?? null
    if (ms === null) return null
    if (subject?.goal !== 'spread') return describeDetectionTime(ms, t)
    return roundMs === null ? t.format.exactSeconds(ms) : t.race.rounds(ms / roundMs)
  })
}

/**
 * Whether verdicts from before the crash have shortened a run's time. Where each node has its own timer, one early
 * verdict does not speed up the others, so it counts only if their timers had nearly run out too.
 */
function hadHeadStart({ progress, detection }: RunResult, subject: Subject | null): boolean {
  if (progress?.ms === 0) return true
  const headStart = subject?.goal === 'detect' ? detection?.headStart : null
  return headStart === 'partlyGivenUp' || headStart === 'partlyStale'
}

/**
 * Returns the winning side, or `tie` if the formatted times are equal. The outcome is `open` while neither run has
 * finished, and `void` if either run had a head start.
 */
function outcomeOf(race: Race, t: Messages): Side | 'tie' | 'void' | 'open' {
  const [here, there] = mapBoth(race.results, ({ progress }) => progress?.ms ?? Number.POSITIVE_INFINITY)
  const times = describeTimes(race, t)
  if (race.results.some((result) => hadHeadStart(result, race.subject))) return 'void'
  if (times[0] === times[1]) return times[0] === null ? 'open' : 'tie'
  return here < there ? 0 : 1
}

/** Returns the gain, the price and their charts. `wanted` is the cost that the question compares. */
export function answerOf(race: Race, names: Both<string>, wanted: Price, t: Messages): Answer {
  const { subject, results, rounds } = race
  const outcome = outcomeOf(race, t)
  const weighed = weighPrice(
    wanted,
    mapBoth(results, ({ costs }) => costs),
  )
  // Hide the price until the gain is known, since the price sentence refers to the result.
  const isUndecided =
    subject !== null && outcome === 'open' && !results.every(({ progress }) => isOver(progress))
  const faster = typeof outcome === 'number' ? outcome : null
  const isStillSent = mapBoth(results, ({ progress }) => progress?.isStillSent === true)
  const { bars, ...chart } = priceChart(weighed, rounds, t)
  const prices = { ...chart, bars: mapBoth(bars, (bar, side) => ({ ...bar, isOpen: isStillSent[side] })) }
  const price = isStillSent.includes(true)
    ? t.race.answer.stillSent
    : describePrice(weighed, names, faster, t)
  return {
    gain: describeGain(race, names, t),
    price: isUndecided ? null : price,
    charts: [...gainCharts(race, t), prices],
  }
}

function describeGain(race: Race, names: Both<string>, t: Messages): string | null {
  const { answer } = t.race
  const { subject, results } = race
  if (subject === null) return answer.noRace
  // The update has not been written yet, or its rounds are no longer in memory.
  if (results.every(({ progress }) => progress === null)) return null
  const { goal, node } = subject
  const outcome = outcomeOf(race, t)
  if (outcome === 'void') {
    const early = ([0, 1] as const).filter((side) => hadHeadStart(results[side], subject))
    const earlyNames = t.format.list(early.map((side) => names[side]))
    if (goal === 'forget') return answer.notListed(earlyNames, node)
    const hadAll = early.every((side) => results[side].progress?.ms === 0)
    return (hadAll ? answer.alreadyDead : answer.partlyDead)(earlyNames, node)
  }
  if (outcome === 'tie') return answer.tie
  if (outcome !== 'open') return describeWin(names[outcome], goal, '', race.isOtherProtocol, t)
  const areBothOver = results.every(({ progress }) => isOver(progress))
  return areBothOver ? answer.abandoned[goal](node) : answer.open[goal](node)
}

/**
 * Returns the sentence that names the winner. `by` is the formatted margin, or empty. Between two protocols, the
 * detection time depends on their timeouts, so the sentence mentions those.
 */
export function describeWin(
  name: string,
  goal: Subject['goal'],
  by: string,
  isOtherProtocol: boolean,
  t: Messages,
): string {
  const { answer } = t.race
  const clause = answer.sooner[goal](by)
  return isOtherProtocol && goal === 'detect' ? answer.withTimeouts(name, clause) : answer.with(name, clause)
}

function gainCharts(race: Race, t: Messages): BarChart[] {
  const { subject, results } = race
  if (subject === null) return []
  const { titles, unfinished, never } = t.race.bars
  const times = describeTimes(race, t)
  const bars = mapBoth(results, ({ progress }, side): Bar => {
    if (progress === null) return { value: 0, text: NO_VALUE }
    if (progress.ms !== null) return { value: progress.ms, text: times[side] as string }
    // Nobody can detect the crash of a node that nobody knows.
    if (progress.total === 0) return { value: 0, text: NO_VALUE }
    return { value: progress.elapsedMs, text: progress.isAbandoned ? never : unfinished, isOpen: true }
  })
  return [{ figure: 'time', title: titles[subject.goal], bars }]
}

/** Returns the bars of the price. False positives are a total since the start, so their title includes `rounds`. */
export function priceChart({ price, values }: WeighedPrice, rounds: number | null, t: Messages): BarChart {
  const { titles, inRounds } = t.race.bars
  return {
    figure: price,
    title: price === 'falsePositives' && rounds ? inRounds(titles[price], rounds) : titles[price],
    bars: mapBoth(values, (value) => ({ value: value ?? 0, text: describeCost(value, t) })),
  }
}

/** Returns each run's status for its heading; null until its race has begun. */
export function standingsOf(race: Race, t: Messages): Both<Standing | null> {
  const { standing } = t.race
  const { subject, results } = race
  const outcome = outcomeOf(race, t)
  const times = describeTimes(race, t)
  return mapBoth(results, ({ progress, detection, falsePositives }, side) => {
    if (subject === null || progress === null) return null
    const { goal, node } = subject
    const { count, total, ms, isAbandoned } = progress
    const time = times[side]
    const describe = (): string => {
      const suspicious = goal === 'detect' && !isAbandoned && count === 0 && detection?.counts?.suspicious
      if (suspicious) return standing.suspecting(suspicious, total, node)
      if (time === null) return (isAbandoned ? standing.abandoned : standing.open)[goal](count, total, node)
      if (ms === 0) return standing.already
      if (outcome === 'void') return standing.finished(time)
      if (outcome === 'tie') return standing.tied(time)
      return outcome === side ? standing.first(time) : standing.second(time)
    }
    // Show false positives next to a detection time, because a fast run may owe its win to a risky timeout. They are
    // irrelevant to the other goals.
    const falsePositiveCount = goal === 'detect' ? (falsePositives?.givenUp ?? 0) : 0
    return {
      text: describe(),
      falsePositives:
        falsePositiveCount > 0
          ? t.race.falsePositives(describeCount(falsePositiveCount, t), falsePositiveCount)
          : null,
    }
  })
}
