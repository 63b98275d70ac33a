/** Answers a comparison's question with one gain and one price. */
import type { Messages } from '../../locales/index.ts'
import { describeDetectionTime } from '../figures/detection.ts'
import { describeCount, NO_VALUE } from '../figures/figure.ts'
import type { Price } from './costs.ts'
import { describeCost, describePrice, type WeighedPrice, weighPrice } from './price.ts'
import { isOver, type Subject } from './progress.ts'
import { type Both, mapBoth, type Race, type RunResult, type Side } from './race.ts'

export interface Answer {
  /** Who is faster, or how the race stands. Null until the update has been written. */
  readonly gain: string | null
  /** What that costs; null until it is known. */
  readonly price: string | null
  readonly charts: readonly BarChart[]
}

/** One figure of both sides. */
export interface BarChart {
  readonly figure: 'time' | Price
  readonly title: string
  readonly bars: Both<Bar>
  /** How many pairs of runs bear it out, in an experiment. */
  readonly tally?: string
}

export interface Bar {
  readonly value: number
  readonly text: string
  /** Set while the run has not finished, so that its value is only a lower bound. */
  readonly isOpen?: boolean
}

/** How a run stands, for the heading of its picture. */
export interface Standing {
  readonly text: string
  readonly falsePositives: string | null
}

/** Each run's time as the page shows it; null until it has finished. */
function describeTimes({ subject, results, roundMs }: Race, t: Messages): Both<string | null> {
  return mapBoth(results, ({ progress }) => {
    const ms = progress?.ms ?? null
    if (ms === null) return null
    if (subject?.goal !== 'spread') return describeDetectionTime(ms, t)
    return roundMs === null ? t.format.exactSeconds(ms) : t.race.rounds(ms / roundMs)
  })
}

/**
 * Whether a run owes its time to verdicts from before the crash. Where each node has its own timer, one early verdict
 * does not speed up the others, so it counts only if their timers had nearly run out too.
 */
function hadGivenUpEarly({ progress, detection }: RunResult, subject: Subject | null): boolean {
  if (progress?.ms === 0) return true
  const headStart = subject?.goal === 'detect' ? detection?.headStart : null
  return headStart === 'partlyGivenUp' || headStart === 'partlyStale'
}

/** Times that read the same are a tie. There is no winner if either run had given the node up early. */
function outcomeOf(race: Race, t: Messages): Side | 'tie' | 'void' | 'open' {
  const [here, there] = mapBoth(race.results, ({ progress }) => progress?.ms ?? Number.POSITIVE_INFINITY)
  const times = describeTimes(race, t)
  if (race.results.some((result) => hadGivenUpEarly(result, race.subject))) return 'void'
  if (times[0] === times[1]) return times[0] === null ? 'open' : 'tie'
  return here < there ? 0 : 1
}

export function answerOf(race: Race, names: Both<string>, wanted: Price, t: Messages): Answer {
  const { subject, results, rounds } = race
  const outcome = outcomeOf(race, t)
  const weighed = weighPrice(
    wanted,
    mapBoth(results, ({ costs }) => costs),
  )
  // A price without its gain would be half an answer.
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
    const early = ([0, 1] as const).filter((side) => hadGivenUpEarly(results[side], subject))
    const earlyNames = t.format.list(early.map((side) => names[side]))
    if (goal === 'forget') return answer.notListed(earlyNames, node)
    const hadAll = early.every((side) => results[side].progress?.ms === 0)
    return (hadAll ? answer.alreadyDead : answer.partlyDead)(earlyNames, node)
  }
  if (outcome === 'tie') return answer.tie
  if (outcome !== 'open') return describeWin(names[outcome], goal, '', race.isOtherProtocol, t)
  return (results.every(({ progress }) => isOver(progress)) ? answer.abandoned : answer.open)[goal](node)
}

/** Which of two protocols detects a crash sooner depends on their timeouts, so the sentence says so. */
export function describeWin(
  name: string,
  goal: Subject['goal'],
  by: string,
  isOtherProtocol: boolean,
  t: Messages,
): string {
  const { answer } = t.race
  return (isOtherProtocol && goal === 'detect' ? answer.withTimeouts : answer.with)(
    name,
    answer.sooner[goal](by),
  )
}

function gainCharts(race: Race, t: Messages): BarChart[] {
  const { subject, results } = race
  if (subject === null) return []
  const { titles, unfinished, never } = t.race.bars
  const times = describeTimes(race, t)
  const bars = mapBoth(results, ({ progress }, side): Bar => {
    if (progress === null) return { value: 0, text: NO_VALUE }
    if (progress.ms !== null) return { value: progress.ms, text: times[side] as string }
    return { value: progress.elapsedMs, text: progress.isAbandoned ? never : unfinished, isOpen: true }
  })
  return [{ figure: 'time', title: titles[subject.goal], bars }]
}

/** False positives are counted from the start of a run, so their title says for how many `rounds`. */
export function priceChart({ price, values }: WeighedPrice, rounds: number | null, t: Messages): BarChart {
  const { titles, inRounds } = t.race.bars
  return {
    figure: price,
    title: price === 'falsePositives' && rounds ? inRounds(titles[price], rounds) : titles[price],
    bars: mapBoth(values, (value) => ({ value: value ?? 0, text: describeCost(value, t) })),
  }
}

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
    // A reckless run must not be crowned without its mistakes. They have nothing to do with spreading an update.
    const mistakes = goal === 'detect' ? (falsePositives?.givenUp ?? 0) : 0
    return {
      text: describe(),
      falsePositives: mistakes > 0 ? t.race.falsePositives(describeCount(mistakes, t), mistakes) : null,
    }
  })
}
