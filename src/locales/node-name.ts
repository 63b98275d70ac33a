/** Node names and addresses, which are the same in every language. */

export function nodeName(node: number): string {
  return `n${node}`
}

/** Returns the address that the node would have as a real process. The network address 10.0.0.0 is skipped. */
export function nodeAddress(node: number): string {
  const host = node + 1
  return `10.0.${host >> 8}.${host & 255}:7946`
}

/** Returns the two nodes if an action targets exactly the link between them, in both directions; otherwise null. */
export function linkEndpoints(from: unknown, to: unknown): readonly number[] | null {
  if (typeof from !== 'string' || from !== to || !/^\d+,\d+$/.test(from)) return null
  return from.split(',').map(Number)
}

/** A sentence names this many nodes, and counts the rest. */
export const MAX_NAMED = 7

/** The sizes of more sides than this are not listed, and the sides are only counted. */
export const MAX_LISTED_SIDES = 6
