/** A message's content as rows of text. */
import { ABSENT, UNKNOWN } from '../../core/belief.ts'
import type { MessageEntry } from '../../core/inspection.ts'
import { isNewTo } from './changes.ts'
import type { MemberLists } from './rows.ts'

export interface MessageRow {
  readonly member: number
  /** The stamp, the state, or both. */
  readonly text: string
  /** Whether it is newer than what the receiver holds. */
  readonly isNew: boolean
}

/** The rows of a message to `receiver`, by member. */
export function messageRows(
  lists: MemberLists,
  receiver: number,
  entries: readonly MessageEntry[],
): MessageRow[] {
  return entries
    .map((entry) => {
      const { member, stamp, belief } = entry
      const state = belief === UNKNOWN ? '' : lists.stateText(belief)
      const text = `${state} ${stamp === ABSENT ? '' : lists.stampText(stamp)}`.trim()
      return { member, text, isNew: isNewTo(lists.frame, receiver, entry) }
    })
    .sort((a, b) => a.member - b.member)
}
