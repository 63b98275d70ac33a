/** The feed of the event log: a run's events, merged with the faults that record no event of their own. */
import { useMemo } from 'react'
import { actionLabel } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { faultEventsOf, mergeFaultEvents } from '../../trace/questions/fault-news.ts'
import {
  type EventGroup,
  groupEvents,
  isMinorEvent,
  type LogEvent,
} from '../../trace/questions/news-lines.ts'
import { useMessages } from '../../ui/words.ts'
import { runTimeBase } from '../moment.ts'
import { usePlan } from '../use-run.ts'
import { createPartitionCheck } from './cut-off.ts'
import { describeEvent, describeTransientEvents } from './news-words.ts'
import { useSeenEvents } from './seen-news.ts'

export interface EventFeed {
  /** In tick order, up to the furthest tick shown. */
  readonly items: readonly LogEvent[]
  /** Groups items into log lines. */
  lines(items: readonly LogEvent[]): readonly EventGroup[]
  /** Describes a line as a sentence, without the full stop. */
  describe(line: EventGroup): string
}

/**
 * Returns the feed so far, refreshed a few times a second. The timeline does not use it, because its lanes
 * show the faults.
 */
export function useEventFeed(run: Run): EventFeed {
  const words = useMessages()
  const { news, horizonTick } = useSeenEvents(run)
  const { activeFaults } = usePlan(run)
  const faults = useMemo(() => faultEventsOf(activeFaults), [activeFaults])
  const begun = faults.filter(({ tick }) => tick < horizonTick)
  const isCutOff = createPartitionCheck(run)
  const describe = (line: EventGroup): string => {
    const [item] = line
    const passing = line.filter(isMinorEvent)
    if (isSome(passing)) return describeTransientEvents(passing, passing.every(isCutOff), words)
    if (!('span' in item)) return describeEvent(item, words)
    const what = actionLabel(words.faultWords, item.span.action, runTimeBase(run))
    return item.kind === 'fault-begun' ? what : words.happened.over(what)
  }
  return { items: mergeFaultEvents(begun, news), lines: (items) => groupEvents(items, isCutOff), describe }
}

function isSome<Item>(items: readonly Item[]): items is readonly [Item, ...Item[]] {
  return items.length > 0
}
