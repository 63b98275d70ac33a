/** Turns a run's events into ranked timeline marks. */
import { DEAD, STALE, SUSPECT } from '../../core/belief.ts'
import { LEFT } from '../../core/event.ts'
import type { Messages } from '../../locales/index.ts'
import type { ClusterEvent } from '../../trace/questions/news.ts'
import { groupEvents, type LogEvent } from '../../trace/questions/news-lines.ts'
import type { LazyIconName } from '../../ui/later-icon.tsx'
import { beliefName } from '../beliefs-shown.ts'
import { exitReasonKey } from '../moment.ts'

export interface TimelineMark {
  readonly key: string
  readonly tick: number
  readonly look: 'alarm' | 'stale' | 'ok' | 'plain'
  readonly icon: LazyIconName
  readonly text: string
  /** Extra text for the tooltip. */
  readonly more?: readonly string[]
  /** Marks with a lower rank are placed first. */
  readonly rank: number
}

/** Marks of this rank or higher are thinned to one per slot. */
export const FALSE_POSITIVE_RANK = 4

/** Returns a mark per log line. Retracted false positives get none. */
export function timelineMarks(news: readonly ClusterEvent[], words: Messages): TimelineMark[] {
  return groupEvents(news).flatMap(([first, ...more], i) => {
    const content = more.length === 0 ? eventMark(first, words) : falsePositivesMark([first, ...more], words)
    return content === null ? [] : [{ ...content, key: `${i} ${first.kind}`, tick: first.tick }]
  })
}

type MarkContent = Omit<TimelineMark, 'key' | 'tick'>

/** The mark for a line that groups several false positives. */
function falsePositivesMark(items: readonly LogEvent[], { transport }: Messages): MarkContent | null {
  const nodes = new Set(items.flatMap((item) => (item.kind === 'false-alarm' ? [item.node] : [])))
  const [node] = nodes
  if (node === undefined) return null
  const text = nodes.size === 1 ? transport.falseAlarm(node) : transport.falseAlarms(nodes.size)
  return { look: 'stale', icon: 'alarm', text, rank: FALSE_POSITIVE_RANK }
}

function eventMark(item: LogEvent, { ends, happened, transport, views }: Messages): MarkContent | null {
  switch (item.kind) {
    case 'down': {
      const text = transport.ended(item.node, ends[exitReasonKey(item.reason)])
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
      // The removal of a member that all had already marked stale needs no mark.
      if (item.kind === 'all-declared' && item.to !== DEAD) return null
      const text = transport.allNoticed(item.node, item.to === null ? null : beliefName(item.to))
      const content = item.wrongly
        ? ({ look: 'stale', icon: 'alarm' } as const)
        : ({ look: 'ok', icon: 'check' } as const)
      return { ...content, text, rank: item.to === SUSPECT ? 3 : 2 }
    }
    case 'first-noticed':
    case 'declared': {
      if (item.kind === 'declared' && (item.to !== DEAD || item.wrongly)) return null
      if (item.tied) {
        const text = happened.tieMark(item.tied.length, item.node, beliefName(item.to))
        return { look: 'stale', icon: 'eye', text, rank: 3 }
      }
      const text =
        item.to === STALE
          ? transport.firstNoticed(item.node, item.observer)
          : views.believes[beliefName(item.to)](item.observer, item.node)
      return { look: 'stale', icon: 'eye', text, rank: 3 }
    }
    case 'false-alarm':
      return {
        look: 'stale',
        icon: 'alarm',
        text: transport.falseAlarm(item.node),
        rank: FALSE_POSITIVE_RANK,
      }
    case 'agreed':
      return { look: 'ok', icon: 'check', text: transport.agreed, rank: 3 }
    default:
      return null
  }
}
