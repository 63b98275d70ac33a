/**
 * News at the grain at which they are told. Between two events that matter, all false alarms are one line, and so are all
 * that were taken back; a partition of a dozen nodes is then one line that opens, and not seventy-two. Where they
 * are about one node, or by one, they have a line of their own. Who is cut off from whom he doubts raises no false alarm,
 * and so is told apart.
 */
import type { FaultNews } from './fault-news.ts'
import { isLasting, type News } from './news.ts'

/** Whatever is told. */
export type NewsItem = News | FaultNews

/** A piece of news of which there may be very many at once. */
export type PassingNews = Extract<News, { readonly kind: 'false-alarm' | 'declared' | 'recovered' }>

/** That somebody judged another. */
export type JudgementNews = Pick<PassingNews, 'tick' | 'node' | 'observer'>

/** What is told at once, in the order of the ticks; never nothing. */
export type NewsLine = readonly [NewsItem, ...NewsItem[]]

type PassingLine = readonly [PassingNews, ...PassingNews[]]

/** The news as lines, in the order of their first items. */
export function linesOf(
  items: readonly NewsItem[],
  isCutOff: (judgement: JudgementNews) => boolean = () => false,
): readonly NewsLine[] {
  const lines: NewsLine[] = []
  let passing: PassingNews[] = []
  const close = (): void => {
    const recoveries = passing.filter(({ kind }) => kind === 'recovered')
    const doubts = passing.filter(({ kind }) => kind !== 'recovered')
    const apart = new Set(doubts.filter(isCutOff))
    const alarms = doubts.filter((item) => !apart.has(item))
    // By place and not by tick, for much may happen at one tick.
    const placeOf = ([first]: PassingLine): number => passing.indexOf(first)
    const told = [[...apart], alarms, recoveries].flatMap(gathered)
    lines.push(...told.sort((a, b) => placeOf(a) - placeOf(b)))
    passing = []
  }
  for (const item of items) {
    if (isPassing(item)) passing.push(item)
    else {
      close()
      lines.push([item])
    }
  }
  close()
  return lines
}

/** Whether a piece of news may share its line. */
export function isPassing(item: NewsItem): item is PassingNews {
  return 'observer' in item && !isLasting(item)
}

/** More lines than these are told as one. */
const MOST_LINES = 2

/** Judgements of one kind as few lines: each is about one node, or by one node, or else all are one line. */
function gathered(items: readonly PassingNews[]): readonly PassingLine[] {
  const lines: PassingLine[] = []
  let rest = items
  while (rest.length > 0 && lines.length < MOST_LINES) {
    const { whose, node } = mostShared(rest)
    lines.push(...lineOf(rest.filter((item) => item[whose] === node)))
    rest = rest.filter((item) => item[whose] !== node)
  }
  return rest.length === 0 ? lines : lineOf(items)
}

/** The node that most of them are about, or by; of several the one that comes first. */
function mostShared(items: readonly PassingNews[]): { whose: 'node' | 'observer'; node: number } {
  let most = { whose: 'node' as 'node' | 'observer', node: -1, count: 0 }
  for (const whose of ['node', 'observer'] as const) {
    const counts = new Map<number, number>()
    for (const item of items) counts.set(item[whose], (counts.get(item[whose]) ?? 0) + 1)
    for (const [node, count] of counts) if (count > most.count) most = { whose, node, count }
  }
  return most
}

function lineOf(items: readonly PassingNews[]): readonly PassingLine[] {
  const [first, ...more] = items
  return first === undefined ? [] : [[first, ...more]]
}
