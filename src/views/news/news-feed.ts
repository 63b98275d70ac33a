/** The feed of the event log: a run's events, merged with the faults that record no event of their own. */
import { useMemo } from 'react'
import { actionInWords } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { faultNewsOf, merged } from '../../trace/questions/fault-news.ts'
import { isPassing, linesOf, type NewsItem, type NewsLine } from '../../trace/questions/news-lines.ts'
import { useWords } from '../../ui/words.ts'
import { paceOf } from '../moment.ts'
import { usePlan } from '../use-run.ts'
import { cutOffIn } from './cut-off.ts'
import { newsInWords, passingInWords } from './news-words.ts'
import { useSeenNews } from './seen-news.ts'

export interface NewsFeed {
  /** In tick order, up to the furthest tick shown. */
  readonly items: readonly NewsItem[]
  /** Groups items into log lines. */
  lines(items: readonly NewsItem[]): readonly NewsLine[]
  /** Describes a line as a sentence, without the full stop. */
  describe(line: NewsLine): string
}

/**
 * Returns the feed so far, refreshed a few times a second. The timeline does not use it, because its lanes
 * show the faults.
 */
export function useNewsFeed(run: Run): NewsFeed {
  const words = useWords()
  const { news, horizonTick } = useSeenNews(run)
  const { activeFaults } = usePlan(run)
  const faults = useMemo(() => faultNewsOf(activeFaults), [activeFaults])
  const begun = faults.filter(({ tick }) => tick < horizonTick)
  const isCutOff = cutOffIn(run)
  const describe = (line: NewsLine): string => {
    const [item] = line
    const passing = line.filter(isPassing)
    if (isSome(passing)) return passingInWords(passing, passing.every(isCutOff), words)
    if (!('span' in item)) return newsInWords(item, words)
    const what = actionInWords(words.faultWords, item.span.action, paceOf(run))
    return item.kind === 'fault-begun' ? what : words.happened.over(what)
  }
  return { items: merged(begun, news), lines: (items) => linesOf(items, isCutOff), describe }
}

function isSome<Item>(items: readonly Item[]): items is readonly [Item, ...Item[]] {
  return items.length > 0
}
