/** Beliefs (the state that an observer assigns to a member) and the member list that holds them. */

/**
 * Live and stale are computed from an entry's age on the observer's clock; removed means deleted from the
 * list. Suspect and dead are announced by one node and passed on by the others.
 */
export const BELIEFS = ['unknown', 'live', 'stale', 'removed', 'suspect', 'dead'] as const

export type Belief = (typeof BELIEFS)[number]

export const UNKNOWN = 0
export const LIVE = 1
export const STALE = 2
export const REMOVED = 3
export const SUSPECT = 4
export const DEAD = 5

/** Whether the belief says that the member may have failed. False for an unknown member. */
export function isSuspectedOrFailed(belief: number): boolean {
  return belief !== LIVE && belief !== UNKNOWN
}

/** Whether the observer has given the member up: stale, dead or removed. A suspicion can still be refuted. */
export function isFailed(belief: number): boolean {
  return belief === STALE || isDeadOrRemoved(belief)
}

/** Whether the belief is final: dead or removed, as opposed to suspect or stale. */
export function isDeadOrRemoved(belief: number): boolean {
  return belief === DEAD || belief === REMOVED
}

/**
 * The stamp of an unlisted member. It is older than any other, so merging by maximum needs no special case.
 */
export const ABSENT = Number.NEGATIVE_INFINITY

/** A member list as every view and check sees it: typed arrays by member index. */
export interface Members {
  /**
   * The member's version: an integer that only the member itself increases. Depending on the protocol it is a
   * timestamp in ms, a heartbeat counter or an incarnation number. ABSENT if the member is not listed.
   */
  readonly stamps: Float64Array
  /** Indexes into BELIEFS. */
  readonly beliefs: Uint8Array
  /** One integer per member for each of the protocol's `notes`, in declaration order. */
  readonly notes?: readonly Int32Array[]
  /** The node's own data, in a protocol that declares a `table`. */
  readonly cells?: readonly number[]
}

export function beliefName(belief: number): Belief {
  return BELIEFS[belief] ?? 'unknown'
}
