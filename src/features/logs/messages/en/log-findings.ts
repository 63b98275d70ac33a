/** What was found in a cluster's logs, and why logs are refused, in English. The `logs` command prints these too. */
import { type Format, roughDuration } from '../../../../locales/format.ts'

type Ending = 'refuted' | 'came-back' | 'restarted' | 'left' | 'removed' | 'unknown'
type Worst = 'suspect' | 'dead' | 'left'

interface End {
  readonly ending: Ending
  readonly restarts: number
  readonly hasRefuted: boolean
}

interface Length {
  readonly startMs: number
  readonly beganEarlier?: true
  readonly lastMs: number
  readonly durationMs?: number
  readonly removedMs?: number
  readonly ending: Ending
  readonly worst: Worst
  readonly isOngoing: boolean
}

/** How many lines there are, and the times of the first and the last as text. */
export interface Period {
  readonly count: number
  readonly from: string
  readonly to: string
}

/** A finding, with its names and times as text. */
export interface Found {
  readonly who: string
  readonly others: string
  readonly otherCount: number
  readonly causes: readonly string[]
  readonly isConfirmed?: boolean
  readonly durationMs?: number
  /** The time of its first line. */
  readonly at: string
  readonly outageCount: number
  /** The table's cells for its longest outage. */
  readonly longest?: Readonly<Record<'member' | 'began' | 'lasted' | 'worst' | 'ended', string>>
  /** Its lines that belong to no outage. */
  readonly warnings: Period
  readonly outvotedAt?: string
  readonly isNewcomer: boolean
}

/** A recorded fact: `who` logged it, about `whom`. */
interface Observed extends Period {
  readonly who: string
  readonly whom: string
  readonly durationMs?: number
  readonly usesUdp: boolean
  readonly isSeveral: boolean
  /** When the last node logged a Redis cluster as ok again, and the nodes that never did. */
  readonly lastOk?: string
  readonly notOk: string
}

type Wording<T> = (facts: T) => readonly [title: string, text: string]

const MAX_NAMES = 4

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

const FAULTS: Readonly<Record<string, string>> = {
  crash: 'crashes',
  restart: 'restarts',
  shutdown: 'leaves',
  pause: 'is paused',
}

const ENDINGS: Readonly<Record<Ending, string>> = {
  refuted: 'refuted',
  'came-back': 'came back',
  restarted: 'restarted',
  left: 'left',
  removed: 'removed',
  unknown: 'not in the log',
}

const sentences = (all: readonly (string | false | undefined)[]): string => all.filter(Boolean).join(' ')

/** Names keep their case. */
const capitalize = (text: string): string =>
  text.replace(/^(?:the writer of|a host in) /, (words) => words.charAt(0).toUpperCase() + words.slice(1))

export const enLogFindings = ({ number, roughly, longDuration, list, plural }: Format) => {
  const span = (ms: number): string => roughDuration(longDuration, ms)
  const times = (count: number): string => ['once', 'twice'][count - 1] ?? `${number(count)} times`

  function logged({ count, from, to }: Period, who?: string): string {
    const by = who ? ` by ${who}` : ''
    return from === to ? `Logged${by} at ${from}.` : `Logged ${times(count)}${by} from ${from} to ${to}.`
  }

  function longestOutage({ longest, outageCount }: Found): string {
    if (longest === undefined) return ''
    const { member, began, lasted, worst, ended } = longest
    return `${outageCount > 1 ? 'The longest outage' : 'The outage'}: ${member}, ${worst}. Began: ${began}. Lasted: ${lasted}. Ended: ${ended}.`
  }

  const member: Wording<Found> = (found) => [
    `${found.who} had ${number(found.outageCount)} ${plural(found.outageCount, 'outage', 'outages')}`,
    longestOutage(found),
  ]
  const link = ({ who, others }: Found): string => `between ${who} and ${others}`
  const blocked = (found: Found): string =>
    sentences([
      logged(found.warnings),
      'Check that the gossip port is open for both protocols.',
      found.otherCount < 2 && 'These lines do not show which end is at fault.',
    ])

  const kinds = {
    split: ({ at, who, others }) => [
      `The cluster splits into groups at ${at}`,
      `One group has ${who}, and the other has ${others}. Each group suspects members of the other, or has declared them dead.`,
    ],
    paused: ({ who, durationMs, warnings }) => [
      `${who} reports that it was paused${durationMs ? ` for ${roughly(durationMs)}` : ''}`,
      `${logged(warnings)} A paused member can suspect healthy ones.`,
    ],
    conflict({ who, outvotedAt, isNewcomer, causes, warnings }) {
      if (outvotedAt)
        return [
          `Two processes claimed the name ${who}`,
          `${isNewcomer ? 'Only the newcomer' : 'One of them'} quit, after it lost the vote at ${outvotedAt}. The other keeps the name. Give each agent its own node name.`,
        ]
      return [
        `The name or address of ${who} is in dispute`,
        sentences([
          logged(warnings),
          causes.includes('wrong-address') &&
            'The pings come from loopback, so the advertised address may be wrong, such as 127.0.0.1 or ::1.',
        ]),
      ]
    },
    'udp-blocked': (found) => [`TCP works but UDP does not ${link(found)}`, blocked(found)],
    'tcp-blocked': (found) => [`TCP connections fail ${link(found)}`, blocked(found)],
    'cannot-send': ({ who, warnings }) => [`${who} could not send packets`, logged(warnings)],
    rejected: ({ who, warnings }) => [`${who} rejects packets or members`, logged(warnings)],
    overloaded: ({ who, warnings }) => [`${who} falls behind with its messages`, logged(warnings)],
    'accuses-many': ({ who, others, isConfirmed }) => [
      `${who} accuses several members`,
      `No other log accuses ${others} at those times. ${isConfirmed ? `Other hosts accuse ${who} instead` : 'The logs of other hosts cover those times'}, so check ${who} first.`,
    ],
    'lost-together': (found) => [`${found.who} were lost together at ${found.at}`, longestOutage(found)],
    'accused-by-many': member,
    flapping: member,
    accused: member,
    'cluster-down': ({ who, warnings }) => [`${who} reported that the cluster was down`, logged(warnings)],
    planned: (found) => [`Planned departure of ${found.who}`, longestOutage(found)],
  } satisfies Record<string, Wording<Found>>

  const observations = {
    'probe-failed': (seen) => [
      `${seen.usesUdp ? 'UDP pings' : 'Pings'} to ${seen.whom} failed`,
      logged(seen, seen.who),
    ],
    'tcp-only': (seen) => [`${seen.whom} answered over TCP but not UDP`, logged(seen, seen.who)],
    'tcp-failed': (seen) => [
      'TCP connections failed',
      sentences([logged(seen, seen.who), seen.whom && `The lines name ${seen.whom}.`]),
    ],
    'send-failed': (seen) => [`${seen.who} could not send packets`, logged(seen)],
    'late-reply': (seen) => [`Heartbeats from ${seen.whom} came late`, logged(seen, seen.who)],
    promoted: (seen) => [`${seen.who} took over as master in a failover`, logged(seen)],
    demoted: (seen) => [`${seen.who} now replicates another master`, logged(seen)],
    'cluster-down'({ who, from, lastOk, notOk, durationMs, isSeveral }) {
      const reported = `${who} reported the cluster down`
      if (durationMs === undefined) return [`${reported} at ${from}`, 'No line shows when that ended.']
      const length = `${isSeveral ? 'up to ' : ''}${span(durationMs)}`
      return notOk
        ? [
            `${reported} at ${from}`,
            `No line shows when that ended for ${notOk}. Otherwise it lasted ${length}, until ${lastOk}.`,
          ]
        : [
            `${reported} for ${length}`,
            `The cluster state changed to fail at ${from}, and was ok again at ${lastOk}.`,
          ]
    },
  } satisfies Record<string, Wording<Observed>>

  const names = (all: readonly string[]): string =>
    list(
      all.length > MAX_NAMES + 1
        ? [...all.slice(0, MAX_NAMES), `${number(all.length - MAX_NAMES)} more`]
        : all,
    )

  return {
    logFindings: {
      kinds: kinds as Readonly<Record<keyof typeof kinds, Wording<Found>>>,
      observations: observations as Readonly<Record<keyof typeof observations, Wording<Observed>>>,
      /** The title of an outage's simulation. */
      fault: (cause: string, who: string): string => `${who} ${FAULTS[cause]}`,
      capitalize,
      table: {
        member: (name: string, members: number, outages: number): string => {
          if (members > 1) return `${number(members)} members`
          return outages > 1 ? `${name} ×${number(outages)}` : name
        },
        outages: (count: number): string => `${number(count)} outages`,
        notAllKnown: 'not all known',
        before: (time: string): string => `before ${time}`,
        lasted({
          startMs,
          beganEarlier,
          lastMs,
          durationMs,
          removedMs,
          ending,
          worst,
          isOngoing,
        }: Length): string {
          if (durationMs !== undefined && !beganEarlier) return span(durationMs)
          if (durationMs !== undefined) return durationMs < 1000 ? 'not known' : `≥\u00a0${span(durationMs)}`
          if (isOngoing) return 'to the end'
          if (removedMs !== undefined) return 'never seen back'
          if (ending === 'left' || ending === 'removed') return '–'
          // Between two suspicions the member may have been back, without any line to say so.
          return worst === 'dead' && lastMs > startMs ? `≥\u00a0${span(lastMs - startMs)}` : 'not known'
        },
        worst: (worst: Worst, isPlanned: boolean): string =>
          isPlanned && worst !== 'left' ? `${worst} (planned)` : worst,
        ending({ ending, restarts, hasRefuted }: End, removedAt?: string): string {
          if (ending === 'came-back' && hasRefuted) return `${ENDINGS.refuted}, ${ENDINGS[ending]}`
          if (ending === 'restarted') return restarts > 1 ? `restarted ${times(restarts)}` : ENDINGS[ending]
          return removedAt
            ? `${ending === 'left' ? 'marked as left' : ENDINGS[ending]} at ${removedAt}`
            : ENDINGS[ending]
        },
        inTurn: (first: string, second: string): string => `${first}, then ${second}`,
        endings: (counts: readonly (readonly [Ending, number])[]): string =>
          counts
            .map(([ending, count]) => (counts.length > 1 ? `${number(count)} ` : '') + ENDINGS[ending])
            .join(', '),
      },
      quotes: {
        around: 'Other lines from around that time',
        untimed: 'Other lines without a usable time',
        anywhere: 'Some of the other lines',
        similar: (count: number): string => (count > 0 ? `(and ${number(count)} similar)` : ''),
      },
      dated: (month: number, day: number, time: string): string => `${day}\u00a0${MONTHS[month - 1]} ${time}`,
      writerOf: (file: string, isMerged: boolean): string =>
        `${isMerged ? 'a host in' : 'the writer of'} ${file}`,
      advice: (lost: string, needed: string): string =>
        sentences([
          `No cause was recognised for ${lost ? `the loss of contact with ${lost}` : 'the cluster being down'}.`,
          needed
            ? `Add the full log of ${needed} from that time.`
            : 'Look at the other members’ logs, and at the hosts’ system logs, from that time.',
        ]),
      skipped: (files: readonly string[]): string =>
        `Skipped ${names(files)}, which ${plural(files.length, 'has', 'have')} no log lines.`,
      merged: (file: string): string =>
        `${file} seems to mix the lines of several hosts, so it is not one host’s log. Put each host’s name above its lines.`,
      names,
      inversion: (effect: string, cause: string, earlyMs: number) =>
        `${effect} reacts to an accusation ${longDuration(earlyMs)} before ${cause} logs it. The clock of ${effect} may be behind by at least that much, or earlier lines may be missing.`,
      /** `place` is a file and a line number, and `fitting` an offset from UTC. */
      doubts: {
        dates: (place: string): string =>
          `The date at ${place} is ambiguous. No line shows in which order it gives the day, the month and the year.`,
        zoneName: (place: string, name: string, fitting?: string): string =>
          `The time zone ${name} at ${place} is ambiguous or unknown.${fitting ? ` The other logs suggest ${fitting}.` : ''}`,
        zone: (place: string, fitting?: string): string =>
          `The time at ${place} is in an unknown time zone, and ${fitting ? `as UTC it contradicts the other logs. They suggest ${fitting}.` : 'no other log shows that it is UTC.'}`,
        zoneGap: (place: string, aheadMs: number): string =>
          `The time at ${place} seems to be ${longDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'} the other logs. No time has a zone, so the logs show only this difference.`,
        year: (place: string): string =>
          `The time at ${place} has no year. An outage lasts from February until then, so it is a day longer in a leap year.`,
        clock: (place: string, host: string, accuser: string, gapMs: number): string =>
          `At ${place}, ${host} reacts to an accusation ${longDuration(gapMs)} before ${accuser} logs it. Either their clocks differ by at least that much, or these are two outages.`,
        unanswered: (place: string, behind: string, ahead: string, gapMs: number): string =>
          `The suspicion at ${place} is neither refuted nor confirmed, but the member refutes one ${longDuration(gapMs)} away from it. Either the clocks of ${behind} and ${ahead} differ by about that much, or these are two outages.`,
        return: (place: string, behind: string, ahead: string, gapMs: number): string =>
          `At ${place}, a member comes back without a refutation or a restart, but it refutes an accusation ${longDuration(gapMs)} away from that. Either the clocks of ${behind} and ${ahead} differ by about that much, or these are two outages.`,
        'late-start': (place: string, peer: string, member: string, gapMs: number): string =>
          `At ${place}, ${member} starts ${longDuration(gapMs)} after ${peer} logged its join. Either their clocks differ by about that much, or ${member} restarted.`,
        unshared: (place: string, behind: string, ahead: string, gapMs: number): string =>
          `At ${place}, ${ahead} logs an outage ${longDuration(gapMs)} after ${behind} logs one of the same member, and no other outage shows that their clocks agree. Either they differ by about that much, or these are two outages.`,
        skew: (place: string, clocks: readonly { name: string; aheadMs: number }[]): string =>
          `The hosts log the same changes at different times, as at ${place}, and the outages may depend on whose clock is right. Compared with the other logs, ${names(clocks.map(({ name, aheadMs }) => `${name} is about ${longDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead' : 'behind'}`))}.`,
        untimed: (place: string): string =>
          `The line at ${place} begins or ends an outage, but has no time that can be read. Add its time, or remove the line.`,
        unordered: (place: string): string =>
          `The member at ${place} comes back at a time before its failure above. If the file has several hosts’ lines, put each host’s name above its own. If the clock went back, read the lines before and after that separately.`,
      },
      errors: {
        'too-large': (maximum: number) =>
          `The logs are larger than ${number(maximum / 1e6)} MB when unpacked. Cut them down to the time of the incident.`,
        'too-many-members': (maximum: number) =>
          `The logs name more than ${number(maximum)} members. Cut them down to the members or the time that you need.`,
        'too-many-events': (maximum: number) =>
          `The logs have more than ${number(maximum)} membership events. Cut them down to the time of the incident.`,
        'line-too-long': (file: string, maximum: number) =>
          `${file} has a line of more than ${number(maximum)} characters. A log needs one entry per line.`,
        'garbled-name': (file: string, line: number) =>
          `A member’s name in line ${line} of ${file} is not in UTF-8. Open the file in an editor, and save it as UTF-8.`,
        'cut-line': (file: string, line: number) =>
          `Line ${line} of ${file} seems to be cut off, as by a pager or a narrow window, so messages about membership may be incomplete. Save the log again with whole lines, as journalctl --no-pager does.`,
        'wrapped-line': (file: string, line: number) =>
          `A line break seems to cut a log entry in two at line ${line} of ${file}. Save the log to a file instead of copying it from a terminal, or join its lines. If the next line is a remark, put a blank line above it.`,
        'mail-source': (file: string, line: number) =>
          `Line ${line} of ${file} is from the encoded source of a mail. Copy the mail as it is displayed, and save each attachment as a file.`,
        'unread-date': (file: string, line: number) =>
          `The date in line ${line} of ${file} cannot be read. Save the log with dates such as 2026-03-04, as journalctl -o short-iso does.`,
        'binary-match': (file: string, line: number) =>
          `Line ${line} of ${file} says that grep left out the matches in a file with binary data, which a crash can leave in a log. Run grep again with -a. If that file is not a log, delete the line.`,
        'nested-records': (file: string, line: number, filter: string) =>
          `The JSON at line ${line} of ${file} holds several records. Put each on a line of its own, for example with jq -c '${filter}'.`,
        'not-text': (file: string) => `${file} is not text. Export a binary journal with journalctl first.`,
        archive: (file: string) =>
          `${file} is an archive. Replace it with the files in it: only plain and gzipped logs can be read.`,
        'damaged-gzip': (file: string) =>
          `${file} is a damaged or incomplete gzip file. Unpack it with gunzip to keep what can be saved.`,
        'no-times': (lines: number) =>
          `${number(lines)} ${plural(lines, 'line is', 'lines are')} about membership, but without a time. Include the timestamps, and remove any blank line between a timestamp and its message.`,
        'no-events': (system: string, level: string) =>
          `These look like ${system} logs, but no line about membership was recognised. If they were written with ${level}, membership may simply not have changed.`,
        unknownSystem:
          'No line about membership was recognised. Alertmanager logs it at level debug, Redis and Valkey at notice, and Serf, Consul, Nomad, Loki, Mimir, Docker Swarm, Cassandra, ScyllaDB, Akka and Pekko at info.',
      },
    },
  }
}
