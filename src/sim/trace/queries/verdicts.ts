/**
 * Queries the failure record for verdicts. An observer reaches a verdict when it gives a member up: it marks it
 * stale, declares it dead or removes it. That is a detection if the member is down, and otherwise a false positive. A
 * verdict that is still held after the member has come back is out of date.
 */
import { isFailed, isSuspectedOrFailed, UNKNOWN } from '../../core/members/belief.ts'
import { createRoundIndex, perKey } from '../derived.ts'
import { eventOffsetAt, isOffsetBefore } from '../event-offset.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import {
  addToTotals,
  type BeliefChange,
  type FalsePositives,
  failureRecordOf,
  isOpenAt,
  type VerdictKind,
  verdictKindOf,
} from './failure-record.ts'

export interface Verdict extends BeliefChange {
  /** What it was when it was reached. */
  readonly kind: VerdictKind
  /** When the observer took it back or went down; null if it still holds it at the window's end. */
  endTick: number | null
}

/** Returns the verdicts on a member between two positions, oldest first, as far as those rounds are in memory. */
export function verdictsAbout(trace: Trace, member: number, fromTick: number, toTick: number): Verdict[] {
  const record = failureRecordOf(trace, toTick)
  if (record === null) return []
  const start = eventOffsetAt(trace, Math.max(0, fromTick))
  const end = eventOffsetAt(trace, toTick)
  const verdicts: Verdict[] = []
  const latestByObserver = new Map<number, Verdict>()
  const rounds = beliefIndex(trace, member).between(start.round, Math.min(end.round, trace.rounds))
  rounds.forEach((events, index) => {
    for (const event of events) {
      const change = { ...event, member, round: start.round + index }
      if (!isOffsetBefore(change, end)) return
      const held = latestByObserver.get(change.observer)
      if (held && !isFailed(change.to)) held.endTick ??= change.tick
      const kind = verdictKindOf(record, change)
      if (kind === null || isOffsetBefore(change, start)) continue
      const verdict = { ...change, kind, endTick: null }
      verdicts.push(verdict)
      latestByObserver.set(change.observer, verdict)
    }
  })
  return verdicts
}

const MAX_INDEXED_MEMBERS = 4

/** Each round's changes of belief about a member. The age chart asks for the same rounds at every render. */
const beliefIndex = perKey(MAX_INDEXED_MEMBERS, (trace, member: number) =>
  createRoundIndex(trace, (words) => {
    const events: Omit<BeliefChange, 'round' | 'member'>[] = []
    readEvents(words, {
      about: member,
      // An observer that goes down forgets what it believed.
      down: (tick, observer, _reason, at) => events.push({ at, tick, observer, from: UNKNOWN, to: UNKNOWN }),
      judge: (tick, observer, _member, from, to, at) => events.push({ at, tick, observer, from, to }),
    })
    return events
  }),
)

/** Returns the totals from the start to a position; null if the rounds for that have been evicted. */
export function falsePositivesAt(trace: Trace, position: number): Readonly<FalsePositives> | null {
  const record = failureRecordOf(trace, position)
  const round = Math.floor(position / trace.ticksPerRound)
  const atStart = record?.totals[round]
  if (!record || !atStart) return null
  if (position === round * trace.ticksPerRound) return atStart
  if (!trace.holds(round)) return null
  const totals = { ...atStart }
  readEvents(trace.wordsOf(round).subarray(0, eventOffsetAt(trace, position).at), {
    judge: (tick, observer, member, from, to, at) =>
      addToTotals(record, totals, { round, at, tick, observer, member, from, to }),
  })
  return totals
}

/** Like `falsePositivesAt`, about some members. It needs every round in memory. */
export function falsePositivesAbout(
  trace: Trace,
  members: readonly number[],
  position: number,
): FalsePositives | null {
  const rounds = Math.ceil(position / trace.ticksPerRound)
  if (!trace.holds(0) || trace.missing({ from: 0, to: rounds })) return null
  const record = failureRecordOf(trace, position)
  if (record === null) return null
  const end = eventOffsetAt(trace, position)
  const totals = { givenUp: 0, suspected: 0, first: null, latest: null }
  for (const [round, events] of accusationIndex(trace, ...members)
    .between(0, rounds - 1)
    .entries())
    for (const event of events) {
      const change = { ...event, round }
      if (isOffsetBefore(change, end)) addToTotals(record, totals, change)
    }
  return totals
}

const accusationIndex = perKey(1, (trace, ...members) =>
  createRoundIndex(trace, (words) => {
    const events: Omit<BeliefChange, 'round'>[] = []
    readEvents(words, {
      judge(tick, observer, member, from, to, at) {
        if (isSuspectedOrFailed(to) && members.includes(member))
          events.push({ at, tick, observer, member, from, to })
      },
    })
    return events
  }),
)

/** Whether an observer's verdict on a member was out of date at any point of a tick. */
export function wasOutOfDate(trace: Trace, observer: number, member: number, tick: number): boolean {
  const verdicts = failureRecordOf(trace, tick)?.outOfDate[member] ?? []
  return verdicts.some(
    (one) => one.observer === observer && one.start.tick <= tick && tick <= (one.end?.tick ?? tick),
  )
}

/** Returns the pairs, as observer · nodes + member, whose verdict is out of date at a position. */
export function outOfDateAt(trace: Trace, position: number): ReadonlySet<number> {
  const pairs = new Set<number>()
  const now = eventOffsetAt(trace, position)
  failureRecordOf(trace, position)?.outOfDate.forEach((verdicts, member) => {
    for (const verdict of verdicts)
      if (isOpenAt(verdict, now)) pairs.add(verdict.observer * trace.nodes + member)
  })
  return pairs
}
