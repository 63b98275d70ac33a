/**
 * Decides which nodes of a crowd share a bubble, and whether the others' bubbles may have words. At rest that depends on the
 * beliefs alone. During playback, a form that has been left does not come back, so that the picture does not flicker.
 */
import { extent, groups, pairs, sort } from 'd3'
import { type Agreement, agreementOf } from '../../model/cards/agreement.ts'
import { accuses, type Stance, stancesOf } from '../../model/cards/stance.ts'
import type { Cluster } from '../../model/cluster.ts'
import { areSame } from '../../session/equality.ts'
import type { Point } from '../../ui/draw/geometry.ts'
import type { Layout } from './layout/layout.ts'

export interface Speech {
  /** The groups that share a large bubble, from left to right. */
  readonly shared: readonly Agreement[]
  /** The other nodes that suspect the member or presume it dead. Those that spoke earlier come first, and keep their room. */
  readonly own: readonly Stance[]
  /** Whether those are few enough for words. */
  readonly areFew: boolean
}

/** More sentences than this would hide where they are. */
const MAX_WORDED = 24
/** More shared bubbles do not fit in a row. */
const MAX_SHARING_SIDES = 3
/** Sides whose nodes are closer than this, in layout units, are still one heap. */
const MIN_SIDE_GAP = 1

/** Returns a function to call on each frame. Its result stays the same object while the moment does. */
export function createSpeechTracker(): (cluster: Cluster, layout: Layout) => Speech {
  let last: Speech = { shared: [], own: [], areFew: true }
  let sources: readonly unknown[] = []
  let topic: readonly unknown[] = []
  const ended = new Set<string>()

  return (cluster, layout) => {
    const { moment, motion, focus, network, topicSides } = cluster
    const isStill = motion === 'still'
    if (areSame([moment, isStill], sources)) return last
    sources = [moment, isStill]
    const nextTopic = [topicSides ? null : focus, cluster.state(focus), network.sides === null]
    const isNewTopic = !areSame(nextTopic, topic)
    if (isStill || isNewTopic) ended.clear()
    // Under loss, the focus moves from one accused member to the next, so only a real failure brings words back.
    const mayBeFew = isStill || last.areFew || (isNewTopic && !cluster.observes(focus))
    topic = nextTopic

    const stances = stancesOf(cluster).filter((stance) => stance !== null)
    const shown = last.shared.map(keyOf)
    const mayShow = (agreement: Agreement): boolean =>
      isStill || shown.includes(keyOf(agreement)) || (agreement.isLasting && !ended.has(keyOf(agreement)))
    const shared = agreementsIn(cluster, stances, layout).filter(mayShow)
    if (!isStill) for (const key of shown) ended.add(key)

    const sharing = new Set(shared.flatMap((agreement) => agreement.stances))
    const speaking = stances.filter((stance) => accuses(stance) && !sharing.has(stance))
    const ranks = new Map(isStill ? [] : last.own.map(({ node }, rank) => [node, rank]))
    const own = sort(speaking, ({ node }) => ranks.get(node) ?? ranks.size)
    last = { shared, own, areFew: own.length <= MAX_WORDED && mayBeFew }
    return last
  }
}

function keyOf({ side, kind }: Agreement): string {
  return `${side} ${kind}`
}

/** Sides that stand apart speak for themselves. Otherwise the whole cluster has to agree. */
function agreementsIn(cluster: Cluster, stances: readonly Stance[], layout: Layout): Agreement[] {
  const sides = cluster.topicSides ?? cluster.network.sides
  const bySide = sides && layout.isHoneycomb ? groups(stances, ({ node }) => sides[node] as number) : []
  const spans = bySide.map(([side, members]) => {
    const [left = 0, right = 0] = extent(members, ({ node }) => (layout.positions[node] as Point).x)
    return { side, members, left, right }
  })
  const inRow = sort(spans, ({ left }) => left)
  const standApart =
    inRow.length > 1 &&
    inRow.length <= MAX_SHARING_SIDES &&
    pairs(inRow).every(([one, next]) => next.left - one.right >= MIN_SIDE_GAP)
  const camps = standApart ? inRow : [{ side: null, members: stances }]
  return camps.flatMap(({ side, members }) => agreementOf(cluster, members, side) ?? [])
}
