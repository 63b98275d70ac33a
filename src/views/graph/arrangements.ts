/** Chooses the graph's layout, and lists the choices under Arrange by. */
import type { Messages } from '../../locales/index.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Arrangement } from '../../session/view-state.ts'
import type { LayoutName } from './layout/layout.ts'
import { MAX_FULLY_LINKED } from './layout/links.ts'

/**
 * Whether the tree layout is available for a suspicion's spread. A small cluster draws those arrows in the
 * link layout instead.
 */
function hasSuspicionTree({ lists, size, spread }: Cluster): boolean {
  return lists?.namesInformants === true && size > MAX_FULLY_LINKED && !spread
}

export function layoutFor(cluster: Cluster, arrange: Arrangement): LayoutName {
  const { hasAllPairs, spread, size, topology } = cluster
  if (cluster.viewpoint) return 'links'
  if (arrange === 'age' || !hasAllPairs) return 'age'
  if (arrange === 'tree' && hasSuspicionTree(cluster)) return 'tree'
  if (arrange === 'always-links' || !spread) return 'links'
  // A large mesh defaults to the tree, because its arrows would cross too often. In other topologies the
  // arrows follow the links.
  const isTangled = size > MAX_FULLY_LINKED && topology.shape === 'mesh'
  return arrange === 'tree' || isTangled ? 'tree' : 'links'
}

interface ArrangeChoice {
  readonly name: LayoutName
  readonly label: string
  readonly title: string
  readonly isPressed: boolean
  /** The value of the view state that selects this layout. */
  readonly arrange: Arrangement
}

export function arrangeChoices(cluster: Cluster, current: Arrangement, t: Messages): ArrangeChoice[] {
  const { arrange: words } = t.picture
  const { metric, spread } = cluster
  const choice = (name: LayoutName, arrange: Arrangement, label: string, title: string): ArrangeChoice => ({
    name,
    label,
    title,
    isPressed: name === layoutFor(cluster, current),
    // Choosing the default layout restores the default, which adapts to the next cluster.
    arrange: name === layoutFor(cluster, 'links') ? 'links' : arrange,
  })
  return [
    choice('links', 'always-links', words.links, words.linksTitle),
    ...(spread || hasSuspicionTree(cluster) ? [choice('tree', 'tree', words.tree, words.treeTitle)] : []),
    choice('age', 'age', metric.name ?? words.age, metric.distanceKey),
  ]
}
