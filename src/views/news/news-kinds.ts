/** The kinds of news as they are shown: what each looks like, and which belong together. */
import { strikes } from '../../trace/questions/fault-news.ts'
import { linesOf, type NewsItem, type NewsLine } from '../../trace/questions/news-lines.ts'
import type { LaterIconName } from '../../ui/later-icon.tsx'
import { faultIcon } from '../fault-icon.ts'

/** What one can ask for when one asks for less than everything. */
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

/** The small picture of a piece of news. */
export function iconOf(item: NewsItem): LaterIconName {
  if (item.kind === 'fault-begun') return faultIcon(item.span.fault)
  return 'wrongly' in item && item.wrongly ? 'alarm' : ICONS[item.kind]
}

/** To which group a piece of news belongs. */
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

/** Which news are wanted: of these groups, and, unless it is null, of this node. */
export interface NewsWish {
  readonly groups: ReadonlySet<NewsGroup>
  readonly node: number | null
}

/** Whether a piece of news is wanted. What concerns all concerns every node. */
export function isWanted(item: NewsItem, { groups, node }: NewsWish): boolean {
  if (!groups.has(groupOf(item))) return false
  if (node === null || item.kind === 'agreed') return true
  if ('span' in item) return strikes(item.span, node)
  if ('tied' in item && item.tied?.includes(node)) return true
  return item.node === node || ('observer' in item && item.observer === node)
}

/** What a list shows of the news at a position. */
export interface Excerpt {
  /** What happened before the position, the newest first. */
  readonly latest: readonly NewsLine[]
  /** How many more lines there are. */
  readonly older: number
  /** How many pieces of news lie ahead, and the first of those. */
  readonly ahead: number
  readonly next: NewsItem | null
}

/** The wanted news around a position, at most so many lines of those before it. */
export function excerptOf(
  news: readonly NewsItem[],
  tick: number,
  wish: NewsWish,
  most: number,
  toLines: (items: readonly NewsItem[]) => readonly NewsLine[] = linesOf,
): Excerpt {
  const later = news.findIndex((item) => item.tick >= tick)
  const now = later < 0 ? news.length : later
  const ahead = news.slice(now).filter((item) => isWanted(item, wish))
  const lines = toLines(news.slice(0, now)).flatMap((line): readonly NewsLine[] => {
    const [first, ...more] = line.filter((item) => isWanted(item, wish))
    return first === undefined ? [] : [[first, ...more]]
  })
  return {
    latest: lines.slice(-most).reverse(),
    older: Math.max(0, lines.length - most),
    ahead: ahead.length,
    next: ahead[0] ?? null,
  }
}
