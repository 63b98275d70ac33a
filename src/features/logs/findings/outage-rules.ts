/** Says what a line means for an outage. Similar lines mean different things in each system. */

import { firstBetween, groupBy } from '../../../sim/core/lists.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import { LOG_SYSTEMS } from '../parsing/systems.ts'
import { type Indexed, isStart, MIN_REPEAT_MS, memberOf, TOGETHER_MS } from './accusations.ts'

export interface Rules {
  /** Whether the member refutes an accusation. Only memberlist does this; Akka merely logs accusations against itself. */
  isRefutation(step: Indexed): boolean
  isDeparture(step: Indexed): boolean
  /** Whether the accusation holds until its observer logs a return. Most suspicions can end without any line. */
  isVerdict(step: Indexed): boolean
  /** A verdict that its observer logs again only if the member was back in between. */
  isLoggedOnce(step: Indexed): boolean
  /** A departure that its observer logs again only if the member was back in between. */
  isLeaveLoggedOnce(step: Indexed): boolean
  /**
   * Whether the line implies that the member had come back, because memberlist only accuses members that it thinks
   * alive.
   */
  impliesReturn(step: Indexed): boolean
  /** Whether a line repeats its observer's earlier one too late to be about the same failure. */
  isRepeat(observer: number, afterMs: number): boolean
  /**
   * Whether an observer's log would show a return at `timeMs`: it has joins, and the process that reached the verdict
   * goes on logging. Loki logs no joins, and people filter logs.
   */
  wouldLogReturn(observer: number, verdictMs: number, timeMs: number): boolean
  /** Whether the line is its observer's first about the member since the observer started. */
  isIntroduction(step: Indexed): boolean
  startsOf(member: number): readonly Indexed[]
}

export function rulesOf({ system, members }: Incident, events: readonly Indexed[]): Rules {
  const { family } = LOG_SYSTEMS[system]
  const starts = groupBy(events.filter(isStart), memberOf)
  const introductions = family === 'memberlist' ? introductionsIn(events) : undefined
  const joins = events.filter(({ kind, detail }) => kind === 'live' && detail !== 'restated')
  const loggingJoins = new Set(joins.map(({ observer }) => observer))
  const isLoggedOnce = ({ kind, detail }: Indexed): boolean =>
    kind === 'dead' && detail !== 'restated' && detail !== 'already-dead' && family !== 'akka'
  return {
    isRefutation: ({ kind, observer, subject }) =>
      family === 'memberlist' && kind === 'accused' && subject === observer,
    // An Akka member's shutdown is not planned, since it follows from being downed. A removal is planned only in
    // ScyllaDB, where an operator has to request it.
    isDeparture: ({ kind }) =>
      kind === 'left' ||
      kind === 'leaving' ||
      (kind === 'stopped' && family !== 'akka') ||
      (kind === 'removed' && system === 'scylla'),
    isVerdict: ({ kind }) => kind === 'dead' || (kind === 'suspect' && family === 'akka'),
    isLoggedOnce,
    isLeaveLoggedOnce: ({ kind, detail }) =>
      family === 'memberlist' && kind === 'left' && detail !== 'restated',
    impliesReturn: (step) => family === 'memberlist' && (step.kind === 'suspect' || isLoggedOnce(step)),
    // An observer that stands for several hosts logs one failure once for each of them.
    isRepeat: (observer, afterMs) => afterMs > (members[observer]?.merged ? TOGETHER_MS : MIN_REPEAT_MS),
    wouldLogReturn: (observer, verdictMs, timeMs) =>
      loggingJoins.has(observer) &&
      !firstBetween(starts.get(observer), verdictMs) &&
      (members[observer]?.logEndMs ?? -Infinity) - timeMs > MIN_REPEAT_MS,
    isIntroduction: (step) => introductions?.has(step) ?? false,
    startsOf: (member) => starts.get(member) ?? [],
  }
}

function introductionsIn(events: readonly Indexed[]): Set<Indexed> {
  const introductions = new Set<Indexed>()
  const knownBy = new Map<number, Set<number>>()
  for (const step of events) {
    if (isStart(step) && memberOf(step) === step.observer)
      knownBy.set(step.observer, new Set([step.observer]))
    const known = knownBy.get(step.observer)
    if (known && !known.has(memberOf(step))) introductions.add(step)
    known?.add(memberOf(step))
  }
  return introductions
}
