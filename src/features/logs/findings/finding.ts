/** A finding groups outages or warnings, and lists the causes that the lines do not rule out. */
import type { Outage } from './outages.ts'

/** The kinds of finding that the page and the command's text show. */
export const SHOWN_KINDS = [
  'split',
  'paused',
  'conflict',
  'udp-blocked',
  'tcp-blocked',
  'cannot-send',
  'rejected',
  'overloaded',
  'accuses-many',
] as const

/** The kinds that only repeat the table or an observation. Only `--json` lists them. */
const JSON_KINDS = [
  'lost-together',
  'accused-by-many',
  'flapping',
  'accused',
  'cluster-down',
  'planned',
] as const

/** Findings whose outages are equally long are sorted in this order, which puts causes before symptoms. */
export const FINDING_KINDS = [...SHOWN_KINDS, ...JSON_KINDS]
export type FindingKind = (typeof FINDING_KINDS)[number]

export type Cause =
  /** The member's process ended, or was stopped without a word in these logs. */
  | 'crash'
  | 'restart'
  /** It left, shut down or was removed on purpose. */
  | 'shutdown'
  /** It was paused or too slow. */
  | 'pause'
  /** Its network was cut, in one direction or both. */
  | 'cut-off'
  /** It could send but not receive. */
  | 'one-way'
  | 'packet-loss'
  | 'partition'
  /** The fault is with the finding's `others`: the member's only accuser, or the members that only it accuses. */
  | 'others'
  | 'udp-blocked'
  | 'tcp-blocked'
  | 'conflict'
  /** It tells the others to reach it at a loopback or unspecified address. */
  | 'wrong-address'
  | 'rejected'

export interface Finding {
  readonly kind: FindingKind
  /** The members that the finding is about. For a split, these are one side. */
  readonly members: readonly number[]
  /**
   * The other party. Depending on the kind: the accusers, the accused or unreachable members, or the split's other
   * side.
   */
  readonly others: readonly number[]
  /** The causes that the lines do not rule out. A cause counts as known only if it is the only one. */
  readonly causes: readonly [Cause, ...Cause[]]
  /** The members whose logs would tell the causes apart. */
  readonly logsNeeded?: readonly number[]
  /** Other members that this member's accusers lost at the same time. Empty unless a partition is possible. */
  readonly lostWith?: readonly number[]
  /** The accusers whose lines may only repeat another member's verdict, as Serf's events do. */
  readonly hearsay?: readonly number[]
  /** A line says that further members, which it does not name, agreed. */
  readonly isConfirmed?: boolean
  /**
   * What became of an accused member. `suspected` and `refuted` mean that no observer logged it as dead. `running`
   * means that no observer logged its return, but that it kept writing its own log.
   */
  readonly outcome?: 'silent' | 'suspected' | 'running' | 'refuted' | 'back' | 'restarted'
  /** It had recovered before, and was accused again. */
  readonly isRepeated?: boolean
  /**
   * What the member's own log shows during its main outage, which is the longest one or one that may still be going on.
   */
  readonly ownLog?: 'silent' | 'lost-others'
  /** The outages that it explains, in order of time. */
  readonly outages: readonly Outage[]
  /** Indexes into the incident's events, in order. */
  readonly evidence: readonly number[]
  /** How long the pause or the main outage lasted; absent if the logs show no end. */
  readonly durationMs?: number
  /** How often the member was declared dead, if more than once, and the time between failures if that is regular. */
  readonly failures?: number
  readonly periodMs?: number
}
