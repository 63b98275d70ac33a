/** Formats the events, beliefs and times in a real cluster's logs for display. */
import type { Messages } from '../../locales/index.ts'
import type { Replay } from '../../session/incident/replay.ts'
import { DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../sim/core/members/belief.ts'
import {
  isLoggedBelief,
  LOGGED_BELIEFS,
  type LoggedBelief,
  type LoggedEvent,
} from '../../sim/trace/incident.ts'

const DRAWN_AS: Readonly<Record<LoggedBelief, number>> = {
  live: LIVE,
  suspect: SUSPECT,
  dead: DEAD,
  left: REMOVED,
  removed: REMOVED,
}

/** Maps a logged belief to the simulator's belief (an index into BELIEFS) whose symbol is drawn for it. */
export function drawnBelief(belief: LoggedBelief | null): number {
  return belief === null ? UNKNOWN : DRAWN_AS[belief]
}

/** The words for the beliefs that logs and the simulator share, by index into BELIEFS. */
export function beliefWords({ replay: { beliefs } }: Messages): Readonly<Record<number, string>> {
  return { [LIVE]: beliefs.live, [SUSPECT]: beliefs.suspect, [DEAD]: beliefs.dead }
}

/**
 * Log lines without a year are parsed as if from the year 2000. That year is a placeholder, so it is not
 * shown.
 */
const UNKNOWN_YEAR = '2000-'

/**
 * Formats a time in UTC as a date, a time of day in whole seconds, and an `exact` time of day with
 * milliseconds.
 */
export function wallClock(timeMs: number): { date: string; time: string; exact: string } {
  const [day = '', clock = ''] = new Date(Math.round(timeMs)).toISOString().split('T')
  const date = day.startsWith(UNKNOWN_YEAR) ? day.slice(UNKNOWN_YEAR.length) : day
  return { date, time: clock.slice(0, 8), exact: clock.slice(0, 12) }
}

/**
 * Formats a time as precisely as the logs give it. Without dates the date is empty, and likewise for
 * milliseconds.
 */
export function loggedClock({ axis, incident }: Replay, timeMs: number): { date: string; time: string } {
  const { date, time, exact } = wallClock(timeMs)
  return { date: incident.undated ? '' : date, time: axis.hasMillis ? exact : time }
}

export function spansDays({ incident: { events, undated } }: Replay): boolean {
  return !undated && wallClock(events[0]?.timeMs ?? 0).date !== wallClock(events.at(-1)?.timeMs ?? 0).date
}

/** Formats an event's time, including the date if the logs span more than one day. */
export function eventTime(replay: Replay, { timeMs }: LoggedEvent): string {
  const { date, time } = loggedClock(replay, timeMs)
  return spansDays(replay) ? `${date} ${time}` : time
}

export function fullName({ incident }: Replay, member: number): string {
  return incident.members[member]?.name ?? ''
}

export function describeEvent({ shortNames }: Replay, event: LoggedEvent, t: Messages): string {
  const name = (member: number | null = null): string | null =>
    member === null ? null : (shortNames[member] ?? null)
  const accuser = name(event.accuser)
  const wording = event.detail === 'already-dead' ? t.replay.alreadyDead : t.replay.events[event.kind]
  const sentence = wording({
    observer: name(event.observer) ?? '',
    subject: name(event.subject),
    accuser,
    duration: event.durationMs === undefined ? null : t.format.duration(event.durationMs),
  })
  const isHearsay = isLoggedBelief(event.kind) && accuser !== null && event.accuser !== event.observer
  return isHearsay ? t.replay.toldBy(sentence, accuser) : sentence
}

/** Describes what an observer last logged about a member, with full names. */
export function describeLoggedCell(replay: Replay, observer: number, subject: number, t: Messages): string {
  const { matrix, beliefs, transport } = t.replay
  if (observer === subject) return matrix.self(fullName(replay, observer))
  const event = replay.incident.events[replay.frame.evidence(observer, subject) ?? -1]
  return matrix.cell(
    fullName(replay, observer),
    fullName(replay, subject),
    beliefs[replay.frame.belief(observer, subject) ?? 'unknown'],
    event ? `${eventTime(replay, event)} ${transport.zone(replay.incident.unzoned)}` : null,
  )
}

/** Describes a member: its full name, its actual state, and how many other logs hold each belief. */
export function describeMember(replay: Replay, member: number, t: Messages): string {
  const { frame } = replay
  const { beliefs, states, member: words } = t.replay
  const held = frame.witnesses(member).map((observer) => frame.belief(observer, member))
  const counts = LOGGED_BELIEFS.flatMap((belief) => {
    const count = held.filter((each) => each === belief).length
    return count > 0 ? [words.count(beliefs[belief], count)] : []
  })
  return words.describe(fullName(replay, member), states[replay.states.get(member) ?? 'unknown'], counts)
}

/** Whether a member logged the event, or is its subject or accuser. */
export function involves({ observer, subject, accuser }: LoggedEvent, member: number): boolean {
  return observer === member || subject === member || accuser === member
}
