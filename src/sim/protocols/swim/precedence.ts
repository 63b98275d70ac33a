/**
 * The precedence of SWIM updates, as one table per dialect. The action depends on the update's type, the
 * locally held state, and whether the update's incarnation is older, the same or newer.
 */
import type { SwimSettings } from './settings.ts'

// The types of the precedence tables.

/** The update types that the tables cover. Dead is the paper's confirm. */
export type UpdateType = 'alive' | 'suspect' | 'dead'

/** The locally held state of the update's subject. The last three apply to oneself. */
export type HeldState = 'unknown' | 'alive' | 'suspect' | 'dead' | 'left' | 'self' | 'leaving' | 'gone'

/** What to do with an update. All but ignoring, refuting and conflicts disseminate it. */
export type UpdateAction =
  | 'ignore'
  /** Add an unlisted member. */
  | 'add'
  /** Add a deleted member again. */
  | 'readmit'
  /** Mark it alive at the update's incarnation. */
  | 'mark-alive'
  /** Another process claims its name. */
  | 'conflict'
  /** Accept the new address if the member has been dead for long enough. */
  | 'reclaim'
  | 'suspect'
  /** Count a confirmation of a running suspicion. */
  | 'confirm'
  /** Mark it dead, or left if the update comes from the member itself. */
  | 'mark-dead'
  | 'refute'
  /** Refute, unless the update matches what the member announces itself. */
  | 'dispute'

type Actions = readonly [older: UpdateAction, same: UpdateAction, newer: UpdateAction]

/** An exhaustive table. The last column is for an alive from a different address. */
interface PrecedenceTable {
  readonly alive: Readonly<Record<HeldState, readonly [...Actions, elsewhere: UpdateAction]>>
  readonly suspect: Readonly<Record<HeldState, Actions>>
  readonly dead: Readonly<Record<HeldState, Actions>>
}

/**
 * How the update's incarnation compares with the stored one; `elsewhere` is an alive from another address.
 */
export type IncarnationAge = 'older' | 'same' | 'newer' | 'elsewhere'

const COLUMNS: Readonly<Record<IncarnationAge, number>> = { older: 0, same: 1, newer: 2, elsewhere: 3 }

/** Looks up the action in the dialect's table. */
export function updateAction(
  { dialect }: Pick<SwimSettings, 'dialect'>,
  word: UpdateType,
  held: HeldState,
  age: IncarnationAge,
): UpdateAction {
  const order = dialect === 'paper' ? paperPrecedence : memberlistPrecedence
  return order[word][held][COLUMNS[age]] as UpdateAction
}

// The paper's precedence (Das, Gupta and Motivala 2002, section 4.2). Alive needs a newer incarnation;
// suspect overrides alive at the same incarnation; confirm overrides both at any incarnation and deletes the
// member.
//
// The paper does not say how a deleted member returns. Here a node remembers the confirm's incarnation, and
// only a newer alive readmits the member. Confirms that are older than that alive are then ignored (see
// apply-update.ts). Otherwise alive and confirm would override each other for ever. A member accused at an
// incarnation it has not reached, which only an earlier process can have used, skips past it.

const paperPrecedence: PrecedenceTable = {
  alive: {
    unknown: ['add', 'add', 'add', 'add'],
    alive: ['ignore', 'ignore', 'mark-alive', 'ignore'],
    suspect: ['ignore', 'ignore', 'mark-alive', 'ignore'],
    dead: ['ignore', 'ignore', 'readmit', 'ignore'],
    left: ['ignore', 'ignore', 'readmit', 'ignore'],
    self: ['ignore', 'ignore', 'ignore', 'ignore'],
    leaving: ['ignore', 'ignore', 'ignore', 'ignore'],
    gone: ['ignore', 'ignore', 'ignore', 'ignore'],
  },
  suspect: {
    unknown: ['ignore', 'ignore', 'ignore'],
    alive: ['ignore', 'suspect', 'suspect'],
    suspect: ['ignore', 'confirm', 'suspect'],
    dead: ['ignore', 'ignore', 'ignore'],
    left: ['ignore', 'ignore', 'ignore'],
    self: ['ignore', 'refute', 'refute'],
    leaving: ['ignore', 'ignore', 'ignore'],
    gone: ['ignore', 'ignore', 'ignore'],
  },
  dead: {
    unknown: ['ignore', 'ignore', 'ignore'],
    alive: ['mark-dead', 'mark-dead', 'mark-dead'],
    suspect: ['mark-dead', 'mark-dead', 'mark-dead'],
    dead: ['ignore', 'ignore', 'ignore'],
    left: ['ignore', 'ignore', 'ignore'],
    self: ['ignore', 'refute', 'refute'],
    leaving: ['mark-dead', 'mark-dead', 'mark-dead'],
    gone: ['ignore', 'ignore', 'ignore'],
  },
}

// memberlist's precedence (hashicorp/memberlist, state.go). Unlike in the paper, dead members stay listed for
// a while, can return with a newer incarnation, and are distinct from those that left.
//
// Its known gaps are kept because real clusters have them. Dead on dead is ignored without raising the
// incarnation, so after dead@10 on dead@1 an old alive@2 revives the member. An old alive on dead, and
// accusations of unknown members, are dropped silently, so a restarted process may stay dead to nodes that
// knew a later incarnation. Suspect on suspect does not raise the incarnation either.

const memberlistPrecedence: PrecedenceTable = {
  alive: {
    unknown: ['add', 'add', 'add', 'add'],
    alive: ['ignore', 'ignore', 'mark-alive', 'conflict'],
    suspect: ['ignore', 'ignore', 'mark-alive', 'conflict'],
    dead: ['ignore', 'ignore', 'mark-alive', 'reclaim'],
    left: ['ignore', 'ignore', 'mark-alive', 'mark-alive'],
    self: ['ignore', 'dispute', 'refute', 'conflict'],
    leaving: ['ignore', 'ignore', 'ignore', 'ignore'],
    gone: ['ignore', 'ignore', 'ignore', 'ignore'],
  },
  suspect: {
    unknown: ['ignore', 'ignore', 'ignore'],
    alive: ['ignore', 'suspect', 'suspect'],
    suspect: ['ignore', 'confirm', 'confirm'],
    dead: ['ignore', 'ignore', 'ignore'],
    left: ['ignore', 'ignore', 'ignore'],
    self: ['ignore', 'refute', 'refute'],
    leaving: ['ignore', 'refute', 'refute'],
    gone: ['ignore', 'ignore', 'ignore'],
  },
  dead: {
    unknown: ['ignore', 'ignore', 'ignore'],
    alive: ['ignore', 'mark-dead', 'mark-dead'],
    suspect: ['ignore', 'mark-dead', 'mark-dead'],
    dead: ['ignore', 'ignore', 'ignore'],
    left: ['ignore', 'ignore', 'ignore'],
    self: ['ignore', 'refute', 'refute'],
    leaving: ['ignore', 'mark-dead', 'mark-dead'],
    gone: ['ignore', 'ignore', 'ignore'],
  },
}
