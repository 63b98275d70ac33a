/** The replay of a real cluster's logs, in English. */
import type { Format } from '../format.ts'

/** An event's members by name, and its duration, where the line gives them. */
interface EventParts {
  readonly observer: string
  readonly subject: string | null
  readonly accuser: string | null
  readonly duration: string | null
}

const other = (name: string | null): string => name ?? 'another member'

/** By kind of event. */
const events = {
  live: ({ observer, subject }) =>
    observer === subject ? `${observer} lists itself as alive` : `${observer} sees ${other(subject)} alive`,
  suspect: ({ observer, subject }) => `${observer} suspects ${other(subject)}`,
  dead: ({ observer, subject }) => `${observer} marks ${other(subject)} dead`,
  left: ({ observer, subject }) =>
    observer === subject ? `${observer} leaves` : `${observer} sees ${other(subject)} leave`,
  removed: ({ observer, subject }) => `${observer} removes ${other(subject)}`,
  accused: ({ observer, subject, accuser }) =>
    accuser === observer
      ? `${observer} has accused ${other(subject)}`
      : `${observer} learns that ${other(accuser)} accused ${subject === observer ? 'it' : other(subject)}`,
  'probe-failed': ({ observer, subject }) => `${observer} gets no reply from ${other(subject)}`,
  'late-reply': ({ observer, subject }) => `${observer} gets late replies from ${other(subject)}`,
  'tcp-only': ({ observer, subject }) => `${observer} reaches ${other(subject)} by TCP but not by UDP`,
  'tcp-failed': ({ observer, subject }) => `${observer} cannot reach ${other(subject)} by TCP`,
  'send-failed': ({ observer }) => `${observer} cannot send a packet`,
  paused: ({ observer, duration }) => `${observer} was paused${duration ? ` for ${duration}` : ''}`,
  overloaded: ({ observer }) => `${observer} is overloaded`,
  conflict: ({ observer, subject }) =>
    `${observer} sees a name or address conflict${subject ? ` for ${subject}` : ''}`,
  rejected: ({ observer, subject }) => `${observer} rejects ${subject ?? 'a packet or a member'}`,
  started: ({ observer, subject }) =>
    (subject ?? observer) === observer ? `${observer} starts` : `${observer} sees ${subject} start`,
  stopped: ({ observer, subject }) =>
    (subject ?? observer) === observer
      ? `${observer} shuts down`
      : `${observer} learns that ${subject} shut down`,
  'cluster-down': ({ observer }) => `${observer} reports that the cluster is down`,
  leaving: ({ observer, subject }) =>
    observer === subject ? `${observer} is leaving` : `${observer} sees that ${other(subject)} is leaving`,
  'cluster-up': ({ observer }) => `${observer} reports that the cluster is ok`,
  promoted: ({ observer }) => `${observer} takes over as master`,
  demoted: ({ observer }) => `${observer} now replicates another master`,
} satisfies Record<string, (parts: EventParts) => string>

const beliefs = {
  live: 'alive',
  suspect: 'suspect',
  dead: 'dead',
  left: 'left',
  removed: 'removed',
  unknown: 'not known',
}

const states = {
  paused: 'paused',
  stopped: 'shut down',
  unknown: 'not known',
}

export const enReplay = ({ number, plural }: Format) => ({
  events,
  beliefs,
  states,
  alreadyDead: ({ observer, subject }: EventParts): string =>
    `${observer} has already marked ${other(subject)} dead`,
  toldBy: (event: string, accuser: string): string => `${event}, as told by ${accuser}`,
  heading: (hosts: number): string => `Logs from ${number(hosts)} ${plural(hosts, 'host', 'hosts')}`,
  readOnly: 'These are logs of a real cluster. You cannot inject faults or change settings in its past.',
  close: 'Back to my run',
  closeTitle: 'Close the logs and return to your run (Ctrl+Z)',
  closed: 'Your logs are kept while this page is open.',
  simulating: (finding: string): string => `Simulating “${finding}”.`,
  reopen: 'Back to the logs',
  start: 'Nothing has been logged yet.',
  line: (file: string, line: number): string => `${file}, line ${line}`,
  noLine: 'The log lines were left out of this file.',
  transport: {
    back: 'Previous event',
    backTitle: 'Previous event (←)',
    next: 'Next event',
    nextTitle: 'Next event (→)',
    speed: (times: number): string => (times === 1 ? 'real time' : `${number(times)}×`),
    position: 'Position in the logs',
    /** Follows a time. */
    zone: (unzoned = false): string => (unzoned ? '(as logged)' : 'UTC'),
    positionOf: (time: string, event: number, total: number): string =>
      `${time}, event ${number(event)} of ${number(total)}`,
  },
  panel: {
    label: 'Side panel',
    findings: 'Findings',
    events: 'Events',
  },
  list: {
    member: 'Member',
    allMembers: 'All members',
    kinds: { beliefs: 'Beliefs', signals: 'Warnings and notes' },
    range: (first: number, last: number, total: number): string =>
      `${number(first)}–${number(last)} of ${number(total)}`,
    earlier: 'Earlier',
    later: 'Later',
    none: 'No such event was logged.',
  },
  member: {
    deselect: 'Deselect the member',
    wroteLog: 'Its log was imported.',
    noLog: 'Without its log, its beliefs are not known.',
    unnamed: 'This log does not name its writer, which may be one of the other members.',
    state: (state: string): string => `Actual state: ${state}.`,
    others: 'What the other logs last said about it',
    more: (observers: number): string => `and ${number(observers)} more: see the matrix`,
    describe: (name: string, state: string, counts: readonly string[]): string =>
      `${name}. Actual state: ${state}. In the other logs: ${counts.join(', ') || 'not known'}.`,
    count: (belief: string, observers: number): string => `${belief} in ${number(observers)}`,
  },
  graph: {
    lead: 'A ring shows what the other hosts last logged about a member, not its actual state.',
    bands: (name: string): string => `Each band holds the hosts that last logged the same about ${name}.`,
    fewArrows: 'There are too many accusations to draw. Select a member to see its own.',
  },
  matrix: {
    lead: (silent: number): string =>
      `A row for each log: what it last said about each member.${
        silent > 0
          ? ` ${number(silent)} ${plural(silent, 'member has', 'members have')} no log, and so no row.`
          : ''
      }`,
    cell: (observer: string, subject: string, belief: string, time: string | null): string =>
      `${observer} about ${subject}: ${belief}${time ? `, logged at ${time}` : ''}`,
    self: (name: string): string => `${name} itself`,
  },
  lanes: {
    lead: 'Each member’s worst state in any log. ▾: a warning or note. Select a member to see who logged what.',
    label: 'Logged states over time. The Events panel lists the same as text.',
    about: (name: string): string =>
      `What each host logged about ${name}. A dot is a log line. Their gossip is not shown.`,
    belief: (name: string, belief: string): string => `${name} ${belief}`,
    noReply: 'no reply',
    hearsAccusation: ['learns that it was accused', 'accused'],
    nothingAbout: (name: string): string => `logged nothing about ${name}`,
    silentFor: (time: string): string[] => [
      `its own log: no membership event for ${time}. A cut-off host usually suspects others.`,
      `its own log: no membership event for ${time}, not even a suspicion`,
      `no event logged for ${time}`,
    ],
    silentToEnd: ['its own log: no further membership event', 'no further event'],
    suspicion: (time: string): string[] => [
      `declared dead ${time} after the first suspicion`,
      `dead after ${time}`,
    ],
  },
  legend: {
    gone: 'left or removed',
    log: 'log imported',
    noLog: 'no log',
    arrow: 'accuses (not a message)',
    signal: 'warning or note',
    gap: 'quiet time, shortened',
  },
})
