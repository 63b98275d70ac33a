/**
 * The read model: the interface through which views read a cluster's state at the cursor. Each kind of
 * recording has an adapter that implements it: `traced/` for a full trace, `sampled/` for a large cluster's
 * round samples, `logged/` for a real cluster's logs, and `observed/` for what one node of a trace knows.
 */

import type { Pair } from '../session/view-state.ts'
import { BELIEFS } from '../sim/core/members/belief.ts'
import type { MessageKind } from '../sim/core/protocol.ts'
import type { BeliefBlocks } from '../sim/core/records/round-sample.ts'
import type { DetectionCounts } from '../sim/trace/queries/detection.ts'
import type { Capabilities } from './capabilities.ts'
import type { MemberLists, Merge, MessageRow, RowChanges } from './lists/member-lists.ts'
import type { Metric, NodePair, Topology } from './presenters/presenter.ts'
import type { VerdictCheck, WrongVerdict } from './verdicts.ts'
import type { Viewpoint } from './viewpoint.ts'

/**
 * The real state of a node's process. `absent` means that it has not joined yet. Real logs seldom give the
 * state: a member is then `logged` if its own log was loaded, and otherwise `unknown`.
 */
export type ActualState = 'running' | 'paused' | 'killed' | 'left' | 'absent' | 'logged' | 'unknown'

export interface Cluster extends Capabilities {
  readonly size: number
  /**
   * Identifies the recording, and is only compared by reference. When it changes, node indexes may refer to
   * different members, so a view must not reuse what it has cached about the nodes.
   */
  readonly recording: object
  /**
   * A cache key, compared item by item. At least one item changes whenever the recording, the nodes' states,
   * their beliefs or the ages of their entries may have changed.
   */
  readonly moment: readonly unknown[]
  /** The cursor's position: in rounds for a simulated run, and in events passed for real logs. */
  readonly position: number
  /** `stepping` means that playback is paused and the picture is still animating towards the cursor. */
  readonly motion: 'playing' | 'stepping' | 'still'
  /** The accessible name of the graph that shows this cluster. */
  readonly label: string
  /** The members' indexes, sorted by name. */
  readonly order: readonly number[]
  readonly focus: number
  /** Whether the run is about a failure: the focus member has stopped, or a member has been wrongly accused. */
  isAboutFailure?(): boolean
  /**
   * Whether the topic is a failure or an accusation: the focus member is not running or is accused, or the network
   * is split. Bubbles then take the place of the nodes' cards, and no node is shaded.
   */
  readonly isFocusInTrouble: boolean
  /**
   * Each node's side, if the topic is a partition, or the split that one has left behind. A node then speaks of the
   * other side, and not of the focus member.
   */
  readonly topicSides?: ArrayLike<number>
  /** Set on the first screen, where nothing is emphasised because the user has done nothing yet. */
  readonly isUntouched?: boolean
  readonly selected: number | null
  /** Handles a click on a node, or Enter on its button. Repeated clicks end by deselecting it. */
  click(node: number): void

  name(node: number): string
  /** A node's unabbreviated name. Defined only if `name` abbreviates, as it does for real logs. */
  fullName?(node: number): string
  state(node: number): ActualState
  /** Whether a node counts as an observer: it is running or, for real logs, its log was loaded. */
  observes(node: number): boolean
  /** The beliefs that can occur, healthiest first. */
  readonly beliefs: readonly number[]
  /**
   * The observer's belief about the member, as an index into BELIEFS. UNKNOWN if it has none or none is
   * recorded.
   */
  belief(observer: number, member: number): number
  readonly checkVerdict: VerdictCheck
  /**
   * The fraction of the entry's timeout that remains, from 1 to 0. Null if no timer is running or none is
   * recorded.
   */
  left(observer: number, member: number): number | null
  /** Whether the protocol is a failure detector, so that nodes hold beliefs about each other. */
  readonly detectsFailures: boolean
  /** The observers that may have a belief about a member. If this is undefined, every node may. */
  witnesses?(member: number): readonly number[]

  readonly topology: Topology
  readonly metric: Metric
  /** Every node's member list. Null if the recording does not hold whole lists. */
  readonly lists: MemberLists | null
  /** Lists that hold at least every entry for the focus member. Logs have none. */
  readonly focusEntries?: MemberLists
  /**
   * Returns a lookup of the list rows that changed in the current step or, without a step, in the current
   * round.
   */
  changes(): RowChanges
  /** The spread of the update that the user is following; null if none is followed. */
  readonly spread: Spread | null
  readonly network: Network
  /**
   * A message's `kind` is an index into `messageKinds`. `kindsInUse` is the subset that the protocol can send
   * with its current parameters.
   */
  readonly messageKinds: readonly MessageKind[]
  readonly kindsInUse: readonly MessageKind[]
  /** The names of the legend's items that the user has hidden. */
  readonly muted: readonly string[]
  messages(): readonly ShownMessage[]
  /**
   * The calls made so far in the round being drawn. On a round boundary, those of the round that has just
   * ended.
   */
  calls(): readonly Call[]
  /** How the nodes came by their entries for the focus member. Only a full trace records that. */
  news?(): News
  /** The node whose belief about the focus member is explained; null if the topic is no failure or accusation. */
  explained?(): number | null
  /** The messages that led an observer to its belief about the focus member, in order of time. */
  pathTo?(observer: number): readonly NumberedHop[]
  /** Whether the nodes follow the built-in relay rule, and whether they do so as the original system. */
  readonly relays?: boolean
  readonly isOriginal?: boolean
  /** Whether any round may now have a seed retry. */
  retriesSeeds?(): boolean
  /** The calls that the user has chosen for the next round, and the partners on offer while one is being picked. */
  readonly choices?: { readonly pending: readonly NodePair[]; readonly offered: readonly number[] }
  /** The step that has just been taken; null unless the cursor got here by single-stepping. */
  readonly step: ShownStep | null
  /** Details of the merge, if `step` is a single message that carries list entries; otherwise null. */
  readonly merge: Merge | null
  /** Defined if the cluster is viewed as one node. All other members' states are then `unknown`. */
  readonly viewpoint?: Viewpoint
  /** Aggregate figures for a large cluster. Defined only when `hasAllPairs` is false. */
  readonly overview?: Overview
  /**
   * For real logs: the member that logged the event at the cursor, and the member that the event is about.
   */
  readonly event?: { readonly observer: number; readonly subject: number | null } | null
  /**
   * For real logs: whether the observer logged that the member left voluntarily. `belief` reports that as
   * REMOVED.
   */
  holdsLeft?(observer: number, member: number): boolean
  /**
   * The arrows to draw for real logs, which record who suspects whom but no messages. Empty for a simulated
   * run.
   */
  accusations(): readonly Accusation[]

  /** The label for a node that is not running, which says how and when it stopped or paused. */
  note(node: number): string
  badges(node: number): readonly Badge[]
  /** A node's actual state in words, with the faults that affect it. */
  describeState(node: number): string
  /** A node's accessible name and tooltip. */
  describe(node: number): string
  /** An observer's belief about a member and its evidence, in a sentence. */
  describePair(pair: Pair): string
  caption(): Caption
}

/** What is happening at the cursor, as `caption/rules.ts` words it. */
export interface Caption {
  readonly text: string
  /** The name of the rule that applies, followed by those of the rules that it quotes. */
  readonly rule: string
  /** While a round is stepped slowly, the phase that is being drawn. */
  readonly phase: Phase | null
}

export type Phase = 'pick' | 'send' | 'merge' | 'reply'

/**
 * Memoises a function of a cluster's states and beliefs. The graph draws many frames with the same beliefs
 * while its nodes move, and should not recompute the value for each. The cache key is the identity of the
 * `moment` array, which the renderer reuses for as long as the array's items are unchanged.
 */
export function perMoment<Value>(read: (cluster: Cluster) => Value): (cluster: Cluster) => Value {
  const known = new WeakMap<Cluster['moment'], Value>()
  return (cluster) => {
    const value = known.get(cluster.moment) ?? read(cluster)
    known.set(cluster.moment, value)
    return value
  }
}

/** How one update has spread so far. */
export interface Spread {
  /** The member that created the update. */
  readonly origin: number
  /** The update's stamp; null while the member's next one is awaited. */
  readonly stamp: number | null
  readonly isRumour: boolean
  /** Whether it is a rumour that no node spreads any more. */
  hasDiedOut(): boolean
  /** Whether a node holds the update or a newer one. */
  has(node: number): boolean
  /** The number of rounds that the update took to reach a node; null if the node lacks it, or that is not known. */
  round(node: number): number | null
  /** The rounds since the update was created, including the one being drawn; null if that is not known. */
  readonly rounds: number | null
  /**
   * The [sender, receiver] pairs that passed the update on, in time order; null if senders are not recorded.
   */
  readonly infectionEdges: readonly NodePair[] | null
  /** The update's curve, which may be empty, and the rounds until all nodes that were up had it. */
  progress(): { readonly counts: readonly number[]; readonly took: number | null }
  /** Whether a node got the update in a reply. False if that is not recorded. */
  isByReply(node: number): boolean
  /** The calls of the round being drawn whose two nodes both had the update already. */
  wastedCalls(): readonly NodePair[]
}

/** Whether a node received the update in the round being drawn. */
export function isNewHolder({ origin, round, rounds }: Spread, node: number): boolean {
  return node !== origin && rounds !== null && round(node) === rounds
}

/** Aggregate figures for a large cluster, which has too many observer–member pairs to record each belief. */
export interface Overview {
  /** Counts of the beliefs about the focus member at the cursor. */
  readonly counts: DetectionCounts & { readonly round: number }
  /** A sample of the beliefs about all members. Computed only while the matrix has a block selected. */
  readonly blocks: BeliefBlocks | undefined
  /**
   * Sentences that explain what the graph cannot show. They change seldom, so a screen reader can announce
   * them.
   */
  status(): readonly string[]
}

/** The real state of the network, which the views show but the nodes cannot see. */
export interface Network {
  /** The side of the partition that each node is on, indexed by node. Null if there is no partition. */
  readonly sides: ArrayLike<number> | null
  /** The links that were cut individually, as opposed to by a partition. */
  readonly cutLinks: readonly NodePair[]
  isCut(from: number, to: number): boolean
}

export const WHOLE_NETWORK: Network = { sides: null, cutLinks: [], isCut: () => false }

/** A message that starts an exchange, as opposed to a reply. */
export interface Call {
  readonly from: number
  readonly to: number
  /** An index into the protocol's message kinds. */
  readonly kind?: number
  /** How far the message has travelled, from 0 at the caller to 1 at the receiver. */
  readonly progress: number
  readonly isLost: boolean
  /** Whether the caller has given the receiver up, and calls it only because it is a seed. */
  readonly isSeedRetry?: boolean
  /** Only with relay: the members for which the receiver has taken a newer timestamp from it. */
  brings?(): readonly number[]
}

/** How all nodes came by their entries for the focus member, as a tree shows it. */
export interface News {
  /** For each node, the message that last changed its entry, in the order of their delivery. */
  readonly deliveries: readonly Hop[]
  /** The direct ping that began the accusation, and its ack if that was lost. */
  readonly probe: readonly Hop[]
  /** The latest messages that were lost at the topic's partition. */
  readonly lost: readonly Hop[]
}

/** A message of the past that helps to explain a belief. */
export interface Hop {
  readonly from: number
  readonly to: number
  readonly seq: number
  /** An index into the protocol's message kinds, if that is known. */
  readonly kind?: number | undefined
  /**
   * What it carried: a timestamp or heartbeat, or a belief. `gone` is a goodbye or a verdict. A failed probe's
   * messages are `probe`, or `helper` if they are indirect. `any` is whatever a partition has stopped.
   */
  readonly content: 'stamp' | 'alive' | 'suspect' | 'failed' | 'gone' | 'probe' | 'helper' | 'any'
  /** Whether the network dropped it. */
  readonly isLost: boolean
}

export interface NumberedHop extends Hop {
  /** The number of the sentence that mentions this hop. */
  readonly number: number
}

export const NO_NEWS: News = { deliveries: [], probe: [], lost: [] }

export const newsOf = perMoment((cluster) => cluster.news?.() ?? NO_NEWS)

const pathsOf = perMoment(() => new Map<number, readonly NumberedHop[]>())

export function pathOf(cluster: Cluster, observer: number): readonly NumberedHop[] {
  const paths = pathsOf(cluster)
  const path = paths.get(observer) ?? cluster.pathTo?.(observer) ?? []
  paths.set(observer, path)
  return path
}

export interface LabelledCall extends Call {
  /** Names the message's purpose. */
  readonly label: string | null
  /** Replaces the label where room is short. */
  readonly shortLabel?: string
}

/** What happened in a single step: either messages arrived or timers expired. */
export interface ShownStep {
  /** The position just after the step, in rounds. */
  readonly position: number
  /** Whether the step is a message that brings the followed update to a node that lacked it. */
  readonly isDelivery?: boolean
  /** The nodes involved in the step. */
  readonly nodes: readonly number[]
  /** The step's messages. For each, `progress` is where it ends up. */
  readonly calls: readonly LabelledCall[]
  /** If the step is part of a probe, the messages of that probe that arrived in earlier steps. */
  readonly earlier: readonly Call[]
  /** The messages that its timeouts send, such as a probe's ping-reqs. They arrive in later steps. */
  readonly retries: readonly Call[]
  readonly timeouts: readonly Timeout[]
  /** What the step's one message carries, and the lists when it was sent. Null if it carries no entries. */
  readonly copy: Pick<Merge, 'shortKind' | 'rows' | 'sent' | 'sentNote'> | null
  readonly changes: RowChanges
  /**
   * Returns the cluster as it was just before the step. The graph shows that until the step's animation takes
   * effect.
   */
  before(): Cluster
}

/** A timer that expired at an observer while it was waiting to hear from a member. */
export interface Timeout {
  readonly observer: number
  readonly member: number
  /** The outcome in a few words, such as "n3 is silent". */
  readonly label: string
}

export interface ShownMessage {
  readonly from: number
  readonly to: number
  /** The message's sequence number at its sender; null if individual messages are not recorded. */
  readonly seq: number | null
  /** An index into the protocol's message kinds; null if that is not recorded. */
  readonly kind: number | null
  readonly sentTick: number
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number
  /**
   * Null while the message is in flight. Once it is lost, this falls from 1 to 0 as its loss marker fades.
   */
  readonly loss: number | null
  /**
   * Whether the message gives its receiver the followed update or, if none is followed, an update on the
   * focus member.
   */
  readonly isNews: boolean
  readonly isStream: boolean
  /** Only with relay: the members for which it is the first message in flight to bring a newer timestamp. */
  brings?(): readonly number[]
  /** Its name, if that is not the name of its kind. */
  name?(): string | undefined
  /** The entries that the message carries. Null while they are being fetched, or if they are not recorded. */
  rows(): readonly MessageRow[] | null
}

const MAX_NODES_WITH_CARDS = 24

/** Whether a failure detector's cluster has too many nodes for a card at each. Its graph then uses a compact style. */
export function isCrowded({
  size,
  detectsFailures,
  hasRounds,
  spread,
}: Pick<Cluster, 'size' | 'detectsFailures' | 'hasRounds' | 'spread'>): boolean {
  return size > MAX_NODES_WITH_CARDS && detectsFailures && hasRounds && !spread
}

/** Whether a node has no process, and therefore no member list. A paused node is not down: it keeps both. */
export function isDown({ observes, state }: Cluster, node: number): boolean {
  return !observes(node) && state(node) !== 'paused'
}

/** Returns the member to highlight: the selected one or, for real logs at an event, the focus member. */
export function markedMember({ selected, event, focus }: Cluster): number | null {
  return selected ?? (event ? focus : null)
}

/** Counts how many other observers hold each belief about a member. The result is indexed like BELIEFS. */
export function countBeliefs({ order, observes, belief }: Cluster, member: number): number[] {
  const counts = BELIEFS.map(() => 0)
  for (const observer of order) {
    if (observer === member || !observes(observer)) continue
    const held = belief(observer, member)
    counts[held] = (counts[held] as number) + 1
  }
  return counts
}

/**
 * If an observer's belief about a member is a false positive, returns the member's real state; otherwise
 * null.
 */
export function wrongVerdict(cluster: Cluster, observer: number, member: number): WrongVerdict | null {
  return cluster.checkVerdict(observer, member, cluster.belief(observer, member))
}

/** The fraction of its path at which a message that the network drops is drawn as lost. */
export const LOST_AT = 0.5

export interface Accusation {
  readonly from: number
  readonly to: number
  /**
   * `suspect` and `dead` are beliefs that `from` logged itself. `accused` is an accusation reported by
   * another member, whose log does not say which of the two it was. `signal` is any other log line about a
   * member, such as a failed probe.
   */
  readonly kind: 'suspect' | 'dead' | 'accused' | 'signal'
  /** Whether this accusation comes from the event at the cursor. */
  readonly isCurrent: boolean
}

export interface Badge {
  readonly icon: 'clock' | 'slow' | 'seed' | null
  readonly text: string
}
