/**
 * Adapts a merge for peer sampling. It labels each entry of the receiver's view as added, kept or dropped as
 * a result of the entries that the message offered.
 */
import { LIVE } from '../../../sim/core/members/belief.ts'
import type { MemberLists, Merge } from '../../lists/member-lists.ts'
import type { Source } from '../presenter.ts'

export function retellExchange(merge: Merge, { t: { overlay } }: Source): Merge {
  const { flight, kind, before, merged, isLost } = merge
  const { from, to } = flight
  const holds = (lists: MemberLists, node: number, member: number): boolean =>
    lists.row(node, member).belief === LIVE
  const isOffered = (member: number): boolean => merge.rows?.some((row) => row.member === member) ?? false
  const wasHeld = (member: number): boolean => holds(before, to, member)
  const isHeld = (member: number): boolean => holds(merged, to, member)
  const members = merged.members.filter((member) => isOffered(member) || wasHeld(member) || isHeld(member))
  const added = members.filter((member) => isHeld(member) && !wasHeld(member))
  // Offered entries count too, because the receiver may drop one immediately without ever holding it.
  const isCandidate = (member: number): boolean =>
    wasHeld(member) || (!isLost && isOffered(member) && member !== to)
  const dropped = members.filter((member) => isCandidate(member) && !isHeld(member))

  const fateOf = (member: number): string => {
    if (added.includes(member)) return overlay.fates.added
    if (dropped.includes(member)) return overlay.fates.dropped
    return isHeld(member) && !isLost ? overlay.fates.kept : ''
  }
  const withFates = (lists: MemberLists, fate: (member: number) => string): MemberLists => ({
    ...lists,
    members,
    capacity: members.length,
    wholeList: () => ({ members }),
    headings: { ...lists.headings, state: overlay.fates.heading },
    row: (node, member) => ({ ...lists.row(node, member), state: fate(member) }),
  })
  const after = withFates(merged, fateOf)
  // An offered entry counts as taken if it adds a member, or if it replaces an older entry for the same
  // member.
  const rows = merge.rows?.map((row) => ({ ...row, isNew: row.isNew && isHeld(row.member) })) ?? null
  const isRefreshed = (member: number): boolean =>
    !isLost && (rows?.some((row) => row.member === member && row.isNew) ?? false)
  const taken = members.filter((member) => added.includes(member) || isRefreshed(member))
  const changed = [...taken, ...dropped]
  const isAllKnown = rows !== null && !merge.isScripted && added.length + dropped.length === 0
  return {
    ...merge,
    rows,
    before: withFates(before, () => ''),
    merged: after,
    changed: taken,
    changes: (node, member) =>
      node === to && changed.includes(member) ? { ...before.row(to, member), state: fateOf(member) } : null,
    caption: isAllKnown ? overlay.known(from, to, kind) : overlay.merged(from, to, kind, added, dropped),
  }
}
