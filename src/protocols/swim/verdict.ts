/** The types of the precedence tables. */

/** The update types that the tables cover. Dead is the paper's confirm. */
export type UpdateType = 'alive' | 'suspect' | 'dead'

/** The locally held state of the update's subject. The last three apply to oneself. */
export type HeldState = 'unknown' | 'alive' | 'suspect' | 'dead' | 'left' | 'self' | 'leaving' | 'gone'

/** What to do with an update. All but ignoring, refuting and conflicts disseminate it. */
export type UpdateVerdict =
  | 'ignore'
  /** Add an unlisted member. */
  | 'enter'
  /** Mark it alive at the update's incarnation. */
  | 'revive'
  /** Another process claims its name. */
  | 'conflict'
  /** Accept the new address if the member has been dead for long enough. */
  | 'reclaim'
  | 'suspect'
  /** Count a confirmation of a running suspicion. */
  | 'confirm'
  /** Mark it dead, or left if the update comes from the member itself. */
  | 'bury'
  | 'refute'
  /** Refute, unless the update matches what the member announces itself. */
  | 'dispute'

export type Verdicts = readonly [older: UpdateVerdict, same: UpdateVerdict, newer: UpdateVerdict]

/** An exhaustive table. The last column is for an alive from a different address. */
export interface PrecedenceTable {
  readonly alive: Readonly<Record<HeldState, readonly [...Verdicts, elsewhere: UpdateVerdict]>>
  readonly suspect: Readonly<Record<HeldState, Verdicts>>
  readonly dead: Readonly<Record<HeldState, Verdicts>>
}

/**
 * How the update's incarnation compares with the stored one; `elsewhere` is an alive from another address.
 */
export type IncarnationAge = 'older' | 'same' | 'newer' | 'elsewhere'
