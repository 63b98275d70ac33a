/** Builds the key: the sentence or two below the caption that explain how to read the graph. */

import type { Messages } from '../../locales/index.ts'
import { type Cluster, wrongVerdictsOf } from '../../model/cluster.ts'
import type { Arrangement } from '../../session/view-state.ts'
import { layoutFor } from './arrangements.ts'
import { pathTo } from './layers/spread.ts'
import { isHoneycomb } from './layout/honeycomb.ts'
import { isGivenUp, type LinkState, linksOf, MAX_FULLY_LINKED, MAX_LINKED } from './layout/links.ts'
import { isBetweenRounds } from './scene-input.ts'
import { styleOf } from './styles.ts'

/** Returns the key's main sentence, and an optional second one that a small screen hides. */
export function pictureKey(cluster: Cluster, arrange: Arrangement, t: Messages): readonly [string, string?] {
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
    // During playback the sentence stays, although only some rounds have such an arrow.
    const hasRetries =
      cluster.motion === 'playing'
        ? cluster.retriesSeeds?.()
        : cluster.calls().some(({ isSeedRetry }) => isSeedRetry)
    if (hasRetries && !step) return [picture.seedRetries]
  }
  const isPurple = (node: number): boolean =>
    node !== metric.centre && cluster.observes(node) && metric.shade(node) > 0
  const { topology, position, hasRounds, detectsFailures } = cluster
  if (hasRounds && position === 0 && detectsFailures && topology.shape === 'mesh' && !topology.meaning)
    return [picture.seeds]
  if (cluster.order.some(isPurple)) return [metric.shadeKey]
  const isWhole = !cluster.network.sides && !cluster.topicSides
  if (cluster.lists && !hasKeyRow(cluster) && isWhole && wrongVerdictsOf(cluster).length > 0)
    return [picture.wrongLinks]
  const failing = failingLinks(cluster)
  if (failing.has('suspect')) return [picture.links.suspect]
  return [failing.has('overdue') ? picture.links.overdue : '']
}

/** Returns the states of the focus member's links that have not snapped, if the picture shows them. */
function failingLinks(cluster: Cluster): ReadonlySet<LinkState> {
  const { detectsFailures, size, lists, focus } = cluster
  if (!detectsFailures || cluster.topicSides || size > MAX_LINKED || (isHoneycomb(cluster) && lists))
    return new Set()
  const own = linksOf(cluster).filter(({ a, b }) => a === focus || b === focus)
  return new Set(own.flatMap(({ states }) => (states && !states.some(isGivenUp) ? states[0] : [])))
}

/** Whether the key has a row of its own on the stage. Without tables, the picture cannot be read without it. */
export function hasKeyRow({ size, hasRounds }: Cluster): boolean {
  return hasRounds && size > MAX_FULLY_LINKED
}

/** Returns the sentences of that row. */
export function keyRow(cluster: Cluster, arrange: Arrangement, t: Messages): string {
  const { picture } = t
  const isDial = layoutFor(cluster, arrange) === 'age'
  const hasOwnCalls =
    !isDial &&
    isHoneycomb(cluster) &&
    isBetweenRounds(cluster) &&
    !cluster.topicSides &&
    !cluster.spread &&
    !cluster.step &&
    cluster.calls().some(({ from, to }) => from === cluster.focus || to === cluster.focus)
  const sentences = [
    isDial && picture.dots,
    ...pictureKey(cluster, arrange, t),
    hasOwnCalls && picture.ownCalls(cluster.focus),
  ]
  return sentences.filter(Boolean).join(t.steps.space)
}

/** Returns the caption of an exported graph, with the key if the stage shows one. */
export function exportedCaption(cluster: Cluster, arrange: Arrangement, t: Messages): string {
  const key = hasKeyRow(cluster) ? keyRow(cluster, arrange, t) : ''
  return [cluster.caption().text, key].filter(Boolean).join(t.steps.space)
}
