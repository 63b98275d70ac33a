/**
 * A cluster's past, lane by lane, as the space–time view reads it. Time is counted in ticks. For logs, a tick is a
 * millisecond on their time axis, on which quiet gaps are shortened.
 */
import type { CausalCone } from '../sim/trace/queries/causality.ts'
import type { LocatedStep, NodeStep, StepId } from '../sim/trace/queries/lanes.ts'
import type { Ink } from '../ui/draw/shape.ts'

export interface TickRange {
  readonly fromTick: number
  readonly spanTicks: number
}

/** Its methods read the recording as it is when they are called, which may be on every frame. */
export interface History {
  /** The accessible name of a picture of it. */
  readonly label: string
  /** Says how to read a picture without steps. */
  readonly lead?: string
  cursor(): number
  seek(tick: number): void
  /** The furthest tick shown so far, beyond which nothing may be given away; null if all is known from the start. */
  horizon(): number | null
  /** Two runs that are compared may have ticks of different lengths. */
  msPerTick(): number
  limits(): RangeLimits
  /** The range to show in a width, unless the user has chosen one. */
  following(width: number): TickRange
  /** Returns the same object for as long as it is unchanged. */
  window(range: TickRange): HistoryWindow
  /** Whether the windows pick out one update by themselves, unless all messages were asked for. */
  picksUpdate?(): boolean
  axis(range: TickRange, width: number, textScale: number): TimeAxis
  /** Set if every message and timer is recorded. */
  readonly steps?: Steps
}

interface RangeLimits {
  readonly minSpan: number
  readonly maxSpan: number
  readonly endTick: number
}

/** Its places are in pixels from the start of the range. */
export interface TimeAxis {
  readonly labels: readonly { readonly x: number; readonly text: string }[]
  /** Where quiet time was left out. */
  readonly gaps: readonly number[]
}

/** What happened in a range. It may reach beyond it. */
export interface HistoryWindow {
  /** By node. */
  readonly lanes: readonly Lane[]
  readonly arrows: readonly Arrow[]
  /** In time order. */
  readonly marks: readonly EventMark[]
  /** In the trace's total order. */
  readonly steps: readonly LocatedStep[]
  /** Set while an update is followed: whether a message brought it to its receiver. */
  readonly informs?: ((arrow: Arrow) => boolean) | undefined
  /** Names the update, if the window picked it. */
  readonly picked?: string
  /** Set in a comparison: whether the other run did not send a message. */
  readonly isUnmatched?: ((arrow: Arrow) => boolean) | undefined
}

export interface Lane {
  /** Those of one state are in time order. */
  readonly spans: readonly Span[]
  /** The ticks of warnings and notes about the node. */
  readonly signals: readonly number[]
}

/** A node's own state, that it has the followed update, or the worst belief about it as an index into BELIEFS. */
export type SpanState = 'running' | 'paused' | 'informed' | number

interface Span {
  readonly state: SpanState
  readonly fromTick: number
  /** Infinity while it lasts. */
  readonly toTick: number
}

export interface Arrow {
  readonly from: number
  readonly to: number
  readonly seq: number
  readonly sentTick: number
  readonly endTick: number
  readonly isStream: boolean
  readonly isReply: boolean
  /** The message's fate. One that is not delivered within the settled rounds is still in flight. */
  readonly end: 'update' | 'old' | 'lost' | 'under-way'
}

/** A process starting or stopping, or changing its belief about a member. */
export interface EventMark {
  readonly node: number
  readonly tick: number
  /** The mark's symbol, explained in the legend. */
  readonly letter: string
  readonly ink: Ink
  /** For a belief change, the member that it is about. */
  readonly subject: number | null
  readonly isFalseAlarm: boolean
}

/** The nodes' single steps. Only those before the horizon can be reached. */
export interface Steps {
  /** A step's id means another step once this has changed. */
  branch(): string
  /** Null if the step no longer exists, because its round was replaced. */
  find(id: StepId): LocatedStep | null
  near(node: number, tick: number): LocatedStep | null
  /** The previous or the next step of the same node. */
  adjacent(id: StepId, direction: -1 | 1): LocatedStep | null
  /** A step's causal past and future within a range, as the same object for as long as it is unchanged. */
  cone(id: StepId, range: TickRange): CausalCone | null
  time(step: NodeStep): string
  /** What a step did, without a final full stop. */
  describe(step: NodeStep): string
  legend(): readonly (readonly [symbol: string, meaning: string])[]
}
