/** Partitions the cluster into sides according to the nodes' own beliefs. */
import { isSuspectedOrFailed } from '../../core/members/belief.ts'
import type { Frame } from '../frame.ts'

/** The side of a node that is down. */
export const NO_SIDE = -1

/**
 * Returns each node's side. Two nodes that are up are connected unless each believes that the other has
 * failed, and a side is a connected component. Sides are numbered from 0 in the order of their first members.
 */
export function believedSidesOf({ nodes, up, beliefs }: Frame): Int32Array {
  const sides = new Int32Array(nodes).fill(NO_SIDE)
  const suspects = (observer: number, subject: number): boolean =>
    isSuspectedOrFailed(beliefs[observer * nodes + subject] as number)
  const queue = new Int32Array(nodes)
  let side = 0
  for (let first = 0; first < nodes; first++) {
    if (up[first] !== 1 || sides[first] !== NO_SIDE) continue
    sides[first] = side
    queue[0] = first
    let end = 1
    for (let at = 0; at < end; at++) {
      const node = queue[at] as number
      for (let other = 0; other < nodes; other++) {
        if (up[other] !== 1 || sides[other] !== NO_SIDE) continue
        if (suspects(node, other) && suspects(other, node)) continue
        sides[other] = side
        queue[end++] = other
      }
    }
    side++
  }
  return sides
}

/** Returns the number of nodes on each side. */
export function sideSizes(sides: Int32Array): readonly number[] {
  const sizes: number[] = []
  for (const side of sides) if (side !== NO_SIDE) sizes[side] = (sizes[side] ?? 0) + 1
  return sizes
}
