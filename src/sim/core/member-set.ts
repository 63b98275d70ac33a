/**
 * Member sets written as text ("0-5,8"), so that they fit in links and files and can be typed. The empty
 * string means all members. Each set has one canonical form, but others are accepted.
 */

const RANGE = /^(\d{1,5})(?:-(\d{1,5}))?$/

/** Returns the members sorted and deduplicated, or null if the text is malformed or out of range. */
export function parseMembers(text: string, nodes: number): readonly number[] | null {
  if (text.trim() === '') return []
  const ranges: { readonly first: number; readonly last: number }[] = []
  for (const part of text.split(',')) {
    const [, first, last = first] = RANGE.exec(part.trim()) ?? []
    if (first === undefined || Number(last) >= nodes || Number(first) > Number(last)) return null
    ranges.push({ first: Number(first), last: Number(last) })
  }
  // Walk the ranges in order, so that untrusted input with many overlapping ranges stays cheap.
  const members: number[] = []
  let next = 0
  for (const { first, last } of ranges.sort((a, b) => a.first - b.first)) {
    for (let member = Math.max(first, next); member <= last; member++) members.push(member)
    next = Math.max(next, last + 1)
  }
  return members
}

/** Formats members, given in any order, in canonical form. */
export function formatMembers(members: Iterable<number>): string {
  const sorted = [...new Set(members)].sort((a, b) => a - b)
  const parts: string[] = []
  for (let i = 0; i < sorted.length; ) {
    let end = i
    while (sorted[end + 1] === (sorted[end] as number) + 1) end++
    // Only runs of three or more become a range.
    if (end > i + 1) parts.push(`${sorted[i]}-${sorted[end]}`)
    else for (let at = i; at <= end; at++) parts.push(String(sorted[at]))
    i = end + 1
  }
  return parts.join(',')
}

/** Cache of parsed sets: the same few are checked for every message. */
const cache = new Map<string, ReadonlySet<number>>()
const MAX_CACHED = 256
const MAX_MEMBERS = 100_000

/** Whether a validated member set includes the member. The empty set string includes all. */
export function inMemberSet(text: string, member: number): boolean {
  if (text === '') return true
  let members = cache.get(text)
  if (members === undefined) {
    members = new Set(parseMembers(text, MAX_MEMBERS))
    if (cache.size >= MAX_CACHED) cache.clear()
    cache.set(text, members)
  }
  return members.has(member)
}
