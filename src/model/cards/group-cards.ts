/** Words the cards beside a crowd's dial: one for what has really happened, and one for each group of nodes that agree. */
import { extent, greatest, least } from 'd3'
import type { Messages } from '../../locales/index.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { type Cluster, isDown, perMoment } from '../cluster.ts'
import type { MemberLists } from '../lists/member-lists.ts'
import { commonClaimKind, reasonOf, summariesOf } from './claims.ts'
import { groupsOf, type Stance, type StanceKind } from './stance.ts'

export interface GroupCard {
  readonly kind: 'fact' | StanceKind
  readonly claim: string
  /** Further lines, the most important first. */
  readonly details: readonly string[]
  /** What the mark on the group's bodies means. */
  readonly key?: string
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

/** Whether the cluster has too many nodes for a card at each. */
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

function cardOf(kind: StanceKind, group: Group): GroupCard {
  const { cluster, stances, t } = group
  const name = cluster.name(cluster.focus)
  const claim = t.sentences.groups.claims[commonClaimKind(cluster, stances)](stances.length, name)
  return { kind, stances, claim, details: detailsOf(kind, group), key: keyOf(kind, group) }
}

function factCard(cluster: Cluster, t: Messages): GroupCard {
  const { focus, network, order } = cluster
  const { sides } = network
  const name = cluster.name(focus)
  if (!cluster.observes(focus))
    return { kind: 'fact', claim: `${name} ${cluster.note(focus)}`, details: [], stances: [] }
  const beyond = sides ? order.filter((node) => sides[node] !== sides[focus] && !isDown(cluster, node)) : []
  const details = beyond.length > 0 ? [t.sentences.groups.cutOffFrom(beyond.length)] : []
  return { kind: 'fact', claim: t.sentences.running(name)[0] as string, details, stances: [] }
}

function keyOf(kind: StanceKind, { cluster, stances, t }: Group): string | undefined {
  const { keys } = t.sentences.groups
  if (kind === 'failed') return keys.filled
  if (stances.some(({ node }) => cluster.metric.shade(node) > 0)) return keys.shade
  return stances.some(({ left }) => left !== null) ? keys.timer : undefined
}

function detailsOf(kind: StanceKind, group: Group): string[] {
  const { cluster, lists, stances, t } = group
  if (kind !== 'alive') {
    const reason = reasonOf(cluster, stances, t)
    return [...(reason ? [reason] : []), ...describeTimers(group)]
  }
  if (cluster.isFocusInTrouble) return [...describeTimers(group), ...describePhi(group)]
  if (!lists.drains) return []
  const [low = 0, high = 0] = extent(stances, ({ node, member }) => lists.stamp(node, member))
  return [t.sentences.groups.holds(lists.headings.value, lists.stampText(low), lists.stampText(high))]
}

function describeTimers({ cluster, lists, stances, t }: Group): string[] {
  // A large cluster's timers are all equally long, which saves reading thousands of rows.
  const leftOf = ({ left }: Stance): number => left ?? 0
  const read = cluster.hasAllPairs
    ? stances
    : ([least(stances, leftOf), greatest(stances, leftOf)] as Stance[])
  const [lowMs, highMs] = extent(read, ({ node, member }) => lists.row(node, member).leftMs)
  if (lowMs === undefined) return []
  const { firstTimeout, timeLeft } = t.sentences.groups
  return [stances.every(({ left }) => left !== null) ? timeLeft(lowMs, highMs) : firstTimeout(lowMs)]
}

function describePhi(group: Group): string[] {
  const {
    format,
    sentences: { groups: words },
  } = group.t
  const { cluster, stances } = group
  const values = cluster.hasAllPairs ? summariesOf(cluster, stances).flatMap(({ phi }) => phi ?? []) : []
  const rising = values.filter(({ isDue }) => !isDue)
  const due = rising.length < values.length ? [words.due(values.length - rising.length)] : []
  const [low, high] = extent(rising, ({ value }) => value)
  if (low === undefined) return due
  const range = words.phi(format.tenths(low), format.tenths(high))
  // A node that does not monitor the member has no φ for it.
  return [values.length < stances.length ? words.onlyAt(range, rising.length) : range, ...due]
}
