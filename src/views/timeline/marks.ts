/** Marks on the time line: what happened when, and what matters most of it. */
import { DEAD, STALE, SUSPECT } from '../../core/belief.ts'
import { LEFT } from '../../core/event.ts'
import type { LaterMessages } from '../../locales/index.ts'
import type { News } from '../../trace/questions/news.ts'
import { linesOf, type NewsItem } from '../../trace/questions/news-lines.ts'
import type { LaterIconName } from '../../ui/later-icon.tsx'
import { nameOf } from '../beliefs-shown.ts'
import { endOf } from '../moment.ts'

export interface TimelineMark {
  readonly key: string
  readonly tick: number
  readonly look: 'alarm' | 'stale' | 'ok' | 'plain'
  readonly icon: LaterIconName
  readonly text: string
  /** What there is to be said beside the text, for whoever points at it. */
  readonly more?: readonly string[]
  /** The lower, the sooner it gets its place. */
  readonly rank: number
}

/** From this rank on, one mark is enough in a place where many would say the like. */
export const FALSE_ALARM_RANK = 4

/** What the news say on the time line, a mark for each line of them. That an alarm was taken back is not told there. */
export function marksOfNews(news: readonly News[], words: LaterMessages): TimelineMark[] {
  return linesOf(news).flatMap(([first, ...more], i) => {
    const sign = more.length === 0 ? sayNews(first, words) : sayAlarms([first, ...more], words)
    return sign === null ? [] : [{ ...sign, key: `${i} ${first.kind}`, tick: first.tick }]
  })
}

type Sign = Omit<TimelineMark, 'key' | 'tick'>

/** Several false alarms, which have a line of their own. */
function sayAlarms(items: readonly NewsItem[], { transport }: LaterMessages): Sign | null {
  const nodes = new Set(items.flatMap((item) => (item.kind === 'false-alarm' ? [item.node] : [])))
  const [node] = nodes
  if (node === undefined) return null
  const text = nodes.size === 1 ? transport.falseAlarm(node) : transport.falseAlarms(nodes.size)
  return { look: 'stale', icon: 'alarm', text, rank: FALSE_ALARM_RANK }
}

function sayNews(item: NewsItem, { ends, happened, transport, views }: LaterMessages): Sign | null {
  switch (item.kind) {
    case 'down': {
      const text = transport.ended(item.node, ends[endOf(item.reason)])
      return { look: item.reason === LEFT ? 'plain' : 'alarm', icon: 'cross', text, rank: 0 }
    }
    case 'up':
      return { look: 'plain', icon: 'reset', text: transport.restarted(item.node), rank: 1 }
    case 'froze':
      return { look: 'plain', icon: 'pause', text: transport.froze(item.node), rank: 1 }
    case 'goes-on':
      return { look: 'plain', icon: 'play', text: transport.goesOn(item.node), rank: 1 }
    case 'all-noticed':
    case 'all-declared': {
      // That all have deleted what all held stale is too much for a line.
      if (item.kind === 'all-declared' && item.to !== DEAD) return null
      const text = transport.allNoticed(item.node, item.to === null ? null : nameOf(item.to))
      const sign = item.wrongly
        ? ({ look: 'stale', icon: 'alarm' } as const)
        : ({ look: 'ok', icon: 'check' } as const)
      return { ...sign, text, rank: item.to === SUSPECT ? 3 : 2 }
    }
    case 'first-noticed':
    case 'declared': {
      if (item.kind === 'declared' && (item.to !== DEAD || item.wrongly)) return null
      if (item.tied) {
        const text = happened.tieMark(item.tied.length, item.node, nameOf(item.to))
        return { look: 'stale', icon: 'eye', text, rank: 3 }
      }
      const text =
        item.to === STALE
          ? transport.firstNoticed(item.node, item.observer)
          : views.believes[nameOf(item.to)](item.observer, item.node)
      return { look: 'stale', icon: 'eye', text, rank: 3 }
    }
    case 'false-alarm':
      return { look: 'stale', icon: 'alarm', text: transport.falseAlarm(item.node), rank: FALSE_ALARM_RANK }
    case 'agreed':
      return { look: 'ok', icon: 'check', text: transport.agreed, rank: 3 }
    default:
      return null
  }
}
