/**
 * Turns events and scheduled faults into log lines.
 *
 * Between two major events, false positives share a line, and so do refutations and recoveries,
 * so a partition of twelve nodes is one expandable line instead of 72. Events about one node, or by one node,
 * get their own line. Suspicions across a cut link are not false positives and are grouped separately.
 *
 * Read in order, the lines end in the present state: the last line about a belief holds its latest change.
 */

import { type ClusterEvent, isMajorEvent } from './cluster-event.ts'
import type { FaultEvent } from './fault-events.ts'

/** Any event in the log. */
export type LogEvent = ClusterEvent | FaultEvent

/** An event that can occur in large numbers. */
export type MinorEvent = Extract<
  ClusterEvent,
  { readonly kind: 'false-alarm' | 'declared' | 'refuted' | 'recovered' }
>

/** An observer's belief about a node changed. */
export type BeliefEvent = Pick<MinorEvent, 'tick' | 'node' | 'observer'>

/** One log line: a non-empty list of events in tick order. */
export type EventGroup = readonly [LogEvent, ...LogEvent[]]

type MinorLine = readonly [MinorEvent, ...MinorEvent[]]

/** Groups events into lines, ordered by their first events. */
export function groupEvents(
  items: readonly LogEvent[],
  isCutOff: (judgement: BeliefEvent) => boolean = () => false,
): readonly EventGroup[] {
  const lines: EventGroup[] = []
  let minor: MinorEvent[] = []
  const close = (): void => {
    const [recoveries, ...revivals] = [undefined, 'down', 'paused'].map((stopped) =>
      minor.filter((item) => item.kind === 'recovered' && item.stopped === stopped),
    )
    const refutations = minor.filter(({ kind }) => kind === 'refuted')
    const suspicions = minor.filter(({ kind }) => kind !== 'recovered' && kind !== 'refuted')
    const apart: MinorEvent[] = []
    const alarms: MinorEvent[] = []
    for (const item of suspicions) {
      if (isCutOff(item)) apart.push(item)
      else alarms.push(item)
    }
    // Sort by index, since many events can share a tick.
    const byStart = ([one]: MinorLine, [other]: MinorLine): number =>
      minor.indexOf(one) - minor.indexOf(other)
    const grouped = [apart, alarms, refutations, recoveries ?? [], ...revivals].flatMap(group).sort(byStart)
    lines.push(...splitOffLatest(grouped, minor).sort(byStart))
    minor = []
  }
  for (const item of items) {
    if (isMinorEvent(item)) minor.push(item)
    else {
      close()
      lines.push([item])
    }
  }
  close()
  return lines
}

/**
 * A belief that changes back and forth has its latest change in an early line, where a later line would seem to undo
 * it. Such changes move to lines of their own, each of which begins after the line that it corrects.
 */
function splitOffLatest(lines: readonly MinorLine[], events: readonly MinorEvent[]): MinorLine[] {
  if (lines.length < 2) return [...lines]
  const latest = new Map<number, MinorEvent>()
  for (const item of events) latest.set(entryOf(item), item)
  const lastLines = new Map<number, number>()
  for (const [index, line] of lines.entries()) for (const item of line) lastLines.set(entryOf(item), index)
  return lines.flatMap((line, index) => {
    const parts = lines.map((): MinorEvent[] => [])
    for (const item of line) {
      const entry = entryOf(item)
      parts[latest.get(entry) === item ? (lastLines.get(entry) as number) : index]?.push(item)
    }
    return parts.flatMap(lineOf)
  })
}

/** No cluster has this many nodes. */
const ENTRY_STRIDE = 16_384

/** Identifies the member list entry that an event changes. */
export function entryOf({ observer, node }: BeliefEvent): number {
  return observer * ENTRY_STRIDE + node
}

/** Whether an event may share its line. */
export function isMinorEvent(item: LogEvent): item is MinorEvent {
  return 'observer' in item && !isMajorEvent(item)
}

/** More lines than this are collapsed into one. */
const MAX_LINES = 2

/** Groups events of one kind by node or by observer, or into a single line if that needs too many. */
function group(items: readonly MinorEvent[]): readonly MinorLine[] {
  const lines: MinorLine[] = []
  let rest = items
  while (rest.length > 0 && lines.length < MAX_LINES) {
    const { whose, node, count } = mostShared(rest)
    // A partition has tens of thousands of events, of which no two lines can hold all.
    if (count * (MAX_LINES - lines.length) < rest.length) break
    lines.push(...lineOf(rest.filter((item) => item[whose] === node)))
    rest = rest.filter((item) => item[whose] !== node)
  }
  return rest.length === 0 ? lines : lineOf(items)
}

/** Returns the most frequent subject or observer; the first on a tie. */
function mostShared(items: readonly MinorEvent[]): {
  whose: 'node' | 'observer'
  node: number
  count: number
} {
  let best = { whose: 'node' as 'node' | 'observer', node: -1, count: 0 }
  for (const whose of ['node', 'observer'] as const) {
    const counts = new Map<number, number>()
    for (const item of items) counts.set(item[whose], (counts.get(item[whose]) ?? 0) + 1)
    for (const [node, count] of counts) if (count > best.count) best = { whose, node, count }
  }
  return best
}

function lineOf(items: readonly MinorEvent[]): readonly MinorLine[] {
  return items.length === 0 ? [] : [items as MinorLine]
}
