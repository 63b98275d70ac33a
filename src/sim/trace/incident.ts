// What a real cluster's logs say about its members. `src/features/logs` produces an incident, and the session replays it.

export const LOGGED_SYSTEMS = [
  'memberlist',
  'serf',
  'consul',
  'consul-wan',
  'nomad',
  'loki',
  'alertmanager',
  'swarm',
  'redis',
  'valkey',
  'cassandra',
  'scylla',
  'akka',
  'pekko',
] as const
export type LoggedSystem = (typeof LOGGED_SYSTEMS)[number]

/** The states that an observer can log for a member. */
export const LOGGED_BELIEFS = ['live', 'suspect', 'dead', 'left', 'removed'] as const
export type LoggedBelief = (typeof LOGGED_BELIEFS)[number]

/** What a line can report without changing the observer's own belief. */
export const LOGGED_SIGNALS = [
  /** The line says that `accuser` suspected `subject`, or declared it dead, some time before. */
  'accused',
  /** A probe of `subject` got no reply. */
  'probe-failed',
  /** The replies of `subject` come late. */
  'late-reply',
  /** `subject` answered over TCP but not over UDP. */
  'tcp-only',
  /** A TCP connection to `subject` failed. */
  'tcp-failed',
  /** The observer could not send a packet. */
  'send-failed',
  /** The observer itself was paused, for `durationMs` if the line says so. */
  'paused',
  'overloaded',
  /** Two processes claim the name or the address of `subject`. */
  'conflict',
  /** A packet was damaged or had another cluster's key or label, or a member was not let in. */
  'rejected',
  /** `subject`, which may be the observer, started or restarted. */
  'started',
  /** `subject`, or else the observer, shut down. */
  'stopped',
  /** The observer's Redis Cluster stopped serving: a master has failed, or the observer is in a minority. */
  'cluster-down',
  /** `subject` has begun to leave on purpose. */
  'leaving',
  /** The observer, a Redis node, now replicates another master. It may have been a master or a replica before. */
  'demoted',
  /** The observer's Redis Cluster serves requests, for the first time or again. */
  'cluster-up',
  /** The observer, a Redis replica, took over from its master in a failover. */
  'promoted',
] as const
export type LoggedSignal = (typeof LOGGED_SIGNALS)[number]

/** What a line can say besides its kind. */
export const LOGGED_DETAILS = [
  /** The accusation was that the subject is dead, not only suspect. */
  'declared-dead',
  /** The line shows no new change: a new Consul leader repeats an earlier one, or Cassandra only switches its gossip on again. */
  'restated',
  /** The packet came from the observer's own host. */
  'loopback',
  /** The observer lost the vote on a name that two processes claim. */
  'outvoted',
  /** The observer has the same process id as in its previous line. Only files from release 1.0.0 have it. */
  'same-process',
  /** The observer's clock was set back. The event has an earlier line's time, to keep the two in order. */
  'time-unknown',
  /** The observer had declared the subject dead at some earlier time, which its log does not give. */
  'already-dead',
] as const
export type LoggedDetail = (typeof LOGGED_DETAILS)[number]

export interface LogLine {
  readonly file: string
  /** Counted from 1. */
  readonly number: number
  /** Untrusted: only ever show it as text. */
  readonly text: string
}

/** `observer`, `subject` and `accuser` are indexes into the incident's members. */
export interface LoggedEvent {
  /** Milliseconds since 1970, with the host's clock offset applied. In UTC, unless the incident is `unzoned`. */
  readonly timeMs: number
  readonly kind: LoggedBelief | LoggedSignal
  readonly observer: number
  readonly subject: number | null
  /** Set on `accused`, and on a belief that the observer took from another member. */
  readonly accuser?: number
  readonly durationMs?: number
  readonly detail?: LoggedDetail
  /** Which of the subject's processes is meant, counted from 1, if it takes a new name at each start. */
  readonly process?: number
  /** Left out of an anonymised incident. */
  readonly line?: LogLine
}

export interface LoggedMember {
  readonly name: string
  /** The member wrote a log that does not name its writer, so `name` is the file's. It may be one of the other members. */
  readonly unnamed?: true
  /** `name` is a label of its lines, such as a container's, that no line mentions. It may be a member without a log. */
  readonly labelled?: true
  /** It is `unnamed`, and stands for several hosts whose lines cannot be told apart. */
  readonly merged?: true
  /** Its log was read, but has no event. */
  readonly quiet?: true
  /** The times of the first and the last line of its log, which need not be events. On the same clock as those. */
  readonly logStartMs?: number
  readonly logEndMs?: number
}

export interface Incident {
  readonly system: LoggedSystem
  /** No line has a date, so the dates of the times mean nothing. */
  readonly undated?: true
  /** No line has a time zone and some host's was not given, so the times are as logged, and need not be in UTC. */
  readonly unzoned?: true
  readonly members: readonly LoggedMember[]
  /** In order of time. */
  readonly events: readonly LoggedEvent[]
}

export const isLoggedBelief = (kind: string): kind is LoggedBelief =>
  (LOGGED_BELIEFS as readonly string[]).includes(kind)
