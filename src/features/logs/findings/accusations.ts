/**
 * Reads events as accusations. In this folder, an accusation is a line that suspects a member or declares it dead. A
 * line that refutes such a claim counts too, because it shows that the claim was made. A verdict is a line that
 * declares a member dead. The observer wrote the line, and the subject is the member that the line is about.
 */

import { distinct } from '../../../sim/core/lists.ts'
import type { Incident, LoggedEvent } from '../../../sim/trace/incident.ts'
import { LOG_SYSTEMS } from '../parsing/systems.ts'

/** An event with its index in the incident and, if it is an accusation, who made it. */
export interface Indexed extends Omit<LoggedEvent, 'accuser' | 'line'> {
  readonly event: number
  /** Null if the event is not an accusation, or is a refutation that does not name the accuser. */
  readonly accuser: number | null
  /** The accuser's own detector raised the accusation, so it is not just repeating gossip. */
  readonly firstHand: boolean
  /** The line says that unnamed peers agree, as with memberlist's confirmations or Redis's quorum. */
  readonly isConfirmed: boolean
}

export type Accusation = Indexed & { readonly subject: number }

/** No suspicion lasts this long, so accusations that are further apart belong to different outages. */
export const EPISODE_GAP_MS = 120_000
/** Different members detect the same failure within this time of each other. */
export const TOGETHER_MS = 30_000
/** A host cannot reach the same verdict twice within this time, so lines closer together are about one failure. */
export const MIN_REPEAT_MS = 10_000
/** How long after a member's return a probe that was already under way can still end in an accusation. */
export const PROBE_LAG_MS = 2000

export const isAccusation = (kind: string): boolean =>
  kind === 'suspect' || kind === 'dead' || kind === 'accused'

export const accuses = (one: Indexed): one is Accusation => one.subject !== null && isAccusation(one.kind)

/** Serf logs an agent's own join only when it starts. A Consul leader may restate its own join at any time. */
export const isStart = ({ kind, observer, subject, detail }: Indexed): boolean =>
  kind === 'started' || (kind === 'live' && subject === observer && detail !== 'restated')

/** The member that an event is about. */
export const memberOf = ({ subject, observer }: Indexed): number => subject ?? observer

export function indexEvents({ system, events }: Incident): Indexed[] {
  const { family } = LOG_SYSTEMS[system]
  const startedMs = new Map<number, number>()
  const resumedMs = new Map<number | null, number>()
  return events.map(({ timeMs, kind, observer, subject, accuser, durationMs, detail, process }, event) => {
    const isOwn = (subject ?? observer) === observer
    if (isOwn && kind === 'stopped') startedMs.set(observer, Infinity)
    if (kind === 'started' && (isOwn || startedMs.get(observer) === Infinity)) startedMs.set(observer, timeMs)
    // A starting Cassandra node's report of a restart only shows that the peer is up. cassandra-starts.ts marks such
    // reports, but the incident files of 1.0.0 lack that mark, so the observer's logged start counts too.
    const isStartingUp =
      family === 'cassandra' && timeMs - (startedMs.get(observer) ?? -Infinity) <= EPISODE_GAP_MS
    // Peers also report a restart when a node only switches its gossip on again.
    if (isOwn && kind === 'started' && detail === 'restated') resumedMs.set(observer, timeMs)
    const hasResumed = timeMs - (resumedMs.get(subject) ?? -Infinity) <= TOGETHER_MS
    const isOnlyUp = kind === 'started' && (detail === 'restated' || ((isStartingUp || hasResumed) && !isOwn))
    const by = kind === 'accused' ? (accuser ?? observer) : observer
    return {
      event,
      timeMs,
      kind: isOnlyUp ? 'live' : kind,
      observer,
      subject,
      durationMs,
      detail,
      process,
      accuser: isAccusation(kind) && by !== subject ? by : null,
      // In Cassandra every node reaches its own verdict, and in Redis the node that counts the quorum does.
      firstHand: kind !== 'dead' || family === 'cassandra' || (family === 'redis' && accuser === undefined),
      isConfirmed:
        kind === 'accused' ? accuser === undefined && by !== subject : kind === 'dead' && family === 'redis',
    }
  })
}

export const accusersIn = (list: readonly Indexed[]): number[] =>
  distinct(list.map(({ accuser }) => accuser).filter((accuser) => accuser !== null))
export const evidenceIn = (list: readonly { readonly event: number }[]): number[] =>
  distinct(list.map(({ event }) => event))
