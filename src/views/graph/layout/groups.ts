/** Finds the groups of nodes that still hold together, from their beliefs alone. */
import { greatest, max, mean } from 'd3'
import type { Cluster } from '../../cluster/cluster.ts'
import { bondOf } from './links.ts'

/** In a mesh, nodes are one group if the bonds between them average at least this. */
const COHESIVE = 0.66
/** Nodes that were in one group get this much credit, so that the groups do not flicker. */
const LOYALTY = 0.06
/** So many of a group's members speak for it in a mesh. */
const MAX_ASKED = 12

/** Returns the groups, largest first. `wereTogether` tells of the groups before. */
export function groupsOf(cluster: Cluster, wereTogether: (a: number, b: number) => boolean): number[][] {
  const isMesh = cluster.wiring.shape === 'mesh'
  const bond = (a: number, b: number): number | undefined => {
    if (a === b) return undefined
    const found = bondOf(cluster, a, b)
    if (found === null) return isOutsider(cluster, a, b) || isOutsider(cluster, b, a) ? 0 : undefined
    // In a topology, distant entries are always old, and one link is enough to hold two parts together.
    if (!isMesh) return found > 0 ? 1 : 0
    return found + (wereTogether(a, b) ? LOYALTY : 0)
  }
  /** Undefined if no node of either group has an entry for one of the other. */
  const cohesion = (one: readonly number[], other: readonly number[]): number | undefined => {
    const asked = (members: readonly number[]) => (isMesh ? members.slice(0, MAX_ASKED) : members)
    const bonds = asked(one).flatMap((a) => asked(other).flatMap((b) => bond(a, b) ?? []))
    return isMesh ? mean(bonds) : max(bonds)
  }
  /** Puts some nodes into the group that holds them best, or else into one of their own. */
  const join = (groups: number[][], nodes: readonly number[], ifUnknown: number): void => {
    const scored = groups.map((group) => ({ group, score: cohesion(nodes, group) ?? ifUnknown }))
    const best = greatest(scored, ({ score }) => score)
    if (best && best.score >= COHESIVE) best.group.push(...nodes)
    else groups.push([...nodes])
  }

  const { order, observes } = cluster
  const parts: number[][] = []
  for (const node of [...order.filter(observes), ...order.filter((node) => !observes(node))])
    join(parts, [node], 0)
  // The first nodes had few others to go by. Not to know each other is no reason to stay apart.
  const groups: number[][] = []
  for (const part of parts.sort((a, b) => b.length - a.length)) join(groups, part, COHESIVE)
  return groups.map((group) => {
    const members = new Set(group)
    return order.filter((node) => members.has(node))
  })
}

/** A node that has yet to join is in no list, and waits outside. */
function isOutsider(cluster: Cluster, observer: number, node: number): boolean {
  return cluster.observes(observer) && cluster.state(node) === 'absent'
}
