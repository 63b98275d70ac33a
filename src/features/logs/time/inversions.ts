/** Finds effects that are logged before their causes, which shows that two hosts' clocks disagree. */
import type { Incident, LoggedEvent } from '../../../sim/trace/incident.ts'
import { LOG_SYSTEMS } from '../parsing/systems.ts'

export interface Inversion {
  /** Indexes into the incident's events. */
  readonly effect: number
  readonly cause: number
  /** The effect's host is behind the cause's by at least this much. */
  readonly earlyMs: number
}

/** Returns the largest inversion for each pair of hosts, largest first. */
export function inversionsOf({ system, members, events }: Incident): Inversion[] {
  const { family } = LOG_SYSTEMS[system]
  const pair = (from: number, to: number): number => from * members.length + to
  // Redis logs no suspicion at its default level, so only a FAIL has a cause in its accuser's log.
  const isCause = ({ kind, accuser }: LoggedEvent): boolean =>
    family === 'redis' ? kind === 'dead' && accuser === undefined : kind === 'suspect' || kind === 'dead'
  const isEffect = ({ kind }: LoggedEvent): boolean => family !== 'redis' || kind === 'dead'

  const firstCauses = new Map<number, number>()
  for (const [index, event] of events.entries()) {
    if (event.subject === null || !isCause(event)) continue
    const key = pair(event.observer, event.subject)
    if (!firstCauses.has(key)) firstCauses.set(key, index)
  }

  const largest = new Map<number, Inversion>()
  for (const [effect, event] of events.entries()) {
    const { observer, subject, accuser, timeMs } = event
    if (subject === null || accuser === undefined || accuser === observer || !isEffect(event)) continue
    const cause = firstCauses.get(pair(accuser, subject))
    if (cause === undefined) continue
    const earlyMs = (events[cause] as LoggedEvent).timeMs - timeMs
    // A time in whole seconds may have been cut by up to a second.
    const slackMs = timeMs % 1000 === 0 ? 999 : 0
    const key = pair(accuser, observer)
    if (earlyMs > Math.max(slackMs, largest.get(key)?.earlyMs ?? 0))
      largest.set(key, { effect, cause, earlyMs })
  }
  return [...largest.values()].sort((a, b) => b.earlyMs - a.earlyMs)
}
