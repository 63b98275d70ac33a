/**
 * Draws a followed update: the messages that delivered it, the calls that were wasted, and when each node got
 * it.
 */
import { cross, range } from 'd3'
import { isDown, isNewHolder, type Spread } from '../../../model/cluster.ts'
import type { NodePair } from '../../../model/presenters/presenter.ts'
import { REMOVED } from '../../../sim/core/members/belief.ts'
import { type Curve, pointOn, sliceOf } from '../../../ui/draw/curve.ts'
import { boxAround } from '../../../ui/draw/geometry.ts'
import { textWidth } from '../../../ui/draw/pen.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import type { Ink, Shape } from '../../../ui/draw/shape.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { type ArrowStyle, deliveryArrows, deliveryRoute, plainArrowStyle } from '../delivery-arrows.ts'
import { NAMED_RADIUS } from '../layout/fit.ts'
import { MAX_FULLY_LINKED } from '../layout/links.ts'
import { RING_REACH } from '../layout/list-placement.ts'
import { NUMBER_SIZE } from '../list-formats.ts'
import { curved } from '../routes.ts'
import type { SceneInput } from '../scene-input.ts'
import type { Title } from '../tables/table.ts'
import { TAKES_EFFECT } from '../transitions.ts'
import { drawLabel, listBoxOf } from './lists.ts'

interface SpreadLines {
  /**
   * The [sender, receiver] pairs that delivered the update in the round being drawn (`latest`) and before it
   * (`earlier`).
   */
  readonly latest: readonly NodePair[]
  readonly earlier: readonly NodePair[]
  readonly wasted: readonly NodePair[]
}

export function spreadLines({ cluster, layoutName }: SceneInput): SpreadLines {
  const { spread, size, step } = cluster
  if (!spread?.infectionEdges || layoutName === 'age') return { latest: [], earlier: [], wasted: [] }
  // A node that restarted may have received the update twice, or have lost it. A node that is down keeps its
  // incoming arrow, which explains its outgoing ones.
  const lastEdges = new Map(spread.infectionEdges.map((edge) => [edge[1], edge]))
  const edges = [...lastEdges.values()].filter(([, to]) => spread.has(to) || isDown(cluster, to))
  return {
    latest: edges.filter(([, to]) => isNewHolder(spread, to)),
    earlier: edges.filter(([, to]) => !isNewHolder(spread, to)),
    wasted: size <= MAX_FULLY_LINKED && layoutName === 'links' && !step ? spread.wastedCalls() : [],
  }
}

export function spreadShapes(input: SceneInput): Shape[] {
  const { cluster } = input
  if (!cluster.spread) return []
  const { latest, earlier, wasted } = spreadLines(input)
  const senders = new Map([...earlier, ...latest].map(([from, to]) => [to, from]))
  const routes = (pairs: readonly NodePair[]): Curve[] =>
    pairs.map(([from, to]) => deliveryRoute(input, from, to, senders.get(from)))
  const plain = plainArrowStyle(input)
  const { width, head } = plain
  const delivery = routes(
    cluster.step?.isDelivery ? cluster.step.calls.map(({ from, to }) => [from, to]) : [],
  )
  const flown = input.progress.step / TAKES_EFFECT
  const path = pathTo(cluster.selected, cluster.spread.infectionEdges ?? [])
  const highlighted = cluster.step
    ? delivery
    : routes([...earlier, ...latest].filter((edge) => path.includes(edge)))
  const { isByReply } = cluster.spread
  const arrowsFor = (pairs: readonly NodePair[], style: ArrowStyle): Shape[] => [
    ...deliveryArrows(routes(pairs.filter(([, to]) => !isByReply(to))), style, false),
    ...deliveryArrows(routes(pairs.filter(([, to]) => isByReply(to))), style, true),
  ]
  const bold = { ...plain, width: 2.4 * width, head: 1.5 * head }
  const isReplying = input.kinds[cluster.step?.calls[0]?.kind ?? -1]?.arrow.isHollow === true
  const growing = flown > 0 && flown < 1 ? delivery.map((route) => sliceOf(route, 0, flown)) : []
  return [
    { ...curved(highlighted, 'follow', 9 * width), opacity: cluster.step ? 0.18 : 0.35 },
    // Wasted calls have no arrowheads, so that the only arrowhead at a node shows where it got the update
    // from.
    { ...curved(routes(wasted), 'soft', width, [1.5 * width, 3.5 * width]), opacity: 0.55 },
    ...arrowsFor(earlier, { ...plain, opacity: input.layoutName === 'tree' ? 0.85 : 0.6 }),
    ...arrowsFor(latest, bold),
    ...deliveryArrows(growing, bold, isReplying),
    ...(input.isRoundOver && cluster.size <= MAX_FULLY_LINKED ? lineLabels(input, routes) : []),
  ]
}

const LINE_TEXT = 11
/** Where along a line its label may go, in order of preference. */
const LABEL_SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]

/**
 * Labels one wasted call and one reply, if there is a free place. A small window has no legend to explain
 * those lines.
 */
function lineLabels(input: SceneInput, routes: (pairs: readonly NodePair[]) => Curve[]): Shape[] {
  const { cluster, positions, radius, viewport, t } = input
  const { latest, earlier, wasted } = spreadLines(input)
  const size = LINE_TEXT * viewport.textScale
  const deliveries = [...latest, ...earlier]
  const onArrows = routes(deliveries).map((route) => range(0, 1, 0.025).map((share) => pointOn(route, share)))
  const taken = withGap(positions, RING_REACH * radius + size)
  const shapes: Shape[] = []
  const labelOne = (pairs: readonly NodePair[], text: string, ink: Ink): void => {
    const tag = textTag({ text, size, ink }, 1, { lineHeight: 1.3 * size, padding: { x: 2, y: 0 } })
    for (const [share, pair] of cross(LABEL_SHARES, pairs)) {
      const box = boxAround(pointOn(routes([pair])[0] as Curve, share), tag)
      const otherArrows = onArrows.filter((_, index) => deliveries[index] !== pair).flat()
      if (!firstClear([box], [...taken, ...withGap(otherArrows, size / 3)])) continue
      taken.push(box)
      shapes.push(...tag.at(box))
      return
    }
  }
  const { labels } = t.picture.following
  labelOne(wasted, labels.wasted, 'soft')
  labelOne(
    deliveries.filter(([, to]) => cluster.spread?.isByReply(to)),
    labels.reply,
    'follow',
  )
  return shapes
}

/** Returns the chain of messages through which the update reached a node. */
export function pathTo(node: number | null, infectionEdges: readonly NodePair[]): NodePair[] {
  const path: NodePair[] = []
  let next = node
  for (const edge of infectionEdges.toReversed())
    if (edge[1] === next) {
      path.push(edge)
      next = edge[0]
    }
  return path
}

function labelParts({ cluster, t }: SceneInput, spread: Spread, node: number): readonly string[] {
  const { labels } = t.picture.following
  const { origin, stamp, isRumour } = spread
  if (!spread.has(node)) return node === origin && stamp === null ? labels.writes : []
  if (node === origin)
    return isRumour || stamp === null || !cluster.lists
      ? [labels.started]
      : labels.wrote(cluster.lists.stampText(stamp))
  const round = spread.round(node)
  return round === null ? [labels.has] : labels.after(round)
}

/** Returns the label with the time at which a node got the update, or null if the node needs none. */
export function spreadLabel(input: SceneInput, spread: Spread, node: number): Title | null {
  const text = labelParts(input, spread, node).join(' ')
  const bold = isNewHolder(spread, node)
  return text === '' ? null : { text, ink: bold ? 'follow' : 'ink', bold }
}

/**
 * Draws the update's label in the place of a node's list. Returns null if the node shows its usual list or
 * note instead.
 */
export function spreadLabelShapes(input: SceneInput, node: number): Shape[] | null {
  const { cluster, level, scale, t } = input
  const { spread, lists } = cluster
  if (!spread || level === 'table' || cluster.state(node) !== 'running') return null
  const label = spreadLabel(input, spread, node)
  const box = listBoxOf(input, node)
  // The root of the tree has arrows on all sides, which a label would cover.
  const isRoot = input.layoutName === 'tree' && node === spread.origin
  if (!label || !box || isRoot || hasRoundMark(input, node)) return []
  const fits = scale * textWidth(label.text, NUMBER_SIZE) <= box.width
  const parts = fits ? [label.text] : labelParts(input, spread, node)
  const hasStopped = spread.isRumour && lists?.row(node, spread.origin).belief === REMOVED
  const texts = hasStopped ? [...parts.slice(-1), t.picture.following.labels.stopped] : parts
  return drawLabel(input, node, texts, label)
}

/**
 * Whether a node shows the number of rounds that the update took as a small mark, because a label does not
 * fit.
 */
export function hasRoundMark(
  { cluster, labelSides, radius, layoutName, layout, level }: SceneInput,
  node: number,
): boolean {
  if (!cluster.spread?.round(node) || layoutName === 'age') return false
  // Dots have no space for both this mark and a partition's letter.
  if (level === 'dot' && cluster.network.sides) return false
  // Inside a grid, a label would cover an arrow.
  if (cluster.size > MAX_FULLY_LINKED || cluster.topology.shape === 'grid')
    return (
      radius >= NAMED_RADIUS &&
      level !== 'table' &&
      (level !== 'dot' || layout.isHoneycomb === true || cluster.size <= MAX_FULLY_LINKED)
    )
  return !labelSides[node] || (level !== 'table' && cluster.state(node) === 'paused')
}
