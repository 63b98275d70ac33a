/** Keeps peer sampling's views partial. At their default size, they would hold the whole of a small cluster. */
import type { Params } from '../../sim/core/parameter.ts'
import type { Scenario } from '../../sim/core/scenario.ts'

/** Returns the views that suit a cluster's size; nothing for another protocol. */
export function overlayParamsFor(protocol: string, nodes: number): Params {
  if (protocol !== 'peer-sampling') return {}
  // In a ring of views of two, all links are mutual, and no exchange would change them.
  if (nodes <= 5) return { viewSize: 2, overlay: 'random' }
  return { viewSize: nodes <= 16 ? 4 : 8, overlay: 'ring' }
}

/** Returns the views for another number of nodes; nothing if the user has chosen them. */
export function resizeOverlay({ protocol, nodes, params }: Scenario, to: number): Params {
  const suited = overlayParamsFor(protocol, nodes)
  const isChosen = Object.keys(suited).some((name) => params[name] !== suited[name])
  return isChosen ? {} : overlayParamsFor(protocol, to)
}
