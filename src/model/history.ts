/**
 * The interface through which the space–time view reads a cluster's past, with one lane per node. Time is
 * counted in ticks. For real logs, a tick is one millisecond on a time axis whose quiet periods are
 * shortened.
 */
import type { VerdictKind } from '../sim/trace/queries/failure-record.ts'
import type { AgePoint } from './simulated/ages.ts'

/** Which messages are drawn: those that concern the focus member, all, or all with the step's causal cone. */
export type Scope = 'member' | 'all' | 'cone'

export interface TickRange {
  readonly fromTick: number
  readonly spanTicks: number
}

/**
 * A live view of a recording's past. Each method reads the current state, and may be called on every frame.
 */
export interface History {
  /** The accessible name of the space–time diagram. */
  readonly label: string
  /** How to read the diagram, in a few sentences. Those about the marks in `without` are left out. */
  key(hidesLanes?: boolean, without?: readonly KeyMark[]): string
  cursor(): number
  seek(tick: number): void
  /**
   * The furthest tick that the user has seen; later events must stay hidden. Null if nothing is hidden, as in
   * real logs.
   */
  horizon(): number | null
  /**
   * The length of a tick in ms. It is needed to align two compared runs, whose ticks may differ in length.
   */
  msPerTick(): number
  limits(): RangeLimits
  /** The default range for a diagram `width` pixels wide. It is used until the user chooses a range. */
  following(width: number): TickRange
  /**
   * Returns what happened in a range. The same object is returned until its contents change, so callers can
   * cache.
   */
  window(range: TickRange): HistoryWindow
  axis(range: TickRange, width: number, textScale: number): TimeAxis
  /** Defined only for a full trace, which records every message and timer. */
  readonly story?: Story
}

interface RangeLimits {
  readonly minSpan: number
  readonly maxSpan: number
  readonly endTick: number
}

/** The labels and gaps of a time axis. Positions are in pixels from the start of the range. */
export interface TimeAxis {
  readonly labels: readonly { readonly x: number; readonly text: string }[]
  /** The positions at which a quiet period was shortened. */
  readonly gaps: readonly number[]
}

/** What happened in a range of ticks. Spans and arrows may extend beyond the range. */
export interface HistoryWindow {
  /** One lane per node, indexed by node. */
  readonly lanes: readonly Lane[]
  readonly arrows: readonly Arrow[]
  /** In order of position. */
  readonly notes: readonly Note[]
  /** Defined only for real logs. */
  readonly logged?: LoggedNotes
  /**
   * Tests whether a message delivered the followed update to its receiver. Defined only while one is
   * followed.
   */
  readonly informs?: ((arrow: Arrow) => boolean) | undefined
  /** Tests whether a message is missing from the other run. Defined only in a comparison. */
  readonly isUnmatched?: ((arrow: Arrow) => boolean) | undefined
}

export interface Lane {
  /** The periods that the node spent in each state. Spans with the same state are in time order. */
  readonly spans: readonly Span[]
  /** For real logs: the ticks of the lines about this node that change no belief, such as warnings. */
  readonly signals: readonly number[]
}

/**
 * What a span on a lane shows: the state of the node's process (`focus` while the focus member runs), `informed` while
 * it has the followed update, or an index into BELIEFS. That is the node's belief about the focus member or, for
 * real logs, the worst belief that any member holds about the node.
 */
export type SpanState = 'running' | 'focus' | 'paused' | 'informed' | number

interface Span {
  readonly state: SpanState
  /** Set if the state is a belief that is wrong throughout the span. */
  readonly isWrong?: boolean
  readonly fromTick: number
  /** Infinity if the span has not ended yet. */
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
  /** An index into the protocol's message kinds. */
  readonly kind: number
  /** It is `under-way` if it has not arrived within the rounds simulated so far. */
  readonly end: 'arrived' | 'lost' | 'under-way'
  /** The position just after its end, where that is known more exactly than by its tick. */
  readonly position?: number
  /** Why it concerns the focus member: it brought news of it, probed it, or was lost on the way to or from it. */
  readonly role?: 'news' | 'probe' | 'loss' | undefined
  /** The probe of the focus member that it is part of. Such a message can also bring news. */
  readonly probe?: { readonly prober: number; readonly startTick: number } | undefined
  /** In a race: what it says, from the longest wording to the shortest. Empty if another arrow says it. */
  readonly texts?: readonly string[]
  /** In a race: whether its news is a suspicion or a verdict. */
  readonly accuses?: boolean
}

/** A point on a lane. For the end of a message, `from` and `seq` identify the message. */
export interface LaneEvent {
  readonly node: number
  readonly tick: number
  readonly from?: number
  readonly seq?: number
}

/** A number or a few words on a lane. */
export interface Note extends LaneEvent {
  /** The position from which it is shown. */
  readonly position: number
  /**
   * A `value` is a stamp, and `evidence` one that later times out. A `turn` is a refutation, a revival or the last
   * news. `stop` is the end of a process, and `process` anything else that it does.
   */
  readonly kind: 'value' | 'evidence' | 'turn' | 'verdict' | 'stop' | 'process'
  /** For a verdict, an index into BELIEFS. */
  readonly belief?: number
  /** Set if the verdict is wrong. Each of its texts but the last then says so. */
  readonly isWrong?: boolean
  /** The stamp that the texts quote, if any. */
  readonly value?: string | null
  /** The notes of a race read from left to right, so they get shorter rather than leave their place. */
  readonly isRace?: true
  /** False for what a node already held at the start of the range. */
  readonly isChange: boolean
  /** From the longest wording to the shortest. */
  readonly texts: readonly string[]
}

/** The time that a node's timer measured before a verdict. */
export interface Bracket {
  readonly node: number
  readonly fromTick: number
  readonly toTick: number
  /** When the verdict came, if that was not when the time ran out. The texts then say why. */
  readonly lateTick?: number
  /** Set if the timer has not run out: it is still running, or was stopped. */
  readonly isPending?: true
  /** Every wording names the node. */
  readonly texts: Note['texts']
}

/** A fault that lasts, such as a partition, a wrong clock or a delay. */
export interface FaultSpan {
  readonly fromTick: number
  readonly toTick: number
  /** The nodes that it touches or, if it splits the cluster, those of one side. */
  readonly nodes: readonly number[]
  readonly splits: boolean
  readonly text: string
}

/** How long an observer has heard nothing new of a member, up to the cursor. All values are in ms. */
export interface Silence {
  readonly points: readonly AgePoint[]
  /** The timeout, which an adaptive detector keeps changing. */
  readonly limits: readonly AgePoint[]
  readonly minMs: number
  readonly maxMs: number
  readonly verdicts: readonly {
    readonly tick: number
    readonly kind: VerdictKind
    /** How high the line is around it, which its mark must not hide. */
    readonly peakMs: number
  }[]
  /** The false positives of the whole cluster. */
  readonly counts: readonly { readonly fromTick: number; readonly toTick: number; readonly count: number }[]
  readonly texts: {
    /** The timeout's name and its latest value. */
    readonly limit: readonly string[]
    /** The pair's own false positives, or else its detection time. */
    readonly tally: string
    readonly counts: string
    /** Stands in for both of those where there is room for one line. */
    readonly countsBelow: string
    /** Explains a negative age. */
    readonly future: Note['texts']
    time(ms: number): string
  }
}

/** The cluster's step, with its times. */
export interface DrawnStep {
  readonly position: number
  /** The sender and receiver of each message, or the nodes whose timers fired. */
  readonly nodes: readonly number[]
  readonly events: readonly LaneEvent[]
  readonly arrows: readonly Arrow[]
  /** The timeouts that the lanes do not show anyway. */
  readonly notes: readonly Note[]
}

export interface Spotlight {
  readonly step: DrawnStep | null
  readonly brackets: readonly Bracket[]
  /** The nodes whose lanes explain the latest verdict: those whose timers ran out, and those that heard last. */
  readonly witnesses: readonly number[]
}

/** What may have influenced the step, and what it may influence. */
export interface Cone {
  readonly past: readonly LaneEvent[]
  readonly future: readonly LaneEvent[]
  sideOf(arrow: Arrow): 'past' | 'future' | null
}

/** What a trace adds to a history. `spotlight`, `silence` and `cone` return the same object until it changes. */
export interface Story {
  /** The member that the lanes and arrows are about; null if all messages are drawn instead. */
  member(): number | null
  /** The one node whose view of the member is told; null if all are. */
  observer(): number | null
  /** The nodes that have a lane, from top to bottom; null if all do. */
  lanes(): readonly number[] | null
  /** Whether the picture has lanes, or a silence, or a silence with the cluster's counts. */
  form(): 'lanes' | 'silence' | 'counted-silence'
  silence(range: TickRange): Silence | null
  /** Those that have begun by the cursor. */
  faults(): readonly FaultSpan[]
  /** The key's first sentence, if the view state has chosen a story. The plain diagram needs its whole key. */
  briefKey(): string | null
  hasVerdicts(): boolean
  spotlight(): Spotlight
  cone(range: TickRange): Cone | null
  /** Moves the cursor to an event's step, or to the end of its tick if it has none. */
  stepTo(event: LaneEvent): Promise<void>
  time(tick: number): string
  kindName(arrow: Arrow): string
}

/** The marks that have a sentence of their own in the key. */
export type KeyMark = 'news' | 'lost' | 'wrong'

/** A line of a host's log. */
export interface LineNote {
  readonly node: number
  readonly tick: number
  /** An index into BELIEFS; null for a line that states no belief. */
  readonly belief: number | null
  /** From the longest wording to the shortest. */
  readonly texts: readonly string[]
}

/** A stretch of a lane: a `silence` has no lines, and a `suspicion` ends in a verdict. */
export interface Period {
  readonly kind: 'silence' | 'suspicion'
  readonly node: number
  readonly fromTick: number
  readonly toTick: number
  readonly texts: readonly string[]
}

/** What real logs add to the history. */
export interface LoggedNotes {
  /** In time order within a lane. */
  readonly lines: readonly LineNote[]
  readonly periods: readonly Period[]
}
