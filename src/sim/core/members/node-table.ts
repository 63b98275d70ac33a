/** What a node holds and shows in a protocol that spreads data instead of a member list. */
import { ABSENT, type Members } from './belief.ts'

/**
 * A node's data is one array of numbers, its cells: each variable in turn, with a number for each row. A
 * message body has the same layout, with ABSENT for what it leaves out. The trace records every change of a
 * cell, so views and invariants read the cells from frames, as they do beliefs. Such a protocol has no
 * `beliefs`, and its `members` returns an empty list with the cells.
 */
export interface NodeTable {
  readonly kind: 'table'
  /** Selects how the views present the cells. */
  readonly name: 'keys' | 'shares'
  /** A script keeps them in globals of these names: lists, or plain numbers if there is one row. */
  readonly variables: readonly string[]
  readonly rows: number
}

/** The most cells that a node can have. */
export const MAX_CELLS = 8

let empty: Members | undefined

/** An empty member list with the given cells. All nodes share the list, since none of them changes it. */
export function withCells(cells: readonly number[], { nodes }: { readonly nodes: number }): Members {
  if (empty?.stamps.length !== nodes)
    empty = { stamps: new Float64Array(nodes).fill(ABSENT), beliefs: new Uint8Array(nodes) }
  return { ...empty, cells }
}

// Anti-entropy's table: a value and a version for each key.

export const KEYS = ['a', 'b', 'c'] as const

export const MAX_VALUE = 99
/** The value of a deleted key. Written values are never negative. */
export const TOMBSTONE = -1
/** The value with which the reply to a digest asks for a key. */
export const WANTED = -2

/** Both are ABSENT if there is no entry. */
export interface Entry {
  readonly value: number
  /** The writer's clock in ms, plus its index divided by the number of nodes. */
  readonly version: number
}

export function entryIn(cells: ArrayLike<number>, key: number): Entry {
  return { value: cells[key] as number, version: cells[KEYS.length + key] as number }
}

// Push-sum's table: a sum and a weight.

/** An amount of sum and weight, at a node or in a message. */
export interface Share {
  sum: number
  weight: number
}

export function shareIn(cells: ArrayLike<number>): Share {
  return { sum: cells[0] as number, weight: cells[1] as number }
}

/** A node's own value: 10, 2, 13, 5, 16, 8 and so on, scattered over 0 to 18. */
export function startingValue(node: number): number {
  return (10 + 11 * node) % 19
}
