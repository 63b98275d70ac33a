/**
 * Builds the key: the sentence or two below the caption that explain how to read the graph. During a failure
 * the protocol's rule, a sentence about how it detects failures, may be shown instead.
 */

import type { Messages } from '../../locales/index.ts'
import { groupsOf } from '../../model/cards/stance.ts'
import { type Cluster, newsOf } from '../../model/cluster.ts'
import type { Arrangement } from '../../session/view-state.ts'
import { layoutFor } from './arrangements.ts'
import { pathTo } from './layers/spread.ts'
import { isHoneycomb } from './layout/honeycomb.ts'
import { MAX_FULLY_LINKED } from './layout/links.ts'
import { isBetweenRounds } from './scene-input.ts'
import { styleOf } from './styles.ts'

/** Returns the key's main sentence, and an optional second one that a small screen hides. */
function pictureKey(cluster: Cluster, arrange: Arrangement, t: Messages): readonly [string, string?] {
  const { picture } = t
  const { metric, spread, selected, step } = cluster
  const hasTimeout = metric.circles.some(({ isTimeout, label }) => isTimeout && label)
  if (layoutFor(cluster, arrange) === 'age')
    return hasTimeout ? [metric.distanceKey, picture.beyond] : [metric.distanceKey]
  const { arrowKey, pathKey, replyKey } = picture.following
  const hops = step ? 0 : pathTo(selected, spread?.infectionEdges ?? []).length
  if (selected !== null && hops > 0 && spread?.has(selected))
    return [metric.shadeKey, pathKey(cluster.name(selected), hops)]
  if (spread) return [metric.shadeKey, cluster.order.some(spread.isByReply) ? replyKey : arrowKey]
  const note = styleOf(cluster.topology).note?.(cluster, t)
  if (note) return [`${metric.shadeKey} ${note}`]
  if (!hasKeyRow(cluster)) {
    // During playback, show the sentence whenever retries are possible, so that it does not flicker from
    // round to round.
    const hasRetries =
      cluster.motion === 'playing'
        ? cluster.retriesSeeds?.()
        : cluster.calls().some(({ isSeedRetry }) => isSeedRetry)
    if (hasRetries && !step) return [picture.seedRetries]
  }
  const isShaded = (node: number): boolean =>
    node !== metric.centre && cluster.observes(node) && metric.shade(node) > 0
  const { topology, position, hasRounds, detectsFailures } = cluster
  if (hasRounds && position === 0 && detectsFailures && topology.shape === 'mesh' && !topology.meaning)
    return [picture.seeds]
  // During a failure, return no key, so that the protocol's rule is shown instead.
  if (cluster.isOriginal && !step) return [cluster.isFocusInTrouble ? '' : t.steps.original.round]
  return [cluster.order.some(isShaded) ? metric.shadeKey : '']
}

/** Returns the protocol's rule if the topic is a failure or an accusation, and otherwise an empty string. */
function ruleOf(
  { isFocusInTrouble, spread, topicSides, network, focusEntries, viewpoint }: Cluster,
  t: Messages,
): string {
  if (viewpoint) return viewpoint.hint()
  const rule = isFocusInTrouble && !spread ? focusEntries?.explanation : undefined
  return rule && topicSides && network.sides ? t.sentences.rules.partition : (rule ?? '')
}

/**
 * Returns the sentences below the caption. That is the key, unless it is empty or has its own row; then it is
 * the protocol's rule.
 */
export function linesBelowCaption(
  cluster: Cluster,
  arrange: Arrangement,
  t: Messages,
  hasBubbles = false,
): readonly [string, string?] {
  const rule = ruleOf(cluster, t)
  // While bubbles are shown, past messages replace the calls that the key describes, so show the rule
  // instead.
  if (cluster.viewpoint || hasKeyRow(cluster) || (hasBubbles && rule)) return [rule]
  const key = pictureKey(cluster, arrange, t)
  return key[0] === '' ? [rule] : key
}

/** Whether the key has its own row on the stage. A large cluster has no tables, so its picture needs the key. */
export function hasKeyRow({ size, hasRounds, viewpoint }: Cluster): boolean {
  return hasRounds && !viewpoint && size > MAX_FULLY_LINKED
}

/** Returns the text of the key's own row (see `hasKeyRow`). */
export function keyRow(cluster: Cluster, arrange: Arrangement, t: Messages): string {
  const layoutName = layoutFor(cluster, arrange)
  if (layoutName === 'tree' && !cluster.spread) {
    const { deliveries, probe } = newsOf(cluster)
    const hasArrows = cluster.isFocusInTrouble && deliveries.length + probe.length > 0
    if (!hasArrows) return t.picture.emptyTree
    const kinds = (['suspect', 'failed'] as const).filter((kind) => groupsOf(cluster).has(kind))
    const fills = kinds.map((kind) => t.picture.treeFills[kind](cluster.focus))
    return [t.picture.tree(probe[0]?.from ?? null), ...fills].join(t.steps.space)
  }
  const sentences = [
    layoutName === 'age' && t.picture.dots,
    ...pictureKey(cluster, arrange, t),
    layoutName === 'links' && honeycombKey(cluster, t),
  ]
  return sentences.filter(Boolean).join(t.steps.space)
}

/**
 * Returns the sentence that says a healthy honeycomb shows only the focus member's calls, or an empty string.
 */
function honeycombKey(cluster: Cluster, { picture }: Messages): string {
  const { focus, isFocusInTrouble, spread, step } = cluster
  if (!isHoneycomb(cluster) || !isBetweenRounds(cluster) || isFocusInTrouble || spread || step) return ''
  return cluster.calls().some(({ from, to }) => from === focus || to === focus) ? picture.ownCalls(focus) : ''
}

/** Returns the caption of an exported graph, with the rule and the key if the stage shows them. */
export function exportedCaption(cluster: Cluster, arrange: Arrangement, t: Messages): string {
  const key = hasKeyRow(cluster) ? keyRow(cluster, arrange, t) : ''
  return [cluster.caption().text, ruleOf(cluster, t), key].filter(Boolean).join(t.steps.space)
}
