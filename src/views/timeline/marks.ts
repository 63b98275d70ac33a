/** Turns a run's events into ranked timeline marks, and lays them out without overlaps. */

import type { Messages } from '../../locales/index.ts'
import { createStore } from '../../session/store.ts'
import { DEAD, STALE, SUSPECT } from '../../sim/core/belief.ts'
import { LEFT } from '../../sim/core/event.ts'
import type { ClusterEvent } from '../../sim/trace/queries/cluster-event.ts'
import { groupEvents, type LogEvent } from '../../sim/trace/queries/event-groups.ts'
import type { IconName } from '../../ui/icon.tsx'
import { exitReasonKey } from '../actual-state.ts'
import { beliefName } from '../beliefs.ts'

export interface TimelineMark {
  readonly key: string
  readonly tick: number
  readonly look: 'alarm' | 'stale' | 'ok' | 'plain'
  readonly icon: IconName
  readonly text: string
  /** Extra text for the tooltip. */
  readonly more?: readonly string[]
  /** Marks with a lower rank are placed first. */
  readonly rank: number
}

/** Marks of this rank or higher are thinned to one per slot. */
const FALSE_POSITIVE_RANK = 4

/** Returns a mark per log line. Retracted false positives get none. */
export function timelineMarks(events: readonly ClusterEvent[], t: Messages): TimelineMark[] {
  const ended = new Map<string, number>()
  for (const item of events)
    if (item.kind === 'down') ended.set(endKey(item), (ended.get(endKey(item)) ?? 0) + 1)
  return groupEvents(events).flatMap(([first, ...more], i) => {
    // Nodes that end together get one mark, at the first of them.
    const together = first.kind === 'down' ? (ended.get(endKey(first)) ?? 0) : 1
    if (first.kind === 'down') ended.delete(endKey(first))
    if (together === 0) return []
    const content =
      more.length === 0 ? eventMark(first, t, together) : falsePositivesMark([first, ...more], t)
    return content === null ? [] : [{ ...content, key: `${i} ${first.kind}`, tick: first.tick }]
  })
}

const endKey = ({ tick, reason }: { readonly tick: number; readonly reason: number }): string =>
  `${tick} ${reason}`

/** Nobody believes the node alive, but all or some may only suspect it, which is no detection yet. */
export function isSuspicion(item: LogEvent): boolean {
  return item.kind === 'all-noticed' && (item.to === SUSPECT || item.to === null)
}

type MarkContent = Omit<TimelineMark, 'key' | 'tick'>

function falsePositivesMark(items: readonly LogEvent[], { transport }: Messages): MarkContent | null {
  const nodes = new Set(items.flatMap((item) => (item.kind === 'false-alarm' ? [item.node] : [])))
  const [node] = nodes
  if (node === undefined) return null
  const text = nodes.size === 1 ? transport.falseAlarm(node) : transport.falseAlarms(nodes.size)
  return { look: 'stale', icon: 'alarm', text, rank: FALSE_POSITIVE_RANK }
}

function eventMark(item: LogEvent, t: Messages, together: number): MarkContent | null {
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
      // The removal of a member that all had already marked stale needs no mark.
      if (item.kind === 'all-declared' && item.to !== DEAD) return null
      const text = transport.allNoticed(item.node, item.to === null ? null : beliefName(item.to))
      const rank = item.to === SUSPECT ? 3 : 2
      if (item.wrongly) return { look: 'stale', icon: 'alarm', text, rank }
      if (isSuspicion(item)) return { look: 'stale', icon: 'eye', text, rank }
      return { look: 'ok', icon: 'check', text, rank }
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
      return falsePositivesMark([item], t)
    case 'agreed':
      return { look: 'ok', icon: 'check', text: transport.agreed, rank: 3 }
    default:
      return null
  }
}

export interface PlacedMark extends TimelineMark {
  readonly x: number
  /** The text, if it fits. */
  readonly label: string
  /** The number of other marks that this one stands for. */
  readonly hidden: number
}

export interface MarkConstraints {
  readonly width: number
  readonly spanTicks: number
  /** Half the width of a mark without its label, in pixels. */
  readonly halfWidth: number
  /** Returns a label's width in pixels. */
  measure(text: string): number
}

const GAP_PX = 8

/** Places the marks by rank and counts those that do not fit. Labels then get the remaining space. */
export function layoutMarks(
  marks: readonly TimelineMark[],
  constraints: MarkConstraints,
): readonly PlacedMark[] {
  const placed: PlacedMark[] = []
  for (const mark of dedupe(marks, constraints).sort((a, b) => a.rank - b.rank || a.tick - b.tick)) {
    const x = (mark.tick / constraints.spanTicks) * constraints.width
    const bare = { ...mark, x, label: '', hidden: 0 }
    if (fits(bare, placed, constraints)) placed.push(bare)
    else countNearest(placed, x)
  }
  return placed.map((bare) => {
    const labelled = { ...bare, label: bare.text }
    const others = placed.filter((other) => other !== bare)
    return fits(labelled, others, constraints) ? labelled : bare
  })
}

function fits(mark: PlacedMark, others: readonly PlacedMark[], constraints: MarkConstraints): boolean {
  const { width, halfWidth } = constraints
  const end = endOf(mark, constraints)
  if (mark.label !== '' && end > width + 2 * GAP_PX) return false
  return others.every(
    (other) => end <= other.x - halfWidth || mark.x - halfWidth >= endOf(other, constraints),
  )
}

function endOf({ x, label }: PlacedMark, { halfWidth, measure }: MarkConstraints): number {
  return x + halfWidth + (label === '' ? 0 : 2 + measure(label)) + GAP_PX
}

/** Keeps one false positive mark per slot, because a run can have thousands. */
function dedupe(
  marks: readonly TimelineMark[],
  { width, spanTicks, halfWidth }: MarkConstraints,
): TimelineMark[] {
  const unique = new Map<string, TimelineMark>()
  for (const mark of marks) {
    const place = Math.floor(((mark.tick / spanTicks) * width) / (2 * halfWidth))
    const key = mark.rank < FALSE_POSITIVE_RANK ? mark.key : `${place}`
    if (!unique.has(key)) unique.set(key, mark)
  }
  return [...unique.values()]
}

function countNearest(placed: PlacedMark[], x: number): void {
  let nearest = 0
  placed.forEach((place, i) => {
    if (Math.abs(place.x - x) < Math.abs((placed[nearest] as PlacedMark).x - x)) nearest = i
  })
  const place = placed[nearest]
  if (place) placed[nearest] = { ...place, hidden: place.hidden + 1 }
}

export const extraMarks = createStore<{ readonly marks: readonly TimelineMark[] }>({ marks: [] })
