/** Builds the label for an entry's belief in a table. */
import type { Messages } from '../../../locales/index.ts'
import type { MemberListRow, MemberLists } from '../../../model/lists/member-lists.ts'
import { LIVE } from '../../../sim/core/members/belief.ts'
import type { BeliefLabel } from '../../beliefs/label.ts'

/**
 * Returns the label of an observer's entry. `timer` holds alternative texts for its running timer, longest
 * first.
 */
export function entryLabel(
  { lists, t }: { readonly lists: MemberLists; readonly t: Messages },
  observer: number,
  { member, belief, state, left }: MemberListRow,
  timer: readonly string[] = [],
): BeliefLabel {
  const timed = timer.slice(-1).map((text) => t.lists.timed(state, text))
  // If a live entry's label is too narrow for both, drop the word "alive" and keep the seconds.
  if (belief === LIVE && timer.length > 0) return { belief, left, texts: [...timed, ...timer] }
  const wrong = lists.checkVerdict(observer, member, belief) && t.verdicts.label(state)
  return {
    belief,
    left,
    texts: [...timed, state],
    wrongTexts: wrong ? [wrong] : undefined,
  }
}
