/** Categorises events, picks their icons, and filters them for the event log. */
import { strikes } from '../../trace/questions/fault-news.ts'
import { linesOf, type NewsItem, type NewsLine } from '../../trace/questions/news-lines.ts'
import type { LaterIconName } from '../../ui/later-icon.tsx'
import { faultIcon } from '../fault-icon.ts'

/** The categories that the log can be filtered by. */
export const NEWS_GROUPS = ['deaths', 'noticed', 'alarms', 'agreed', 'faults'] as const

export type NewsGroup = (typeof NEWS_GROUPS)[number]

const ICONS: Readonly<Record<Exclude<NewsItem['kind'], 'fault-begun'>, LaterIconName>> = {
  down: 'cross',
  up: 'reset',
  'first-noticed': 'eye',
  'all-noticed': 'check',
  declared: 'cross',
  'all-declared': 'check',
  'false-alarm': 'alarm',
  recovered: 'check',
  froze: 'pause',
  'goes-on': 'play',
  agreed: 'check',
  'fault-over': 'check',
}

export function iconOf(item: NewsItem): LaterIconName {
  if (item.kind === 'fault-begun') return faultIcon(item.span.fault)
  return 'wrongly' in item && item.wrongly ? 'alarm' : ICONS[item.kind]
}

export function groupOf(item: NewsItem): NewsGroup {
  switch (item.kind) {
    case 'down':
    case 'up':
    case 'froze':
    case 'goes-on':
      return 'deaths'
    case 'first-noticed':
    case 'all-noticed':
    case 'all-declared':
      return 'noticed'
    case 'declared':
      return item.wrongly ? 'alarms' : 'noticed'
    case 'false-alarm':
    case 'recovered':
      return 'alarms'
    case 'agreed':
      return 'agreed'
    case 'fault-begun':
    case 'fault-over':
      return 'faults'
  }
}

/** Selects events of the given categories and, unless `node` is null, about that node. */
export interface NewsWish {
  readonly groups: ReadonlySet<NewsGroup>
  readonly node: number | null
}

/** Whether an event passes the filter. Cluster-wide events match every node. */
export function isWanted(item: NewsItem, { groups, node }: NewsWish): boolean {
  if (!groups.has(groupOf(item))) return false
  if (node === null || item.kind === 'agreed') return true
  if ('span' in item) return strikes(item.span, node)
  if ('tied' in item && item.tied?.includes(node)) return true
  return item.node === node || ('observer' in item && item.observer === node)
}

/** The part of the log that is shown at a tick. */
export interface Excerpt {
  /** The lines before the tick, newest first. */
  readonly latest: readonly NewsLine[]
  /** The number of older lines left out. */
  readonly older: number
  /** The number of events after the tick, and the first of them. */
  readonly ahead: number
  readonly next: NewsItem | null
}

/** Returns up to `limit` matching lines before `tick`, with counts of the rest. */
export function excerptOf(
  news: readonly NewsItem[],
  tick: number,
  filter: NewsWish,
  limit: number,
  toLines: (items: readonly NewsItem[]) => readonly NewsLine[] = linesOf,
): Excerpt {
  const firstAhead = news.findIndex((item) => item.tick >= tick)
  const now = firstAhead < 0 ? news.length : firstAhead
  const ahead = news.slice(now).filter((item) => isWanted(item, filter))
  const lines = toLines(news.slice(0, now)).flatMap((line): readonly NewsLine[] => {
    const [first, ...more] = line.filter((item) => isWanted(item, filter))
    return first === undefined ? [] : [[first, ...more]]
  })
  return {
    latest: lines.slice(-limit).reverse(),
    older: Math.max(0, lines.length - limit),
    ahead: ahead.length,
    next: ahead[0] ?? null,
  }
}
