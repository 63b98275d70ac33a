/**
 * Member sets written as text ("0-5,8"), so that they fit in links and files and can be typed. The empty
 * string means all members. Each set has one canonical form, but others are accepted.
 */

const RANGE = /^(\d{1,5})(?:-(\d{1,5}))?$/

/** Consecutive members, both ends included. */
export type MemberRange = readonly [first: number, last: number]

/**
 * Returns the set as sorted ranges that do not touch, or null if the text is malformed or out of range. The
 * cost does not depend on how many members a range has.
 */
export function parseRanges(text: string, nodes: number): readonly MemberRange[] | null {
  if (text.trim() === '') return []
  const ranges: MemberRange[] = []
  for (const part of text.split(',')) {
    const [, first, last = first] = RANGE.exec(part.trim()) ?? []
    if (first === undefined || Number(last) >= nodes || Number(first) > Number(last)) return null
    ranges.push([Number(first), Number(last)])
  }
  return mergeRanges(ranges)
}

function mergeRanges(ranges: MemberRange[]): readonly MemberRange[] {
  const merged: [number, number][] = []
  for (const [first, last] of ranges.sort(([a], [b]) => a - b)) {
    const previous = merged.at(-1)
    if (previous && first <= previous[1] + 1) previous[1] = Math.max(previous[1], last)
    else merged.push([first, last])
  }
  return merged
}

/** Returns the members sorted and deduplicated, or null if the text is malformed or out of range. */
export function parseMembers(text: string, nodes: number): readonly number[] | null {
  const expand = ([first, last]: MemberRange): number[] =>
    Array.from({ length: last - first + 1 }, (_, i) => first + i)
  return parseRanges(text, nodes)?.flatMap(expand) ?? null
}

/** Formats merged ranges in canonical form. Only three or more members are written as a range. */
export function formatRanges(ranges: readonly MemberRange[]): string {
  return ranges
    .map(([first, last]) => (first === last ? first : `${first}${last > first + 1 ? '-' : ','}${last}`))
    .join(',')
}

/** Formats members, given in any order, in canonical form. */
export function formatMembers(members: Iterable<number>): string {
  return formatRanges(mergeRanges(Array.from(members, (member) => [member, member])))
}

/** Returns the first half of a cluster's members, rounded down but at least one. */
export function firstHalf(nodes: number): string {
  return formatRanges([[0, Math.max(1, Math.floor(nodes / 2)) - 1]])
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

/** Whether an untrusted value is the index of one of a cluster's nodes. */
export function isMember(value: unknown, nodes: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < nodes
}
