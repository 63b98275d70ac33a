/** The part of the read model that only a cluster viewed as one node has. `observed/` implements it. */

import type { MemberLists, RowChanges } from './lists/member-lists.ts'

export interface Viewpoint {
  readonly observer: number
  /** The observer's list, and no other. Null while the observer is not running. */
  readonly lists: MemberLists | null
  /** The rows that the observer's step has changed. */
  readonly changes: RowChanges
  /** The time on the observer's own clock. */
  readonly clockMs: number
  /** The member that the caption and the panel speak of: the selected one, or else one that the observer accuses. */
  readonly subject: number | null
  /** Says how the observer's entry for the subject leads to its belief. May be empty. */
  explanation(): string
  /** The line below the caption. */
  hint(): string
  /** What is true of the members, where that is worth knowing. Null while the truth is hidden. */
  readonly facts: ReadonlyMap<number, Fact> | null
}

export interface Fact {
  /** `cutOff` means that the member is running, but no path through the network leads from it to the observer. */
  readonly state: 'running' | 'restarted' | 'cutOff' | 'paused' | 'killed' | 'left' | 'absent'
  /** When that state began; null if the member has been in it from the start. */
  readonly sinceTick: number | null
  /** How the observer's belief compares with it. Null if the observer has no belief that it would bear on. */
  readonly finding: 'right' | 'wrong' | 'unnoticed' | null
  /** The fact in a few words, for a label beside the member. */
  readonly label: string
}
