/** What real logs add to the space–time view's history. */

/** A line of a host's log. */
export interface LineNote {
  readonly node: number
  readonly tick: number
  /** An index into BELIEFS; null for a line that states no belief. */
  readonly belief: number | null
  /** From the longest wording to the shortest. */
  readonly texts: readonly string[]
}

/** A stretch of a lane: a `silence` has no lines, and a `suspicion` ends in a verdict. */
export interface Period {
  readonly kind: 'silence' | 'suspicion'
  readonly node: number
  readonly fromTick: number
  readonly toTick: number
  readonly texts: readonly string[]
}

export interface LoggedNotes {
  /** In time order within a lane. */
  readonly lines: readonly LineNote[]
  readonly periods: readonly Period[]
}
