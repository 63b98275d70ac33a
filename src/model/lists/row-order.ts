/** The order of the rows in one node's member list. */
import { sort } from 'd3'
import { isSuspectedOrFailed } from '../../sim/core/members/belief.ts'

/** A list of up to this many rows can be read at a glance, and fits the panel. */
export const SHORT_LIST_ROWS = 12

/**
 * In a long list, puts the focus member first, and then the members that the observer suspects or has given up. Ages
 * and timers play no part, so the rows of a healthy cluster stay in place during playback.
 */
export function importantFirst(
  members: readonly number[],
  beliefOf: (member: number) => number,
  focus: number | null,
): readonly number[] {
  if (members.length <= SHORT_LIST_ROWS) return members
  return sort(members, (member) => {
    if (member === focus) return 0
    return isSuspectedOrFailed(beliefOf(member)) ? 1 : 2
  })
}
