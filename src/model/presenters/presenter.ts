/**
 * A presenter tells the views how to display one protocol: its list columns, node shading, links and
 * captions. A protocol overrides only what differs from the default presenter in `defaults.ts`.
 */

import type { ComponentType } from 'react'
import type { Messages } from '../../locales/index.ts'
import type { LiveProps, Run } from '../../session/session.ts'
import type { Happening } from '../../session/steps/happenings.ts'
import type { ScenarioParams } from '../../sim/core/parameters/cluster-parameters.ts'
import type { MessageEntry, SuspicionTimer } from '../../sim/core/records/round-details.ts'
import type { BeliefChange } from '../../sim/trace/queries/acts.ts'
import type { HeldEntry } from '../../sim/trace/queries/silences.ts'
import type { Figure } from '../figures/figure.ts'
import type { EntrySummary, Headings, MemberListRow, MemberLists, Merge } from '../lists/member-lists.ts'
import type { ProtocolChart, SampleRounds } from './chart.ts'
import type { TablePresenter, TableSource } from './tables/presenter.ts'

export type Source = TableSource

export interface Presenter {
  /** Returns the frame from which to read the lists. This is normally the run's current frame. */
  frameOf(run: Source['run']): Source['frame']
  columns(source: Source): Columns
  /** Used instead of `columns` if the protocol's nodes hold a table of data and not a member list. */
  table?(source: Source): TablePresenter
  metric(source: Source, entries: FocusEntries): Metric
  /** The number that the age chart plots; null if the nodes compare no such number with a limit. */
  ageMeasure(source: Source): AgeMeasure | null
  /**
   * Defined if a failed probe starts a suspicion, which the member can refute until a timer runs out. Returns that timer
   * in `source.frame`; null if there is none, or while it is being fetched.
   */
  suspicionOf?(source: Source, observer: number, member: number): Suspicion | null
  /** Whether an observer times a member out by itself. Defaults to whether the age of a stamp matters. */
  watches?(source: Pick<Source, 'run' | 'frame'>, observer: number, member: number): boolean
  topology(source: Source): Topology
  /**
   * Whether to highlight changes to a node's row for itself. Leave it unset if that row changes every round.
   */
  readonly marksOwnRow?: true
  /**
   * Whether the epidemic model can apply to the protocol, that is, every node calls random peers in every
   * round.
   */
  readonly isEpidemic?: true
  /** An extra row in the cluster summary, shown only with a full trace. */
  figure?(run: Run, t: Messages): Figure | null
  /** Replaces the default cluster summary, which compares the nodes' beliefs with their actual states. */
  readonly Summary?: ComponentType<LiveProps>
  /** The protocol's own charts in the Spread view. */
  charts?(source: Source, sample: SampleRounds): readonly ProtocolChart[]
  /** Set if the stamp never changes, so that member lists show something else in its place. */
  readonly hidesStamps?: true
  /** Replaces the graph's default caption, which describes the focus member. */
  describeStatus?(source: Source): string
  /**
   * Set if a node sends before it updates its own list within a step. A message is then a copy of its
   * sender's list from before that step, instead of after it.
   */
  readonly sendsFirst?: true
  /** Returns the key in `t.steps.purposes` of the text that explains what a kind of message is for. */
  purposeOf(kind: string, params: ScenarioParams): string
  /**
   * Explains why a node changed a belief. Null if it simply copied the belief from a message. `source.frame`
   * is the frame before the change.
   */
  explain(source: Source, happening: Happening, change: BeliefChange, after: Source['frame']): Reason | null
  /** Why a node that holds this belief about a member still offers it a list; null if that needs no explanation. */
  whyStillCalled(belief: number, params: ScenarioParams): keyof Messages['steps']['stillCalled'] | null
  /** Adjusts how a merge is displayed, for example to give it a caption. `source.frame` is the frame after it. */
  retell?(merge: Merge, source: Source): Merge
  /** Returns a status line for a running node, shown below its action buttons; null if there is none. */
  describeHealth?(source: Source, node: number): string | null
  /** Names a node that has a part of its own, such as the central monitor; null for any other. */
  roleOf?(node: number, t: Messages): string | null
  /** Whether the Code view has notes on the original Go program on which the protocol is based. */
  readonly hasGoOriginal?: true
  /** Returns the protocol's own figures for the table that compares two runs. */
  compared?(source: Source): readonly (readonly [label: string, figure: string])[]
  /** Set if a node that leaves tells nobody, so that the others detect it as they would a crash. */
  readonly leavesSilently?: true
  /** Set if a node's note about a member counts failure reports, which are news even if they change no belief. */
  readonly countsReports?: true
  /** The protocol to suggest for a comparison. */
  readonly rival: string
  /**
   * Overrides cells of a row in a large cluster, where only the stamp is available because samples hold no
   * notes.
   */
  sampledCells?(stamp: number, t: Messages): Partial<MemberListRow>
  /**
   * Explains whether and when the sides of a healed partition will find each other again; null if they do so
   * at once.
   */
  describeApart(apart: Apart, t: Messages): string | null
  /** Whether nodes stop contacting a member that they hold dead, so that a split cluster may stay split. */
  ignoresDead?(params: ScenarioParams): boolean
}

/** Why a belief changed. */
export interface Reason {
  /**
   * Returns the reason as a clause. It takes lists, because several observers or members may share one
   * reason.
   */
  text(observers: readonly number[], members: readonly number[]): string
  /** Set if the clause does not name the members, so that the rest of the sentence has to. */
  readonly isVague?: true
  /** A sentence about what happens next. */
  readonly sequel?: string
  /** What the node measured, if the clause states an age or a timeout. The caption names a clock that changed it. */
  readonly measured?: Measurement | undefined
}

/** The age of a member's timestamp, or the time since a tick on one of the node's clocks. */
export type Measurement =
  | { readonly member: number; readonly stamp: number }
  | { readonly sinceTick: number; readonly clock: 'wall' | 'monotonic' }

/** A partition that has healed, but whose sides still believe each other failed. */
interface Apart {
  readonly params: ScenarioParams
  /** The tick at which the partition began. */
  readonly cutTick: number
  /** The round at the cursor. */
  readonly round: number
}

export type Timeout = Pick<MemberListRow, 'left' | 'leftMs'>

export const NO_TIMEOUT: Timeout = { left: null, leftMs: null }

/**
 * How a protocol's member list differs from the default, which shows a stamp and a belief. Most fields are
 * documented on `MemberLists` and `MemberListRow`.
 */
export interface Columns {
  readonly headings: Headings
  readonly drains?: true
  readonly members?: readonly number[]
  readonly capacity?: number
  title?(node: number): string
  isNew?(receiver: number, entry: MessageEntry): boolean
  timeout?(observer: number, member: number): Timeout
  cells?(observer: number, member: number, plain: MemberListRow): Partial<MemberListRow>
  stateText?(belief: number): string | undefined
  inWords?(row: MemberListRow): string
  /** `held` is the evidence that names the entry's stamp. */
  summary?(
    observer: number,
    row: MemberListRow,
    held: EntrySummary['evidence'],
    isInTrouble: boolean,
  ): Partial<EntrySummary>
  readonly namesInformants?: boolean
  remark?(observer: number, member: number): string
  readonly rule?: string
  readonly explanation?: string | undefined
}

/** Every node's entry for the focus member. */
export interface FocusEntries {
  readonly focus: number
  readonly lists: MemberLists
  belief(node: number): number
  stamp(node: number): number
  /** The highest stamp that any node holds. */
  newest(): number
}

/**
 * The value that the graph shows for each node, such as the age of its entry for the focus member. It sets
 * the node's shade and, when the graph is arranged by age, its distance from the centre of the dial.
 */
export interface Metric {
  /** The member drawn at the centre of the dial; null if the metric is not about one member. */
  readonly centre: number | null
  /** The node's shade, from 0 (blank) to 1 (fully shaded). */
  shade(node: number): number
  /** The number or word shown beside the node. */
  text(node: number): string
  /** The accessible name of the text beside a node. Defaults to the heading of the node's list. */
  title?(node: number): string
  /**
   * The node's distance from the dial's centre, from 0 to OUTERMOST, with the timeout at LIMIT. Null if the
   * node has no value.
   */
  distance(node: number): number | null
  /**
   * The difference in distance between two consecutive values. In a large cluster, nodes with the same value
   * are scattered over a band this wide, so that they do not all lie on one circle.
   */
  readonly step: number
  /** If a node's value is a whole band, the distances between which a large cluster scatters it instead. */
  band?(node: number): readonly [from: number, to: number] | null
  readonly circles: readonly DialCircle[]
  /** The parameter that the timeout circle stands for, if the distance is a share of it. */
  readonly limit?: DialLimit
  /** The labels of the zones between the circles. */
  readonly zones: readonly { readonly distance: number; readonly label: string }[]
  /**
   * The label of the button that arranges the graph by this metric. Set it if the default, "age", does not
   * fit.
   */
  readonly name?: string
  /** The sentences below the graph that explain what the shade and the distance mean. */
  readonly shadeKey: string
  readonly distanceKey: string
}

interface DialLimit {
  readonly name: string
  readonly value: number
  /** Returns the dial with `axis` at the distance LIMIT, and the circle at `line` under the label of `value`. */
  rescaled(to: DialScale): Pick<Metric, 'distance' | 'step' | 'circles'>
}

export interface DialScale {
  readonly axis: number
  readonly line: number
  readonly value: number
}

/** A number that grows while an observer hears nothing new from a member: an age in ms, or φ. */
export interface AgeMeasure {
  readonly kind: 'timestamp' | 'counter' | 'phi'
  /** The timeout or threshold. */
  readonly limit: number
  valueAt(observer: number, entry: HeldEntry, tick: number): number | null
  /** For a number that is not a time: the silence in ms, and the silence at which the number reaches its limit. */
  readonly inTime?: Pick<AgeMeasure, 'valueAt'> & { limitOf(entry: HeldEntry): number | null }
}

interface Suspicion extends SuspicionTimer {
  /** How many other nodes have confirmed it; null if that has no effect on the timer. */
  readonly confirmations: number | null
}

export interface DialCircle {
  readonly distance: number
  readonly label?: string
  /** Set if this circle marks the timeout: nodes outside it consider the member failed. */
  readonly isTimeout?: true
}

/** The dial distance that corresponds to the timeout, beyond which a node considers the member failed. */
export const LIMIT = 1
export const OUTERMOST = 1.18

export type NodePair = readonly [number, number]

/** Which pairs of nodes the graph links, and the shape that the links form in a healthy cluster. */
export interface Topology {
  readonly shape: 'mesh' | 'star' | 'ring' | 'line' | 'grid' | 'subnets'
  /** The legend's explanation of a link. If undefined, the legend derives one from `shape`. */
  readonly meaning?: string
  /**
   * Selects the graph's layout, link layer and legend. `mutual` links (the default) are undirected, and are
   * drawn as either intact or broken. `overlay` links are directed and keep changing, so `shape` is only
   * their initial shape.
   */
  readonly style?: 'mutual' | 'overlay'
  /** For an overlay: its connected components, each as a list of nodes. */
  parts?(): readonly (readonly number[])[]
  /** The linked pairs. Null means that two nodes are linked whenever one has a list entry for the other. */
  pairs(): readonly NodePair[] | null
  /** Whether a node can call a member for which it has no entry. */
  knowsAddress(node: number, member: number): boolean
}
