/**
 * Draws what highlights individual nodes: selection outlines, and name tags for nodes too small to hold a
 * name.
 */
import { greatest, min, range } from 'd3'
import { groupsOf } from '../../../model/cards/stance.ts'
import type { Cluster } from '../../../model/cluster.ts'
import { isCrowded } from '../../../model/cluster.ts'
import {
  type Box,
  boxAround,
  centroid,
  clampBox,
  contains,
  directionOf,
  type Size,
} from '../../../ui/draw/geometry.ts'
import { firstClear, withGap } from '../../../ui/draw/placement.ts'
import { outlinedRect, type Shape } from '../../../ui/draw/shape.ts'
import { textTag } from '../../../ui/draw/text-box.ts'
import { polar } from '../layout/homes.ts'
import { distanceToBox, listBox, OUTLINE_REACH, squareAt } from '../layout/list-placement.ts'
import { positionOf, radiusOf, type SceneInput } from '../scene-input.ts'
import { disc } from './body.ts'
import { holdsName } from './nodes.ts'
import { ringsShown } from './ring.ts'

const TAG_SIZE = 13

/**
 * Returns the node that the path or the side panel's chart is about. Returns null during playback, when that
 * node changes too often to mark.
 */
export function ringedNode({ explained, charted, cluster }: SceneInput): number | null {
  const node = explained ?? charted ?? null
  const isShown = cluster.motion === 'still' && !cluster.step
  return isShown && node !== null && node < cluster.size ? node : null
}

export function ringShapes(input: SceneInput): Shape[] {
  const node = ringedNode(input)
  return node === null ? [] : [disc(positionOf(input, node), radiusOf(input, node) + 1.5, null, 'live', 3)]
}

/**
 * Outlines the selected nodes. A node that has a ring of beliefs gets a square outline, so
 * that it never has two rings.
 */
export function outlineShapes(input: SceneInput): Shape[] {
  const { cluster, selectedSubject } = input
  const shapes: Shape[] = []
  // Outline the node whose probe failed, which is the root of a suspicion's tree.
  const prober = input.news?.probe[0]?.from
  if (prober !== undefined)
    shapes.push(disc(positionOf(input, prober), radiusOf(input, prober) + 1, null, 'ink', 2))
  // Of several outlines for one node, the last wins.
  const dashes = new Map([
    [selectedSubject, [5, 5]],
    // The blue ring is mark enough for a selected node.
    [cluster.selected === ringedNode(input) ? null : cluster.selected, []],
  ])
  for (const [node, dash] of dashes) {
    if (node === null) continue
    const [position, radius] = [positionOf(input, node), radiusOf(input, node)]
    const reach = Math.max((input.sizes?.reach ?? OUTLINE_REACH) * radius, radius + 5)
    if (ringsShown(input).has(node))
      shapes.push({ ...outlinedRect(squareAt(position, reach + 1), 'ink', 2), dash, radius: reach / 4 })
    else shapes.push(disc(position, reach, null, 'ink', 2, dash))
  }
  return shapes
}

/**
 * Returns name tags for the metric's centre, the selected node, a few stopped nodes and the nodes on the
 * path. A node whose name is already shown gets none.
 */
export function nameTags(input: SceneInput): Shape[] {
  const { cluster, viewport, layoutName } = input
  const { centre } = cluster.metric
  const shapes: Shape[] = []
  const tags: Box[] = []
  for (const node of new Set([
    cluster.topicSides ? null : centre,
    cluster.selected,
    ...fewStopped(cluster),
    input.explained,
    ...input.path.flatMap(({ from, to }) => [from, to]),
  ])) {
    const isSource = layoutName === 'tree' && node === cluster.spread?.origin
    if (node === null || (isNamed(input, node) && !isSource)) continue
    const name = isSource ? input.t.picture.following.labels.source(node) : cluster.name(node)
    const { x, y } = positionOf(input, node)
    const ink = node !== cluster.selected && cluster.metric.shade(node) > 0 ? 'follow' : 'ink'
    const isMain = node === centre || node === cluster.selected
    const tag = textTag(
      { text: name, size: TAG_SIZE, ink, bold: isMain },
      viewport.textScale,
      isMain ? { ink } : { opacity: 0.7 },
    )
    // In a honeycomb, keep the tag close to its node, or it would seem to belong to the next row.
    const reach = input.layout.isHoneycomb ? input.radius : OUTLINE_REACH * radiusOf(input, node) + 5
    const below = reach + tag.height / 2
    const wanted =
      isSource || !(isMain || input.layout.isHoneycomb)
        ? clearestBox(input, node, tag)
        : clampBox(boxAround({ x, y: y + below }, tag), viewport.size)
    const box = firstClear([wanted], tags) ?? boxAround({ x, y: y - below }, tag)
    if (!contains({ x: 0, y: 0, ...viewport.size }, { x, y })) continue
    tags.push(box)
    shapes.push(...tag.at(box))
  }
  return shapes
}

/** Returns the running nodes that a followed update, or the suspicion in a tree, has not reached. */
function unreachedNodes({ cluster, layoutName, news }: SceneInput): number[] {
  const { spread, order, observes } = cluster
  if (layoutName === 'tree' && news?.deliveries.some(({ content }) => content === 'suspect')) {
    const isReached = (node: number): boolean => news.deliveries.some(({ to }) => to === node)
    return (groupsOf(cluster).get('alive') ?? []).map(({ node }) => node).filter((node) => !isReached(node))
  }
  if (!spread) return []
  const holders = order.filter(spread.has).length
  // If the number of holders has fallen, a node may have had the update and lost it, so label none as
  // unreached.
  if (holders === 0 || spread.progress().counts.some((count) => count > holders)) return []
  return order.filter((node) => observes(node) && !spread.has(node))
}

/**
 * Labels one of the nodes that the update has not reached, while playback is paused. Without the label, users
 * mistake hollow nodes for failed ones.
 */
export function unreachedTag(input: SceneInput, taken: () => readonly Box[]): Shape[] {
  const { cluster, viewport, level, layoutName, t } = input
  if (cluster.motion !== 'still' || cluster.step || level === 'table' || layoutName === 'age') return []
  const unreached = unreachedNodes(input)
  if (unreached.length === 0) return []
  const text = cluster.spread?.hasDiedOut() ? t.picture.neverTold : t.picture.notTold
  const tag = textTag({ text, size: TAG_SIZE - 1, ink: 'okText', bold: true }, viewport.textScale)
  const middle = centroid(input.positions)
  const boxes = unreached.map((node) => {
    const position = positionOf(input, node)
    return listBox(position, input.labelSides[node] ?? directionOf(middle, position), tag, input.radius)
  })
  const box = firstClear(boxes, [...taken(), ...withGap(input.positions, input.radius)], viewport.plotArea)
  return box ? tag.at(box) : []
}

/**
 * Stopped nodes get name tags only up to these counts of stopped nodes and of all nodes. More tags would
 * clutter the picture.
 */
const MAX_NAMED = { stopped: 3, nodes: 64 }

function fewStopped(cluster: Cluster): number[] {
  if (cluster.size > MAX_NAMED.nodes || !cluster.hasShortNames) return []
  const stopped = range(cluster.size).filter((node) => cluster.state(node) !== 'running')
  return stopped.length > MAX_NAMED.stopped ? [] : stopped
}

/** Returns the stopped nodes that get a label with their actual state while bubbles replace the cards. */
export function labelledStopped({ cluster, sizes }: SceneInput): number[] {
  return sizes && !isCrowded(cluster)
    ? cluster.order.filter((node) => !cluster.observes(node))
    : fewStopped(cluster)
}

/** Returns the box beside a node that is furthest from the other nodes. */
function clearestBox(input: SceneInput, node: number, size: Size): Box {
  const others = input.positions.filter((_, other) => other !== node)
  const boxes = range(0, 2 * Math.PI, Math.PI / 12).map((angle) =>
    clampBox(listBox(positionOf(input, node), polar(1, angle), size, input.radius), input.viewport.size),
  )
  return greatest(boxes, (box) => min(others, (other) => distanceToBox(other, box)) ?? 0) as Box
}

function isNamed(input: SceneInput, node: number): boolean {
  const { cluster, labelSides } = input
  const hasNameInside = cluster.state(node) === 'running' && holdsName(input, node)
  const isLabelled = (node === cluster.focus && !cluster.topicSides) || labelledStopped(input).includes(node)
  if (input.speech) return isLabelled || hasNameInside
  return hasNameInside || (Boolean(labelSides[node]) && cluster.state(node) !== 'running')
}
