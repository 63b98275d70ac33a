/** Says in a sentence or two how to read the graph. */
import type { OpeningMessages } from '../../locales/index.ts'
import type { Arrangement } from '../../session/view-state.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { drawnShare } from './layers/overlay.ts'
import { layoutFor } from './stage.ts'

/** Returns the main sentence, and one that a small screen may leave out. */
export function pictureKey(
  cluster: Cluster,
  arrange: Arrangement,
  { picture, overlay }: OpeningMessages,
): readonly [string, string?] {
  const { gauge, spread, lists, focus } = cluster
  const hasTimeout = gauge.circles.some(({ isTimeout, label }) => isTimeout && label)
  if (layoutFor(cluster, arrange) === 'age')
    return hasTimeout ? [gauge.distanceKey, picture.beyond] : [gauge.distanceKey]
  if (cluster.wiring.isOverlay && drawnShare(cluster) < 1) return [`${gauge.shadeKey} ${overlay.sampled}`]
  if (spread) return [gauge.shadeKey, picture.tree]
  return lists && cluster.hasStamps ? [gauge.shadeKey, picture.news(focus)] : [gauge.shadeKey]
}
