/** What a node holds: a member list, a partial view or a table. Views, exports and measures follow from it. */

import type { Params } from '../parameters/parameter.ts'
import type { NodeTable } from './node-table.ts'

export type Holding = MemberList | PartialView | NodeTable

/** An entry for every member that the node knows, with a stamp and a belief. */
interface MemberList {
  readonly kind: 'member-list'
}

export const MEMBER_LIST: MemberList = { kind: 'member-list' }

/**
 * A few of the members, which `Members` lists as live. An entry's age is no version of its member, so it is the
 * note `ages` and not a stamp.
 */
interface PartialView {
  readonly kind: 'partial-view'
  /** The parameter that limits the number of entries. */
  readonly sizeParameter: string
  /** Smaller views never mix. */
  readonly minMixingSize?: number
  /** The overlay's shape at the start. Defaults to a random one. */
  startsAs?(params: Params): 'ring' | 'star' | 'random'
}

interface Holder {
  readonly holds: Holding
}

/** Whether nodes hold stamps of each other, whose spread can be followed. */
export function hasStamps({ holds }: Holder): boolean {
  return holds.kind === 'member-list'
}

export function tableOf({ holds }: Holder): NodeTable | undefined {
  return holds.kind === 'table' ? holds : undefined
}

/** The most entries that a node's view may have; null if it has one for every member. */
export function viewSizeOf({ holds }: Holder, params: Params): number | null {
  return holds.kind === 'partial-view' ? Number(params[holds.sizeParameter]) : null
}
