/** Chooses the events that are worth saying aloud, so that a detection is heard once. */
import type { Messages } from '../../locales/index.ts'
import { stepAtCursor } from '../../model/simulated/current-step.ts'
import type { EventFeed } from '../../model/simulated/event-feed.ts'
import type { Run } from '../../session/session.ts'
import { subjectOf } from '../../session/subject/subject.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import type { LogEvent } from '../../sim/trace/queries/event-groups.ts'

const MAX_SENTENCES = 3

/** Priority when there are too many events to announce: failures first, false positives last. */
const RANKS: Readonly<Record<LogEvent['kind'], number>> = {
  down: 0,
  up: 1,
  'all-noticed': 2,
  'first-noticed': 3,
  declared: 3,
  'all-declared': 2,
  'false-alarm': 4,
  recovered: 5,
  froze: 1,
  resumed: 1,
  agreed: 2,
  'fault-begun': 1,
  'fault-over': 1,
}

/** Leaves out what a detection by all implies: that some node was first, and that the beliefs are now correct. */
export function withoutImplied(events: readonly LogEvent[]): readonly LogEvent[] {
  const byAll = events.filter((event) => event.kind === 'all-noticed' || event.kind === 'all-declared')
  const follows = (kind: LogEvent['kind'], node: number, tick: number): boolean =>
    byAll.some((all) => all.kind === kind && 'node' in all && all.node === node && all.tick >= tick)
  return events.filter((event) => {
    if (event.kind === 'agreed') return !byAll.some(({ tick }) => tick === event.tick)
    if (event.kind === 'first-noticed') return !follows('all-noticed', event.node, event.tick)
    if (event.kind === 'declared') return event.wrongly || !follows('all-declared', event.node, event.tick)
    return true
  })
}

/** Whether an event is a detection that the caption reports too. */
export function isInCaption(run: Run, event: LogEvent): boolean {
  const isFirst = event.kind === 'first-noticed' || (event.kind === 'declared' && !event.wrongly)
  if (!isFirst && event.kind !== 'all-noticed' && event.kind !== 'all-declared') return false
  const { node } = event
  const subject = subjectOf(run)
  if (subject.kind === 'update') return false
  const step = stepAtCursor(run)
  if (!step) return subject.kind === 'member' && subject.member === node && !isRunning(run.frame, node)
  return step.happenings.some(
    ({ tick, changes }) => tick === event.tick && changes.some(({ member }) => member === node),
  )
}

/** Describes the most important events in one sentence, which is empty if there are none. */
export function describeEvents(
  { lines, describe }: EventFeed,
  events: readonly LogEvent[],
  t: Messages,
): string {
  const ranked = lines(events).toSorted(([a], [b]) => RANKS[a.kind] - RANKS[b.kind])
  const clauses = ranked.slice(0, MAX_SENTENCES).map(describe)
  if (ranked.length > MAX_SENTENCES) clauses.push(t.eventLog.more(ranked.length - MAX_SENTENCES))
  return clauses.length > 0 ? t.happened.joined(clauses) : ''
}
