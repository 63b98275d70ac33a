/** What a member makes of an update, and what a table of that looks like. */

/** What an update says, and the tables know. Dead is the paper's confirm. */
export type Word = 'alive' | 'suspect' | 'dead'

/** What is believed of the member that an update is about; the last three are about oneself. */
export type Held = 'unknown' | 'alive' | 'suspect' | 'dead' | 'left' | 'self' | 'leaving' | 'gone'

/** What is made of it; all but ignoring, refuting and refusing passes the update on. */
export type UpdateVerdict =
  | 'ignore'
  /** A member that was not in the list enters it. */
  | 'enter'
  /** It is alive, in the incarnation that the update names. */
  | 'revive'
  /** Another process bears its name. */
  | 'conflict'
  /** It is alive at another address, if it was dead for long enough. */
  | 'reclaim'
  | 'suspect'
  /** One more accuses whom one suspects already. */
  | 'confirm'
  /** It is dead; or it has left, if it says so itself. */
  | 'bury'
  | 'refute'
  /** Refuted, unless it is just what one says oneself. */
  | 'dispute'

export type Verdicts = readonly [older: UpdateVerdict, same: UpdateVerdict, newer: UpdateVerdict]

/** An exhaustive table; of an alive that comes from another address the last column speaks. */
export interface Order {
  readonly alive: Readonly<Record<Held, readonly [...Verdicts, elsewhere: UpdateVerdict]>>
  readonly suspect: Readonly<Record<Held, Verdicts>>
  readonly dead: Readonly<Record<Held, Verdicts>>
}

/** What the incarnation of an update is, beside the one believed. */
export type Age = 'older' | 'same' | 'newer' | 'elsewhere'
