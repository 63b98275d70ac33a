/**
 * Decides which nodes share a speech bubble, and how detailed the other bubbles are. While paused, that depends only on
 * the beliefs. During playback, bubbles do not return to a longer form, so that the picture does not flicker.
 */
import { groups, max, min, pairs, sort } from 'd3'
import { type Agreement, agreementOf } from '../../model/cards/agreement.ts'
import { accuses, type Stance, stancesOf } from '../../model/cards/stance.ts'
import { type Cluster, isCrowded } from '../../model/cluster.ts'
import { areSame } from '../../session/equality.ts'
import { centroid, directionOf, type Point } from '../../ui/draw/geometry.ts'
import type { Layout } from './layout/layout.ts'

export interface Speech {
  /** The groups that share a bubble, from left to right. */
  readonly shared: readonly Agreement[]
  /** The nodes that have a bubble of their own. Those that had one earlier come first, so that it stays in place. */
  readonly own: readonly Stance[]
  /** What those bubbles hold: a belief with its reason, only the belief, or a sign for it. */
  readonly form: 'reasons' | 'words' | 'signs'
}

/** Used when the nodes' bodies show the beliefs. Only the labels of actual states are drawn. */
export const NO_BELIEFS: Speech = { shared: [], own: [], form: 'reasons' }

/** The most bubbles of each form. With more, the next shorter form is used. */
const MAX_BUBBLES = { reasons: 2, words: 24 }
/** More shared bubbles do not fit in a row. */
const MAX_SHARING_SIDES = 3
/** Sides whose nodes are closer than this, in layout units, are treated as one group. */
const MIN_SIDE_GAP = 1.05

/** Returns a function to call on each frame. It returns the same object until the moment changes, or playback starts or stops. */
export function createSpeechTracker(): (cluster: Cluster, layout: Layout) => Speech {
  let last = NO_BELIEFS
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
    // Under loss, the focus moves from one accused member to the next, so only a real failure restores the longest form.
    const longest = isStill || (isNewTopic && !cluster.observes(focus)) ? 'reasons' : last.form
    topic = nextTopic

    const stances = stancesOf(cluster).filter((stance) => stance !== null)
    const shown = last.shared.map(keyOf)
    // In a small cluster a suspicion spreads and clears steadily, so its shared bubble does not flicker.
    const isSmallSuspicion = ({ kind }: Agreement): boolean => kind === 'suspect' && !isCrowded(cluster)
    const mayShow = (agreement: Agreement): boolean =>
      isStill ||
      isSmallSuspicion(agreement) ||
      shown.includes(keyOf(agreement)) ||
      (agreement.isLasting && !ended.has(keyOf(agreement)))
    const shared = agreementsIn(cluster, stances, layout).filter(mayShow)
    if (!isStill) for (const key of shown) ended.add(key)

    const sharing = new Set(shared.flatMap((agreement) => agreement.stances))
    // If the shared bubble is an accusation, nodes that believe the member alive also get their own bubble.
    const isAmongAccusers = shared.some(({ kind, side }) => kind !== 'alive' && side === null)
    const speaking = stances.filter((stance) => !sharing.has(stance) && (isAmongAccusers || accuses(stance)))
    const ranks = new Map(isStill ? [] : last.own.map(({ node }, rank) => [node, rank]))
    const own = sort(speaking, ({ node }) => ranks.get(node) ?? ranks.size)
    last = { shared, own, form: formOf(own.length, longest) }
    return last
  }
}

function formOf(count: number, longest: Speech['form']): Speech['form'] {
  if (longest === 'signs' || count > MAX_BUBBLES.words) return 'signs'
  return longest === 'words' || count > MAX_BUBBLES.reasons ? 'words' : 'reasons'
}

function keyOf({ side, kind }: Agreement): string {
  return `${side} ${kind}`
}

/** Returns the groups that share a belief: per side if the sides are drawn apart, otherwise for the whole cluster. */
function agreementsIn(cluster: Cluster, stances: readonly Stance[], layout: Layout): Agreement[] {
  const sides = cluster.topicSides ?? cluster.network.sides
  const bySide = (sides ? groups(stances, ({ node }) => sides[node] as number) : []).map(
    ([side, members]) => ({
      side,
      members,
      positions: members.map(({ node }) => layout.positions[node] as Point),
    }),
  )
  const inRow = sort(bySide, ({ positions }) => centroid(positions).x)
  const standApart =
    inRow.length > 1 &&
    inRow.length <= MAX_SHARING_SIDES &&
    pairs(inRow).every(([one, next]) => gapBetween(one.positions, next.positions) >= MIN_SIDE_GAP)
  const candidates = standApart ? inRow : [{ side: null, members: stances }]
  return candidates.flatMap(({ side, members }) => agreementOf(cluster, members, side) ?? [])
}

/** Measures along the line between the two groups' centres. The gap is negative if they are mixed. */
function gapBetween(these: readonly Point[], those: readonly Point[]): number {
  const axis = directionOf(centroid(these), centroid(those))
  const along = ({ x, y }: Point): number => x * axis.x + y * axis.y
  return (min(those, along) ?? 0) - (max(these, along) ?? 0)
}
