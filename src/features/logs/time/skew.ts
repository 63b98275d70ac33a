/**
 * Estimates how far the hosts' clocks are apart. In memberlist and in Redis, every host learns of a failure, a leave or
 * a return within a second or two. So hosts that log the same changes at other times have different clocks.
 */
import { firstBetween, groupBy, indexFrom, largest } from '../../../sim/core/lists.ts'
import type { Incident, LoggedEvent } from '../../../sim/trace/incident.ts'
import { EPISODE_GAP_MS } from '../findings/accusations.ts'
import { LOG_SYSTEMS } from '../parsing/systems.ts'

/** The time that gossip takes, plus the error of times in whole seconds. */
const SPREAD_MS = 2000
/** Further apart, two outages more likely just resemble each other. */
export const MAX_SKEW_MS = 600_000
/** A shift of up to a day needs this many matching changes. One outage has two, which another may share by chance. */
const MIN_FAR_MATCHES = 3
const MAX_FAR_SKEW_MS = 86_400_000
/** The share of a host's logged failures that a shift has to explain. */
const MIN_SHARE = 0.5
/** These bound the work for one host. */
const MAX_COMPARED = 50
const MAX_SHIFTS = 200

interface Change {
  readonly member: number
  readonly isBack: boolean
  readonly timeMs: number
  /** The member's own refutation or restart. It matches a return if the others had declared the member dead. */
  readonly isOwn: boolean
}

/** The offsets of some hosts that log the same changes, relative to the first of them. */
type Group = Map<number, number>

interface Known {
  readonly timeMs: number
  readonly group: Group
}

const keyOf = (member: number, isBack: boolean): number => 2 * member + Number(isBack)

/** Whether every host learns of one host's verdict within seconds. */
export const spreadsVerdicts = (system: Incident['system']): boolean =>
  ['memberlist', 'redis'].includes(LOG_SYSTEMS[system].family)

/** Returns what to add to the times of each observer whose clock seems to differ from the median one. */
export function skewsOf({ system, members, events }: Incident): Map<number, number> {
  if (!spreadsVerdicts(system)) return new Map()
  const hosts = [...groupBy(events, ({ observer }) => observer)]
    .filter(([observer]) => !members[observer]?.merged)
    .map(([observer, own]) => ({ observer, changes: changesIn(own) }))
    .sort((a, b) => witnessed(b.changes).length - witnessed(a.changes).length)
  const timeline = createTimeline()
  const groups = new Set<Group>()
  for (const { observer, changes } of hosts) {
    const { group = new Map(), shiftMs = 0 } =
      timeline.fit(changes, MAX_SKEW_MS) ?? timeline.fit(changes, MAX_FAR_SKEW_MS) ?? {}
    groups.add(group.set(observer, shiftMs))
    timeline.add(witnessed(changes), shiftMs, group)
  }
  return new Map([...groups].flatMap(fromMedian))
}

function fromMedian(group: Group): [number, number][] {
  const middleMs = medianOf([...group.values()])
  const offsets = [...group].map(([observer, ms]): [number, number] => [observer, ms - middleMs])
  return offsets.some(([, ms]) => Math.abs(ms) > SPREAD_MS) ? offsets.filter(([, ms]) => ms !== 0) : []
}

/** Of two middle values, the one closer to 0. */
function medianOf(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b)
  const [low = 0, high = 0] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]]
  return Math.abs(low) <= Math.abs(high) ? low : high
}

const witnessed = (changes: readonly Change[]): Change[] => changes.filter(({ isOwn }) => !isOwn)

/** The changes in one host's log. A first join is none, since a host logs one for every member when it starts. */
function changesIn(events: readonly LoggedEvent[]): Change[] {
  const down = new Set<number>()
  const firstMs = events[0]?.timeMs ?? 0
  return events.flatMap(({ kind, observer, subject: member, timeMs, detail }) => {
    if (member === null || detail === 'restated' || detail === 'already-dead') return []
    const isRestart = (kind === 'live' || kind === 'started') && timeMs > firstMs + SPREAD_MS
    if (member === observer && (kind === 'accused' || isRestart))
      return { member, isBack: true, timeMs, isOwn: true }
    if (kind === 'live' && down.delete(member)) return { member, isBack: true, timeMs, isOwn: false }
    if ((kind !== 'dead' && kind !== 'left') || down.has(member)) return []
    down.add(member)
    return { member, isBack: false, timeMs, isOwn: false }
  })
}

/** The changes of the hosts that have been placed so far, on their group's clock. */
function createTimeline() {
  const known = new Map<number, Known[]>()
  const listOf = ({ member, isBack }: Change): Known[] => known.get(keyOf(member, isBack)) ?? []

  function within(change: Change, shiftMs: number, reachMs: number): Known[] {
    const [list, atMs] = [listOf(change), change.timeMs + shiftMs]
    return list.slice(indexFrom(list, atMs - reachMs), indexFrom(list, atMs + reachMs + 1))
  }

  function add(changes: readonly Change[], shiftMs: number, group: Group): void {
    for (const change of changes) {
      if (within(change, shiftMs, SPREAD_MS).length > 0) continue
      const [list, timeMs] = [listOf(change), change.timeMs + shiftMs]
      list.splice(indexFrom(list, timeMs), 0, { timeMs, group })
      known.set(keyOf(change.member, change.isBack), list)
    }
  }

  function matchesAt(changes: readonly Change[], shiftMs: number) {
    return changes.flatMap((change) => {
      const [match] = within(change, shiftMs, SPREAD_MS)
      return match ? { change, group: match.group, shiftMs: match.timeMs - change.timeMs } : []
    })
  }

  /** One change alone may also be from a later outage, if the other logs show the earlier one ending before it. */
  function isOnlyLater({ member, isBack, timeMs }: Change, shiftMs: number): boolean {
    const [fromMs, toMs] = [timeMs + Math.min(0, shiftMs), timeMs + Math.max(0, shiftMs)]
    const opposite = isBack ? undefined : known.get(keyOf(member, true))
    return Math.abs(shiftMs) > EPISODE_GAP_MS || firstBetween(opposite, fromMs, toMs) !== undefined
  }

  /** Finds the shift at which most of a host's changes match. If another is no better than none, none is taken. */
  function fit(all: readonly Change[], reachMs: number): { group: Group; shiftMs: number } | undefined {
    const changes = all.filter((change) => within(change, 0, reachMs).length > 0).slice(0, MAX_COMPARED)
    const asWritten = matchesAt(changes, 0)
    const unshifted = asWritten[0] && { group: asWritten[0].group, shiftMs: 0 }
    if (asWritten.length === changes.length) return unshifted
    const shifts = changes
      .flatMap((change) => within(change, 0, reachMs).map(({ timeMs }) => timeMs - change.timeMs))
      .map((ms) => Math.round(ms / 1000) * 1000)
    const nearestFirst = [...new Set(shifts)].sort((a, b) => Math.abs(a) - Math.abs(b)).slice(0, MAX_SHIFTS)
    const candidates = nearestFirst.map((shiftMs) => matchesAt(changes, shiftMs))
    const best = largest(candidates, ({ length }) => length) ?? []
    const [first] = best
    if (first === undefined || best.length <= 2 * asWritten.length) return unshifted
    const shiftMs = medianOf(best.map((match) => match.shiftMs))
    const matched = best.map(({ change }) => change)
    return isConvincing(matched, all, shiftMs) ? { group: first.group, shiftMs } : unshifted
  }

  function isConvincing(matched: readonly Change[], all: readonly Change[], shiftMs: number): boolean {
    const [first, last] = [matched[0], matched.at(-1)] as [Change, Change]
    if (Math.abs(shiftMs) > MAX_SKEW_MS + SPREAD_MS && matched.length < MIN_FAR_MATCHES) return false
    // A verdict that is refuted at once reaches only some hosts, so it counts as one change.
    if (last.timeMs - first.timeMs <= SPREAD_MS && isOnlyLater(first, shiftMs)) return false
    // Across a partition, hosts log different failures, of which a few may fit by chance.
    const failures = all.filter(
      ({ isBack, timeMs }) =>
        !isBack && timeMs >= first.timeMs - EPISODE_GAP_MS && timeMs <= last.timeMs + EPISODE_GAP_MS,
    )
    return matched.filter(({ isBack }) => !isBack).length >= MIN_SHARE * failures.length
  }

  return { add, fit }
}
