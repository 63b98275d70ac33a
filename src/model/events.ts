/** A recording's events, as the event log lists them and the timeline marks them. */
import type { Belief } from '../sim/core/members/belief.ts'
import type { LogLine } from '../sim/trace/incident.ts'
import type { IconName } from '../ui/icon.tsx'
import type { TimelineMark } from './event-marks.ts'

export interface Events {
  /**
   * Whether all events are known in advance, as in real logs. If not, those that the user has not reached
   * stay hidden.
   */
  readonly isComplete: boolean
  /** The categories by which the event log can be filtered, as a map from category name to label. */
  readonly categories: Readonly<Record<string, string>>
  /** The members by which the event log can be filtered, as a map from index to name. */
  readonly members: ReadonlyMap<number, string>
  /**
   * The selected member and its setter. Defined if the log's member filter is tied to the selection in the
   * views.
   */
  readonly selection?: readonly [member: number | null, select: (member: number | null) => void]
  readonly words: { readonly member: string; readonly allMembers: string; readonly none: string }
  /** Whether the log has nothing to show at the cursor, whatever the filter. */
  isEmpty(): boolean
  list(filter: EventFilter): EventList
  /**
   * The events to label on the timeline. `withScheduled` includes those caused directly by a scheduled
   * action.
   */
  marks?(withScheduled: boolean): readonly TimelineMark[]
  /**
   * For real logs, whose events are too many to label: the x positions, in pixels, at which to draw a stroke
   * for each kind of event on a timeline of this width.
   */
  strokes?(width: number): ReadonlyMap<StrokeKind, Iterable<number>>
}

/** The kind of a stroke on the timeline. `skipped` marks a quiet period that the time axis has shortened. */
export type StrokeKind = 'dead' | 'removed' | 'suspect' | 'live' | 'signal' | 'skipped'

/** Selects events of the given categories and, unless `node` is null, about that node. */
export interface EventFilter {
  readonly categories: ReadonlySet<string>
  readonly node: number | null
}

/**
 * The event log's lines in time order. A line's text is built only on request, because the list can be long.
 */
export interface EventList {
  readonly length: number
  /** The number of lines that the cursor has passed. */
  readonly reached: number
  line(index: number): EventLine
}

export interface EventLine {
  readonly key: string
  /** The CSS class that colours the line's icon. */
  readonly kind?: string
  readonly sign: EventSign
  readonly text: string
  readonly time: string
  /** The event's time in seconds. Defined for simulated runs, where `time` is a round number. */
  readonly seconds?: string
  /**
   * For real logs: whether the cursor is at this event (`isCurrent`) or has not reached it yet (`isLater`).
   */
  readonly isCurrent?: boolean
  readonly isLater?: boolean
  /** For real logs: the log line from which the event was parsed. */
  readonly source?: LogLine | undefined
  /** The individual events, if this line summarises several. */
  readonly parts?: Omit<EventList, 'reached'>
  /** Moves the cursor to just after the event. */
  go(): void
}

export type EventSign = { readonly icon: IconName } | { readonly belief: Belief }
