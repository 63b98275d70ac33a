/** Says who has won a race, and at what price. Every number in it is also in the table. */
import type { Messages } from '../../locales/index.ts'
import { describeDetectionTime } from '../figures/detection.ts'
import { compact, describeCount, NO_VALUE } from '../figures/figure.ts'
import { RATES } from '../traffic.ts'
import { isOver } from './progress.ts'
import { type Both, mapBoth, type Race } from './race.ts'

type Side = 0 | 1

export interface Answer {
  /** The result; null without a race. */
  readonly lead: string | null
  readonly details: readonly string[]
}

/** How a run stands, for the heading of its picture. */
export interface Standing {
  readonly text: string
  readonly falsePositives: string | null
}

/** Traffic varies by chance, so a smaller ratio is not called a difference. */
const MIN_TRAFFIC_RATIO = 1.25

/** Each run's time as the page shows it; null until it has finished. */
function describeTimes({ subject, results, roundMs }: Race, t: Messages): Both<string | null> {
  return mapBoth(results, ({ progress }) => {
    const ms = progress?.ms ?? null
    if (ms === null) return null
    if (subject?.goal !== 'spread') return describeDetectionTime(ms, t)
    return roundMs === null ? t.format.exactSeconds(ms) : t.race.rounds(ms / roundMs)
  })
}

/** The time that each run took or, until it has finished, how many nodes it has reached. */
export function describeProgress(race: Race, t: Messages): Both<string> {
  const times = describeTimes(race, t)
  return mapBoth(race.results, ({ progress }, side) => {
    if (progress === null || progress.total === 0) return NO_VALUE
    const time = times[side]
    if (time === null || progress.ms === 0) return t.clusterStatus.upOf(progress.count, progress.total)
    return t.race.rows.allIn(time)
  })
}

/** Times that read the same are a tie. A run that had given the node up before it crashed has not won anything. */
function outcomeOf(race: Race, t: Messages): Side | 'tie' | 'void' | 'open' {
  const [here, there] = mapBoth(race.results, ({ progress }) => progress?.ms ?? Number.POSITIVE_INFINITY)
  const times = describeTimes(race, t)
  if (here === 0 || there === 0) return 'void'
  if (times[0] === times[1]) return times[0] === null ? 'open' : 'tie'
  return here < there ? 0 : 1
}

export function answerOf(race: Race, names: Both<string>, t: Messages): Answer {
  const { answer } = t.race
  const { subject, results } = race
  if (subject === null)
    return { lead: null, details: [answer.noRace, ...describeCosts(race, names, null, t)] }
  const { goal, node } = subject
  const outcome = outcomeOf(race, t)
  const times = describeTimes(race, t)
  if (outcome === 'void') {
    const early = names.filter((_, side) => results[side]?.progress?.ms === 0)
    const already = goal === 'forget' ? answer.notListed : answer.alreadyDead
    return { lead: answer.noWinner, details: [already(t.format.list(early), node)] }
  }
  if (outcome === 'tie')
    return { lead: answer.tie(times[0] as string), details: describeCosts(race, names, null, t) }
  if (outcome === 'open') {
    // The update has not been written yet, or its rounds are no longer in memory.
    if (results.every(({ progress }) => progress === null)) return { lead: null, details: [] }
    if (!results.every(({ progress }) => isOver(progress)))
      return { lead: answer.open[goal](node), details: [] }
    return { lead: answer.abandoned[goal](node), details: describeCosts(race, names, null, t) }
  }
  const time = times[outcome] as string
  const otherTime = times[otherSide(outcome)]
  const won = answer.won[goal](names[outcome])
  const lead = otherTime === null ? answer.after(won, time) : answer.against(won, time, otherTime)
  return { lead, details: describeCosts(race, names, outcome, t) }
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
    const mistakes = falsePositives?.givenUp ?? 0
    return {
      text: describe(),
      falsePositives: mistakes > 0 ? t.race.falsePositives(describeCount(mistakes, t), mistakes) : null,
    }
  })
}

/** One sentence for each run that has paid more in some way, beginning with the winner, or one that says that neither has. */
function describeCosts(race: Race, names: Both<string>, winner: Side | null, t: Messages): string[] {
  const { answer } = t.race
  const { results, price } = race
  const sides: readonly Side[] = winner === 1 ? [1, 0] : [0, 1]
  const differences = sides.flatMap((side) => {
    const costs = extraCostsOf(race, side, t)
    if (costs.length === 0) return []
    return side === winner ? answer.winnerPaid(costs) : answer.paid(names[side], costs)
  })
  const isTrafficKnown = results.every(({ traffic }) => typeof traffic?.[price] === 'number')
  if (differences.length > 0 || !isTrafficKnown) return differences
  const [here, there] = mapBoth(results, ({ falsePositives }) => falsePositives?.givenUp ?? null)
  if (here === null || there === null) return [answer.level.traffic]
  return [here === 0 ? answer.level.noMistakes : answer.level.sameMistakes]
}

function extraCostsOf({ results, price }: Race, side: Side, t: Messages): string[] {
  const { costs } = t.race.answer
  const pair: Both<(typeof results)[Side]> = [results[side], results[otherSide(side)]]
  const [mistakes, otherMistakes] = mapBoth(pair, ({ falsePositives }) => falsePositives?.givenUp ?? null)
  // As many messages may still be far more bytes, and the other way round.
  const measures = price === 'messages' ? [price] : [price, ...RATES]
  const [extraTraffic] = measures.flatMap((measure) => {
    const [sent, otherSent] = mapBoth(pair, ({ traffic }) => traffic?.[measure] ?? null)
    const isMore = sent !== null && otherSent !== null && sent > MIN_TRAFFIC_RATIO * otherSent
    return isMore ? costs[measure](describeCount(sent, t), describeCount(otherSent, t)) : []
  })
  const hasMoreMistakes = mistakes !== null && otherMistakes !== null && mistakes > otherMistakes
  return compact([
    hasMoreMistakes &&
      costs.falsePositives(describeCount(mistakes, t), describeCount(otherMistakes, t), mistakes),
    extraTraffic,
  ])
}

function otherSide(side: Side): Side {
  return side === 0 ? 1 : 0
}
