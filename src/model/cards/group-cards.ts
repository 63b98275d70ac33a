/** Words the cards of a crowd: one for what has really happened, and one for each group of nodes that agree. */
import { extent, greatest, least, rollup, sort, sum } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { REMOVED, STALE } from '../../sim/core/members/belief.ts'
import { perObject } from '../../sim/core/per-object.ts'
import type { Ink } from '../../ui/draw/shape.ts'
import { type Cluster, isDown, perMoment } from '../cluster.ts'
import type { EntrySummary, MemberLists } from '../lists/member-lists.ts'
import type { Agreement } from './agreement.ts'
import { mistakeAboutSide, runningLines } from './sentence.ts'
import { groupsOf, type Stance, type StanceKind } from './stance.ts'

export interface GroupCard {
  readonly kind: 'fact' | StanceKind
  readonly claim: string
  /** Further lines, the most important first. */
  readonly details: readonly string[]
  /** The card where it has only a line or two. */
  readonly brief: string
  /** What the shade of the group's bodies means, or else the mark that they have on the dial. */
  readonly key?: string
  readonly ink: Ink
  /** Empty for the fact. */
  readonly stances: readonly Stance[]
}

interface Group {
  readonly cluster: Cluster
  readonly lists: MemberLists
  readonly stances: readonly Stance[]
  readonly t: Messages
}

const MAX_NODES_WITH_CARDS = 24

/** Whether the cluster has a card for each group of nodes that agree, and none for a node. */
export function isCrowd({
  size,
  detectsFailures,
  hasRounds,
  spread,
}: Pick<Cluster, 'size' | 'detectsFailures' | 'hasRounds' | 'spread'>): boolean {
  return size > MAX_NODES_WITH_CARDS && detectsFailures && hasRounds && !spread
}

const cardsIn = perObject((t: Messages) =>
  perMoment((cluster): readonly GroupCard[] => {
    const lists = cluster.focusEntries
    if (!lists) return []
    const groups = [...groupsOf(cluster)].map(([kind, stances]) =>
      cardOf(kind, { cluster, lists, stances, t }),
    )
    return [factCard(cluster, t), ...groups]
  }),
)

export function groupCardsOf(cluster: Cluster, t: Messages): readonly GroupCard[] {
  return cardsIn(t)(cluster)
}

interface SharedCards {
  /** One for each agreement. */
  readonly bubbles: readonly GroupCard[]
  /** The fact, and the groups of the nodes that have no part in an agreement. */
  readonly cards: readonly GroupCard[]
}

/** The words stay the same for as long as the agreements do, while the nodes may move on every frame. */
const sharedCards = perObject((_: readonly Agreement[]) => new Map<Messages, SharedCards>())

/** Words the bubbles of nodes that agree, and the cards that count everyone else. */
export function sharedCardsOf(cluster: Cluster, shared: readonly Agreement[], t: Messages): SharedCards {
  const known = sharedCards(shared).get(t)
  if (known) return known
  const lists = cluster.focusEntries as MemberLists
  const sharing = new Set(shared.flatMap(({ stances }) => stances.map(({ node }) => node)))
  const bubbles = shared.map(({ kind, stances }) => cardOf(kind, { cluster, lists, stances, t }, true))
  const groups = [...groupsOf(cluster)].flatMap(([kind, all]) => {
    const stances = all.filter(({ node }) => !sharing.has(node))
    return stances.length > 0 ? cardOf(kind, { cluster, lists, stances, t }) : []
  })
  const made = { bubbles, cards: [factCard(cluster, t), ...groups] }
  sharedCards(shared).set(t, made)
  return made
}

/** The nodes that suspect the focus member because their own probe failed, as far as the trace shows it, the earliest first. */
export const initiatorsOf = perMoment((cluster): readonly number[] => {
  const isKnown = cluster.lists?.namesInformants && !cluster.topicSides
  const stances = (isKnown && groupsOf(cluster).get('suspect')) || []
  const probers = summariesOf({ cluster, stances }).flatMap(({ onset }, index) =>
    onset?.informant === null ? { node: (stances[index] as Stance).node, tick: onset.tick } : [],
  )
  return sort(probers, ({ tick }) => tick).map(({ node }) => node)
})

function cardOf(kind: StanceKind, group: Group, isAll = false): GroupCard {
  const { cluster, stances } = group
  const claim = claimOf(kind, group, isAll)
  const details = DETAILS[kind](group)
  const isWrong = kind === 'failed' && stances.every((stance) => stance.isWrong)
  const brief = cluster.topicSides ? claim : [claim, ...details.slice(0, 1)].join(' · ')
  return { kind, stances, claim, details, brief, key: keyOf(kind, group), ink: isWrong ? 'alarmText' : 'ink' }
}

function factCard(cluster: Cluster, t: Messages): GroupCard {
  const fact = factOf(cluster, t)
  return { ...fact, kind: 'fact', stances: [], brief: [fact.claim, ...fact.details].join(' '), ink: 'ink' }
}

function factOf(cluster: Cluster, t: Messages): Pick<GroupCard, 'claim' | 'details'> {
  const { groups: words } = t.sentences
  const { focus, network } = cluster
  const sides = cluster.topicSides ?? network.sides
  if (!cluster.observes(focus)) return { claim: `${cluster.name(focus)} ${cluster.note(focus)}`, details: [] }
  const present = sides ? cluster.order.filter((node) => !isDown(cluster, node)) : []
  if (cluster.topicSides) {
    const sizes = rollup(
      present,
      (side) => side.filter(cluster.observes).length,
      (node) => sides?.[node],
    )
    const running = sum(sizes.values())
    return {
      claim: words.running({ count: running, isAll: running === cluster.size }),
      details: [words[network.sides ? 'split' : 'stillSplit']([...sizes.values()])],
    }
  }
  const { claim, evidence } = runningLines(cluster, t)
  const beyond = present.filter((node) => sides?.[node] !== sides?.[focus]).length
  const cutOff = beyond > 0 ? [words.cutOffFrom(beyond)] : []
  return { claim: claim[0] as string, details: evidence.length > 0 ? evidence.slice(0, 1) : cutOff }
}

function claimOf(kind: StanceKind, { cluster, stances, t }: Group, isAll: boolean): string {
  const { groups: words } = t.sentences
  const who = { count: stances.length, isAll }
  const beyond = words.otherSide(new Set(Array.from(cluster.topicSides ?? [])).size)
  const side = stances.some(({ isPartial }) => isPartial) ? words.partOf(beyond) : beyond
  const name = cluster.topicSides ? side : cluster.name(cluster.focus)
  if (cluster.state(cluster.focus) === 'left' && stances.every(({ belief }) => belief === REMOVED))
    return words.removed(who, name)
  if (kind === 'suspect' && !cluster.topicSides && stances.every(({ isWrong }) => isWrong))
    return words.wronglySuspect(who, name)
  const isUndetected = kind === 'alive' && isDown(cluster, cluster.focus)
  return words[isUndetected ? 'stillAlive' : kind](who, name)
}

function keyOf(kind: StanceKind, { cluster, stances, t }: Group): string | undefined {
  const { keys } = t.sentences.groups
  if (kind === 'failed') return keys.filled
  if (stances.some(({ node }) => cluster.metric.shade(node) > 0)) return keys.shade
  return stances.some(({ left }) => left !== null) ? keys.timer : undefined
}

const DETAILS: Readonly<Record<StanceKind, (group: Group) => string[]>> = {
  alive(group) {
    const { cluster, lists, stances, t } = group
    const { groups: words } = t.sentences
    if (!cluster.isFocusInTrouble) {
      if (!lists.drains) return []
      const [low = 0, high = 0] = extent(stances, ({ node, member }) => lists.stamp(node, member))
      return [words.holds(lists.headings.value, lists.stampText(low), lists.stampText(high))]
    }
    const waits = [...describeTimers(group), ...describePhi(group)]
    const isUnaware = cluster.topicSides || !cluster.observes(cluster.focus)
    return waits.length === 0 && isUnaware ? [words.unaware] : waits
  },

  suspect(group) {
    if (group.cluster.topicSides) return [...describeMistake(group), ...describeTimers(group)]
    const informants = summariesOf(group).map(({ onset }) => onset?.informant)
    const probed = informants.filter((informant) => informant === null).length
    const isKnown = informants.length > 0 && !informants.includes(undefined)
    const causes = isKnown ? [group.t.sentences.groups.causes(probed, informants.length - probed)] : []
    return [...causes, ...describeTimers(group)]
  },

  failed(group) {
    const { lists, stances, t } = group
    if (stances.every(({ isWrong }) => isWrong)) return describeMistake(group)
    if (lists.drains && stances.every(({ belief }) => belief === STALE)) return t.sentences.stale.slice(0, 1)
    // Without a timeout of its own, a node's verdict needs the protocol's reason.
    const [reason] = lists.drains ? [] : (summariesOf(group)[0]?.evidence ?? [])
    const states = [...new Set(stances.map(({ belief }) => belief))].sort().map(lists.stateText)
    const isOnlyState = states.some((state) => reason === t.sentences.listedAs(state)[0])
    return [reason && !isOnlyState ? reason : t.sentences.groups.states(states)]
  },

  unknown: () => [],
}

/** A large cluster's samples hold no reasons. */
function summariesOf({
  cluster: { lists, topicSides },
  stances,
}: Pick<Group, 'cluster' | 'stances'>): EntrySummary[] {
  return lists
    ? stances.map(({ node, member }) => lists.summary(node, lists.row(node, member), !topicSides))
    : []
}

function describeTimers({ cluster, lists, stances, t }: Group): string[] {
  // A large cluster's timers are all equally long, which saves reading thousands of rows.
  const leftOf = ({ left }: Stance): number => left ?? 0
  const read = cluster.hasAllPairs
    ? stances
    : ([least(stances, leftOf), greatest(stances, leftOf)] as Stance[])
  const [lowMs, highMs] = extent(read, ({ node, member }) => lists.row(node, member).leftMs)
  if (lowMs === undefined) return []
  const { firstTimeout, timeLeft, giveUp } = t.sentences.groups
  const isWholeRange = !cluster.topicSides && stances.every(({ left }) => left !== null)
  if (!isWholeRange) return [firstTimeout(lowMs)]
  return [stances[0]?.kind === 'suspect' ? giveUp(lowMs, highMs) : timeLeft(lowMs, highMs)]
}

function describePhi(group: Group): string[] {
  const {
    format,
    sentences: { groups: words },
  } = group.t
  const values = summariesOf(group).flatMap(({ phi }) => phi ?? [])
  const rising = values.filter(({ isDue }) => !isDue)
  const due = rising.length < values.length ? [words.due(values.length - rising.length)] : []
  const [low, high] = extent(rising, ({ value }) => value)
  if (low === undefined) return due
  const range = words.phi(format.tenths(low), format.tenths(high))
  // A node that does not monitor the member has no φ for it.
  return [values.length < group.stances.length ? words.onlyAt(range, rising.length) : range, ...due]
}

/** Gives a reason only if it holds for the whole group. */
function describeMistake(group: Group): string[] {
  const { cluster, stances, t } = group
  const truths = stances.map(({ node, member, belief }) => cluster.checkVerdict(node, member, belief))
  if (truths.includes(null)) return []
  if (cluster.topicSides) return mistakeAboutSide(cluster, t).slice(0, 1)
  const summaries = truths.includes('running') ? summariesOf(group) : []
  const [reason, other] = new Set(
    truths.map((truth, index) => (truth === 'running' && summaries[index]?.misledBy) || truth),
  )
  const state = cluster.observes(cluster.focus) ? 'running' : 'paused'
  return t.sentences.wrong[reason && !other ? reason : state].slice(0, 1)
}
