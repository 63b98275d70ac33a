/**
 * Builds the `SceneInput`, the one object that all the layers read. It combines the cluster at the cursor,
 * the geometry from `stage.ts`, and the user's selections. This file also decides which calls and messages
 * are drawn, so that the layers, the hit test and the legend agree.
 */

import { groups } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { shortKindName } from '../../locales/label.ts'
import {
  type Call,
  type Cluster,
  type Hop,
  isCrowded,
  type News,
  NO_NEWS,
  type NumberedHop,
  newsOf,
  pathOf,
  type ShownMessage,
} from '../../model/cluster.ts'
import type { ComparedRun } from '../../model/compared-run.ts'
import { type Muted, mutedOf } from '../../model/muted.ts'
import type { DialScale } from '../../model/presenters/presenter.ts'
import { isStorm } from '../../model/storm.ts'
import type { Session } from '../../session/session.ts'
import { readNode } from '../../session/view-state.ts'
import type { Point } from '../../ui/draw/geometry.ts'
import type { MenuTarget } from '../menu-request.ts'
import { type Arrow, arrowsOf } from './arrows.ts'
import { centreRadius, type FitOptions, type Geometry } from './layout/fit.ts'
import type { Layout, LayoutName } from './layout/layout.ts'
import { MAX_FULLY_LINKED } from './layout/links.ts'
import type { Viewport } from './layout/projection.ts'
import { collapseRedundant, type Drawn } from './redundant-messages.ts'
import type { Speech } from './speech.ts'
import { clusterDuring, type Progress } from './transitions.ts'
import { type Wall, wallsOf } from './walls.ts'

/** The geometry of one frame, with the layout and the viewport that it was calculated from. */
export interface Staging extends Geometry {
  readonly layoutName: LayoutName
  readonly layout: Layout
  readonly formats: FitOptions
  readonly viewport: Viewport
  readonly progress: Progress
  /** Which nodes have which speech bubble. Undefined if the nodes show their lists or entries instead. */
  readonly speech?: Speech | undefined
}

/** The state of the page that the picture depends on, apart from the cluster. */
export interface SceneContext {
  readonly t: Messages
  /** The other run, in a comparison. */
  readonly compared: ComparedRun | null
  /** What the pointer is over. */
  readonly pointed: MenuTarget | null
  /** The nodes on side A while a partition is being drawn. */
  readonly sideA: ReadonlySet<number> | null
  /** The dial's scale. Set only if the user can drag the dial's timeout circle. */
  readonly dial?: DialScale & { readonly isHeld: boolean }
  /** The node that the side panel's chart or explanation is about. */
  readonly charted?: number | null
  /**
   * Whether the side panel's numbered sentences are visible, so that the path's arrows can show their
   * numbers.
   */
  readonly hasSentences?: boolean
  /** Overrides the player's playback speed, for an exported animation. */
  readonly roundsPerSecond?: number
}

export interface SceneInput extends Staging, SceneContext {
  readonly cluster: Cluster
  readonly muted: Muted
  /** The member of the observer–member pair that the user has selected, for example in the matrix. */
  readonly selectedSubject: number | null
  readonly messages: readonly Drawn<ShownMessage>[]
  readonly calls: readonly Call[]
  /** Whether redundant calls and messages are hidden or faded (see `redundant-messages.ts`). */
  readonly isThinned: boolean
  /**
   * The past messages to draw in place of the round's calls, or null to draw the calls. Its lists are empty
   * except in the tree layout and in a partition.
   */
  readonly news: News | null
  /** The node whose belief is being explained. `path` holds the messages that led to that belief. */
  readonly explained: number | null
  readonly path: readonly NumberedHop[]
  readonly walls: readonly Wall[]
  /** Whether the cursor is paused at the end of a round. The picture then summarises that round. */
  readonly isRoundOver: boolean
  /** Whether messages move slowly enough to be read. */
  readonly isSlow: boolean
  /** The name and the arrow of each kind of message. */
  readonly kinds: readonly { readonly key: string; readonly name: string; readonly arrow: Arrow }[]
}

const MAX_SLOW_ROUNDS_PER_SECOND = 0.5
/** The most messages to draw at once. More could not be told apart. */
const MAX_MESSAGES = 160
/**
 * Above this many nodes, and on the dial, only some messages are drawn: those from or to the selected node
 * (or else the focus member), and those that carry an update on the focus member.
 */
const MAX_NODES_WITH_ALL_MESSAGES = 64

export function sceneInputOf(
  run: Session,
  current: Cluster,
  staging: Staging,
  context: SceneContext,
): SceneInput {
  const cluster = clusterDuring(current, staging.progress.step)
  const { pair } = run.viewState.get()
  const muted = mutedOf(cluster.muted, cluster.messageKinds)
  const arrows = arrowsOf(cluster.messageKinds, cluster.kindsInUse)
  const hasMembers = cluster.lists !== null && !cluster.lists.table
  const { motion, spread, step } = cluster
  const isRoundOver = isBetweenRounds(cluster)
  const news = showsNews(cluster, staging) ? shownNews(cluster, staging, muted) : null
  // A comparison has no path, because its two pictures leave no space for the sentences that explain one.
  const hasPath = news !== null && staging.layoutName !== 'tree' && !context.compared
  const wanted = hasPath ? (cluster.explained?.() ?? null) : null
  // Prefer the side panel's node. The chart stays on one node while the timeout is dragged, and the path must
  // match it.
  const inPanel = readNode(context.charted, cluster.size)
  const target = wanted === null ? null : (inPanel ?? wanted)
  const path = target === null ? [] : pathOf(cluster, target).filter((hop) => isUnmuted(hop, muted))
  // The explained node gets a ring, so set it only if a path or the side panel shows what that ring means.
  const explained = path.length > 0 || target === inPanel ? target : null
  const mainNode = cluster.selected ?? cluster.focus
  const showsAll = cluster.size <= MAX_NODES_WITH_ALL_MESSAGES && staging.layoutName !== 'age'
  const isThinned = cluster.relays === true && motion === 'still' && !spread
  const shown = <Item extends Call | ShownMessage>(items: readonly Item[]): readonly Drawn<Item>[] => {
    const visible = items.filter(({ kind }) => !muted.kinds.has(kind ?? -1))
    if (isThinned)
      return collapseRedundant(visible, (member) => staging.level === 'table' || member === cluster.focus)
    if (showsAll && visible.length <= MAX_MESSAGES) return visible
    // In a message storm, sample the whole list, so that the messages are spread along each link.
    if (isStorm(run.simulation)) return sampleEvenly(visible)
    // With relay, each link carries many messages. Keep one per link, or the busiest cluster would look idle.
    const links = showsAll ? groups(visible, ({ from, to }) => from * cluster.size + to) : null
    if (links && links.length <= MAX_MESSAGES) return links.map(([, [oldest]]) => oldest as Item)
    const isRelevant = (item: Item): boolean =>
      item.from === mainNode || item.to === mainNode || ('isNews' in item && item.isNews)
    return visible.filter(isRelevant).slice(0, MAX_MESSAGES)
  }
  // At the end of a round, the arrows summarise who called whom. Hide replies that are still in flight,
  // because they point the opposite way and would confuse that summary.
  const isLateReply = ({ kind }: ShownMessage): boolean =>
    isRoundOver && arrows[kind ?? -1]?.isHollow === true
  const hasTooManyCalls = cluster.size > MAX_FULLY_LINKED && (motion === 'playing' || spread !== null)
  // A honeycomb has too many calls to draw, so it shows only the focus member's, and none if the topic is a
  // partition.
  const isOffTopic = ({ from, to }: Pick<Call, 'from' | 'to'>): boolean =>
    staging.layout.isHoneycomb === true &&
    (cluster.topicSides !== undefined || (from !== cluster.focus && to !== cluster.focus))
  // `layers/spread.ts` draws a followed update's arrows. It omits lost calls, so only those are kept here.
  const isCallShown = ({ from, to, isLost }: Call): boolean =>
    spread ? isLost && cluster.observes(to) && spread.has(from) !== spread.has(to) : !isOffTopic({ from, to })
  const isMessageShown = (message: ShownMessage): boolean => {
    // Hide the messages in flight while past messages are drawn, so that the picture does not mix two times.
    if (news && motion === 'still') return !isRoundOver && path.length + news.deliveries.length === 0
    if (!spread) return !isLateReply(message) && !(isRoundOver && isOffTopic(message))
    return message.isNews || (!isRoundOver && (spread.has(message.from) || spread.has(message.to)))
  }
  // Highlight a message as an update only if some node is shaded too, because the shades explain the colour.
  let hasShadedNode: boolean | undefined
  const tinted = (message: ShownMessage): ShownMessage => {
    if (!message.isNews || spread) return message
    hasShadedNode ??= cluster.order.some((node) => cluster.metric.shade(node) > 0)
    return hasShadedNode ? message : { ...message, isNews: false }
  }
  // Only "Next round" counts as slow. A user action also moves the cursor by a tick, and a flying card would
  // hide its effect.
  const isNextRound = motion === 'stepping' && run.simulation?.player.store.get().lastMove === 'slow-round'
  const speed = context.roundsPerSecond ?? run.controls.speed
  // While the cluster's size changes, the view state and the pointer may name a node that is not drawn.
  const ifDrawn = (node?: number | null): number | null => readNode(node, cluster.size) ?? null
  const { pointed } = context
  const isLinkGone = pointed?.kind === 'link' && Math.max(pointed.from, pointed.to) >= cluster.size
  return {
    ...staging,
    ...context,
    pointed: isLinkGone ? null : pointed,
    cluster,
    muted,
    selectedSubject: hasMembers ? ifDrawn(pair?.subject) : null,
    messages: step ? [] : shown(cluster.messages().filter(isMessageShown)).map(tinted),
    calls:
      step || hasTooManyCalls || news
        ? []
        : shown(cluster.calls().filter(isCallShown)).filter(({ isRedundant }) => !isRedundant),
    isThinned,
    news,
    explained,
    path,
    walls: wallsOf({ ...staging, cluster, sideA: context.sideA }),
    isRoundOver,
    isSlow: isNextRound || (motion === 'playing' && speed <= MAX_SLOW_ROUNDS_PER_SECOND),
    kinds: cluster.messageKinds.map((kind, index) => ({
      key: kind.name,
      name: shortKindName(context.t, kind),
      arrow: arrows[index] as Arrow,
    })),
  }
}

/**
 * Whether to draw the past messages that led to the nodes' beliefs. The tree layout always does, because
 * those messages are its edges.
 */
function showsNews(cluster: Cluster, { layoutName, level }: Staging): boolean {
  const { news, spread, motion, step, isFocusInTrouble, topicSides, network } = cluster
  if (!news || spread || layoutName === 'age') return false
  if (layoutName === 'tree') return true
  // After a partition has healed, keep the calls, because only they show how the sides can reconnect.
  const isHealed = topicSides !== undefined && network.sides === null
  return isFocusInTrouble && motion === 'still' && !step && level !== 'table' && !isHealed
}

function shownNews(cluster: Cluster, { layoutName }: Staging, muted: Muted): News {
  // In the middle of a round, the messages in flight are drawn instead, and they already show a partition's
  // losses.
  if (layoutName !== 'tree' && !(cluster.topicSides && isBetweenRounds(cluster))) return NO_NEWS
  const { deliveries, probe, lost } = newsOf(cluster)
  const isShown = (hop: Hop): boolean => isUnmuted(hop, muted)
  return {
    deliveries,
    probe: probe.filter(isShown),
    lost: isBetweenRounds(cluster) ? lost.filter(isShown) : [],
  }
}

function isUnmuted({ kind }: Hop, muted: Muted): boolean {
  return !muted.kinds.has(kind ?? -1)
}

/** Keeps at most `MAX_MESSAGES` items, from all parts of the list. */
function sampleEvenly<Item>(items: readonly Item[]): readonly Item[] {
  return items.filter((_, index) => (index * MAX_MESSAGES) % items.length < MAX_MESSAGES)
}

export function positionOf({ positions }: Pick<SceneInput, 'positions'>, node: number): Point {
  return positions[node] as Point
}

export function radiusOf({ radius, layoutName, cluster, viewport }: SceneInput, node: number): number {
  return layoutName === 'age' && node === cluster.metric.centre ? centreRadius(radius, viewport) : radius
}

/** Whether the nodes show their entries, at least for the focus member. */
export function showsEntries({ cluster, level, speech }: SceneInput): boolean {
  return cluster.lists !== null && level !== 'dot' && !speech
}

/**
 * Whether each node's body is coloured by that node's belief. That is so only for a large cluster in the dial
 * or tree layout.
 */
export function showsBeliefsOnBodies(input: SceneInput): boolean {
  const { cluster, layoutName } = input
  return isCrowded(cluster) && layoutName !== 'links' && !showsEntries(input)
}

/**
 * Whether the cursor is paused at the end of a round. The arrows then summarise that round instead of showing
 * messages in flight.
 */
export function isBetweenRounds({ motion, position }: Cluster): boolean {
  return motion === 'still' && Number.isInteger(position)
}
