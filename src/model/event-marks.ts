/**
 * Turns a run's events into labels for the timeline, each with a rank that decides which are shown if space
 * is short.
 */

import type { Messages } from '../locales/index.ts'
import { beliefName, DEAD, SUSPECT } from '../sim/core/members/belief.ts'
import { LEFT } from '../sim/core/records/event.ts'
import { clockAt, type TimeBase } from '../sim/core/time/clock.ts'
import type { ClusterEvent } from '../sim/trace/queries/cluster-event.ts'
import { groupEvents, type LogEvent } from '../sim/trace/queries/event-groups.ts'
import type { IconName } from '../ui/icon.tsx'
import { exitReasonKey } from './simulated/actual-state.ts'

export interface TimelineMark {
  readonly key: string
  readonly tick: number
  /** The event that a click shows. */
  readonly event?: LogEvent
  readonly look: 'alarm' | 'suspicion' | 'verdict' | 'ok' | 'plain' | 'target'
  readonly icon: IconName
  readonly text: string
  /** What the timeline shows, if that is less than `text`. A count there would compete with the caption's. */
  readonly brief?: string
  /** Extra text for the tooltip. */
  readonly more?: readonly string[]
  /** Marks with a lower rank are placed first. */
  readonly rank: number
}

/**
 * The rank of false positives. There can be very many, so only one mark of this rank is kept per timeline
 * slot.
 */
export const FALSE_POSITIVE_RANK = 4

/**
 * Returns at most one mark per line of the event log. Nodes that go down together share a mark, and so do
 * their detections. Convergence after mere false positives gets none, because a check mark would present it as a success.
 */
export function timelineMarks(
  events: readonly ClusterEvent[],
  t: Messages,
  timeBase: TimeBase,
): TimelineMark[] {
  const counts = new Map<string | null, number>()
  for (const key of events.map(sharedKey)) counts.set(key, (counts.get(key) ?? 0) + 1)
  return groupEvents(events).flatMap(([first, ...more], i) => {
    // A shared mark is attached to the first of its events.
    const key = sharedKey(first)
    const together = key === null ? 1 : (counts.get(key) ?? 0)
    counts.delete(key)
    if (together === 0) return []
    const content =
      revivalMark([first, ...more], t) ??
      (more.length === 0 ? eventMark(first, t, together, timeBase) : falsePositivesMark([first, ...more], t))
    return content === null ? [] : [{ ...content, key: `${i} ${first.kind}`, tick: first.tick, event: first }]
  })
}

/** Events with the same key share a mark; null if the event has its own. */
function sharedKey(item: LogEvent): string | null {
  if (item.kind === 'down') return `down ${item.tick} ${item.reason}`
  return item.kind === 'all-noticed' && !item.isOnlyPaused && !isSuspicion(item)
    ? `detected ${item.tick}`
    : null
}

/**
 * Whether an `all-noticed` event is only a suspicion: no node believes the member alive, but some or all of
 * them merely suspect it, so the failure does not count as detected yet.
 */
export function isSuspicion(item: LogEvent): boolean {
  return item.kind === 'all-noticed' && (item.to === SUSPECT || item.to === null)
}

type MarkContent = Omit<TimelineMark, 'key' | 'tick'>

/** Marks the entries that come back although their members are not running. */
function revivalMark(items: readonly LogEvent[], { happened }: Messages): MarkContent | null {
  const nodes = new Set(items.flatMap((item) => ('stopped' in item ? [item.node] : [])))
  const [node] = nodes
  if (node === undefined) return null
  return { look: 'alarm', icon: 'undo', text: happened.entryBack(nodes.size, node), rank: 2 }
}

function falsePositivesMark(items: readonly LogEvent[], { transport }: Messages): MarkContent | null {
  const nodes = new Set(items.flatMap((item) => (item.kind === 'false-alarm' ? [item.node] : [])))
  const [node] = nodes
  if (node === undefined) return null
  const areSuspected = items.some((item) => item.kind === 'false-alarm' && item.to === SUSPECT)
  const { one, many, some } = areSuspected ? transport.suspected : transport.presumedDead
  const mark = { look: 'alarm', icon: 'alarm', rank: FALSE_POSITIVE_RANK } as const
  return nodes.size === 1 ? { ...mark, text: one(node) } : { ...mark, text: many(nodes.size), brief: some }
}

function eventMark(item: LogEvent, t: Messages, together: number, timeBase: TimeBase): MarkContent | null {
  const { ends, happened, transport, views } = t
  switch (item.kind) {
    case 'down': {
      const how = ends[exitReasonKey(item.reason)]
      const text = together > 1 ? transport.endedMany(together, how) : transport.ended(item.node, how)
      return { look: item.reason === LEFT ? 'plain' : 'alarm', icon: 'cross', text, rank: 0 }
    }
    case 'up':
      if (item.isFirst) return { look: 'plain', icon: 'plus', text: happened.firstStart(item.node), rank: 1 }
      return { look: 'plain', icon: 'reset', text: transport.restarted(item.node), rank: 1 }
    case 'froze':
      return { look: 'plain', icon: 'pause', text: transport.froze(item.node), rank: 1 }
    case 'resumed':
      return { look: 'plain', icon: 'play', text: transport.resumed(item.node), rank: 1 }
    case 'all-noticed':
    case 'all-declared': {
      // Skip the removal of a member: the timeline already has a mark for when all nodes marked it stale.
      if (item.kind === 'all-declared' && item.to !== DEAD) return null
      const rank = item.to === SUSPECT ? 3 : 2
      if (item.isOnlyPaused && !isSuspicion(item))
        return { look: 'alarm', icon: 'alarm', text: transport.presumedDead.one(item.node), rank }
      const text = transport.allNoticed(item.node, item.to === null ? null : beliefName(item.to))
      if (isSuspicion(item)) return { look: 'suspicion', icon: 'eye', text, rank }
      return {
        look: 'ok',
        icon: 'check',
        text: together > 1 ? transport.allNoticedMany(together) : text,
        rank,
      }
    }
    case 'first-noticed':
    case 'declared': {
      if (item.kind === 'declared' && (item.to !== DEAD || item.wrongly)) return null
      const icon = item.isOnlyPaused ? 'alarm' : 'eye'
      const tone = item.to === SUSPECT ? 'suspicion' : 'verdict'
      const look = item.isOnlyPaused ? 'alarm' : tone
      if (item.tied) {
        const brief = (item.to === SUSPECT ? transport.suspected : transport.presumedDead).one(item.node)
        return { look, icon, text: transport.byFirst(brief, item.tied.length), brief, rank: 3 }
      }
      const text =
        item.to === SUSPECT
          ? views.believes.suspect(item.observer, item.node)
          : transport.firstNoticed(item.node, item.observer)
      return { look, icon, text, rank: 3 }
    }
    case 'false-alarm':
      return falsePositivesMark([item], t)
    case 'agreed':
      if (item.isRecovery) return null
      // Without its time, or in green, the mark would be read as the cluster's present state.
      return { look: 'plain', icon: 'check', text: transport.agreed(clockAt(item.tick, timeBase)), rank: 3 }
    default:
      return null
  }
}
