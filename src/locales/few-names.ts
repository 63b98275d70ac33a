/** The caption and the figures have little room, so they name no more nodes than this, and count the rest. */
export const MAX_SHORT_LIST = 3

/** Chooses the nodes to name, from a list with the most important first. */
export function firstNamed(nodes: readonly number[]): readonly number[] {
  return [...new Set(nodes)].slice(0, MAX_SHORT_LIST)
}
