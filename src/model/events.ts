/** A recording's events, as the event log lists them and the timeline marks them. */
import type { Belief } from '../sim/core/belief.ts'
import type { LogLine } from '../sim/trace/incident.ts'
import type { IconName } from '../ui/icon.tsx'
import type { TimelineMark } from './timeline-marks.ts'

export interface Events {
  /** Whether all are known from the start. Otherwise those after the cursor are not given away. */
  readonly isComplete: boolean
  /** The labels of the categories that the log can be filtered by, by name. */
  readonly categories: Readonly<Record<string, string>>
  /** The members that it can be filtered by, and their names. */
  readonly members: ReadonlyMap<number, string>
  /** Set if filtering by a member also selects it in the views. */
  readonly selection?: readonly [member: number | null, select: (member: number | null) => void]
  readonly words: { readonly member: string; readonly allMembers: string; readonly none: string }
  /** Whether the log has nothing to show at the cursor, whatever the filter. */
  isEmpty(): boolean
  list(filter: EventFilter): EventList
  /** The events that deserve a label on the timeline, with or without those of scheduled actions. */
  marks?(withScheduled: boolean): readonly TimelineMark[]
  /** For events too many and too alike for labels: the pixels at which each kind occurs. */
  strokes?(width: number): ReadonlyMap<StrokeKind, Iterable<number>>
}

/** `skipped` is a shortened gap in the time axis. */
export type StrokeKind = 'dead' | 'removed' | 'suspect' | 'live' | 'signal' | 'skipped'

/** Selects events of the given categories and, unless `node` is null, about that node. */
export interface EventFilter {
  readonly categories: ReadonlySet<string>
  readonly node: number | null
}

/** Lines in order of time. A line is put into words only when it is asked for. */
export interface EventList {
  readonly length: number
  /** How many of them the cursor has passed. */
  readonly reached: number
  line(index: number): EventLine
}

export interface EventLine {
  readonly key: string
  /** The class that colours its icon. */
  readonly kind?: string
  readonly sign: EventSign
  readonly text: string
  readonly time: string
  /** The time in seconds, where `time` is a round. */
  readonly seconds?: string
  /** Where the cursor moves by events: whether it stands at this one, or has yet to reach it. */
  readonly isCurrent?: boolean
  readonly isLater?: boolean
  /** The line in a real log that it was read from. */
  readonly source?: LogLine | undefined
  /** Set if it stands for several events. */
  readonly parts?: Omit<EventList, 'reached'>
  /** Moves the cursor to just after it. */
  go(): void
}

export type EventSign = { readonly icon: IconName } | { readonly belief: Belief }
