/** Describes the path on which an update reached a node. */

import type { PanelMessages } from '../../locales/index.ts'
import { nodeName } from '../../locales/node-name.ts'
import type { Infection, Spread as Infections } from '../../sim/trace/queries/infection.ts'

/** Describes the chain of nodes through which a node got the update. Null if there is nothing to explain. */
export function describeInfectionPath(
  { infections, first }: Infections,
  node: number,
  { followed }: PanelMessages,
): string | null {
  const infection = infections[node]
  if (!infection) return first === null ? null : followed.notYet(nodeName(node))
  const names = chainOf(infection).map((one) => nodeName(one))
  if (infection.hops === 0) return followed.itself(nodeName(node))
  if (names.length === 1)
    return infection.tick < 0 ? followed.unknown(nodeName(node)) : followed.fromStart(nodeName(node))
  const newer = first !== null && infection.stamp > first.stamp
  const chain = newer ? followed.newerChain(names) : followed.chain(names)
  if (infection.hops !== null) return chain
  let root = infection
  while (root.parent) root = root.parent
  // The chain does not start at the update's origin. Either its first node had the update when it started
  // (perhaps restored from an earlier process), or the earlier rounds are no longer in memory.
  return `${chain} ${root.from < 0 && root.tick >= 0 ? followed.fromStart(nodeName(root.node)) : followed.letGo}`
}

/** Returns the node, the node that infected it, and so on, as far back as is known. */
function chainOf(infection: Infection): number[] {
  const nodes = [infection.node]
  for (let one = infection; one.from >= 0; one = one.parent) {
    nodes.push(one.from)
    if (one.parent === null) break
  }
  return nodes
}
