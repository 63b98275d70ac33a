/** Says in a sentence or two how to read the graph. */
import type { OpeningMessages } from '../../locales/index.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Arrangement } from '../../session/view-state.ts'
import { layoutFor } from './stage.ts'
import { styleOf } from './styles.ts'

/** Returns the main sentence, and one that a small screen may leave out. */
export function pictureKey(
  cluster: Cluster,
  arrange: Arrangement,
  t: OpeningMessages,
): readonly [string, string?] {
  const { picture } = t
  const { gauge, spread } = cluster
  const hasTimeout = gauge.circles.some(({ isTimeout, label }) => isTimeout && label)
  if (layoutFor(cluster, arrange) === 'age')
    return hasTimeout ? [gauge.distanceKey, picture.beyond] : [gauge.distanceKey]
  const note = styleOf(cluster.wiring).note?.(cluster, t)
  if (note) return [`${gauge.shadeKey} ${note}`]
  const isPurple = (node: number): boolean =>
    node !== gauge.centre && cluster.observes(node) && gauge.shade(node) > 0
  const { wiring, position, hasRounds, detectsFailures } = cluster
  if (hasRounds && position === 0 && detectsFailures && wiring.shape === 'mesh' && !wiring.meaning)
    return [picture.seeds]
  if (!spread && !cluster.order.some(isPurple)) return [detectsFailures ? picture.links : '']
  if (spread) return [gauge.shadeKey, picture.tree]
  return [gauge.shadeKey]
}
