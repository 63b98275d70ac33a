/** What was found in a cluster's logs, and why logs are refused, in English. The `logs` command prints these too. */
import { type Format, roughDuration } from '../format.ts'

type Ending = 'refuted' | 'came-back' | 'restarted' | 'left' | 'removed' | 'unknown'
type Worst = 'suspect' | 'dead' | 'left'

interface Length {
  readonly startMs: number
  readonly lastMs: number
  readonly durationMs?: number
  readonly ending: Ending
  readonly isOngoing: boolean
}

/** One outage. Times of day are already text. */
export interface Story extends Length {
  readonly who: string
  readonly at: string
  readonly worst: Worst
  readonly isPlanned: boolean
  readonly restarts: number
}

export interface Found {
  readonly who: string
  readonly memberCount: number
  /** Without those in `hearsay`, who may only have heard another member's verdict. */
  readonly others: string
  readonly otherCount: number
  readonly hearsay: string
  readonly lostWith: string
  readonly causes: readonly string[]
  readonly outcome?: 'silent' | 'suspected' | 'running' | 'refuted' | 'back' | 'restarted'
  readonly ownLog?: 'silent' | 'lost-others'
  readonly isConfirmed?: boolean
  readonly durationMs?: number
  readonly periodMs?: number
  /** When its first outage began. */
  readonly at: string
  /** Its lines that belong to no outage. */
  readonly warnings: { readonly count: number; readonly from: string; readonly to: string }
  /** How many outages it explains, and how many of them ended in a restart. */
  readonly count: number
  readonly restarts: number
  /** How often a member started during them, which may be several times in one. */
  readonly starts: number
  readonly longest?: Story
  /** The outages to tell in full, the one that the causes are about first, and the longest few of the rest. */
  readonly told: readonly Story[]
  readonly untold: readonly Story[]
  /** How many names of one pod it covers. */
  readonly processes: number
  readonly isSameProcess: boolean
  readonly demotedAt?: string
  readonly leavingAt?: string
  readonly outvotedAt?: string
  readonly isNewcomer: boolean
}

/** What the logs show, and what may have caused it. */
type Wording = (found: Found) => readonly [title: string, hypothesis: string]

const MAX_NAMES = 4

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

const CAUSES: Readonly<Record<string, string>> = {
  crash: 'a crash or a kill',
  restart: 'a restart',
  pause: 'a pause',
  'cut-off': 'a network cut',
  'one-way': 'a link that only sends',
  'packet-loss': 'packet loss',
  partition: 'a partition',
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

function possible(causes: readonly string[], othersFault: string): string {
  const phrases = causes.map((cause) => CAUSES[cause] ?? othersFault)
  if (phrases.length === 1) return `The likely cause is ${phrases[0]}.`
  return `Possible causes: ${phrases.slice(0, -1).join(', ')}${phrases.length > 2 ? ',' : ''} or ${phrases.at(-1)}.`
}

export const enLogFindings = ({ number, roughly, longDuration, list, plural }: Format) => {
  const span = (ms: number): string => roughDuration(longDuration, ms)
  const times = (count: number): string => ['once', 'twice'][count - 1] ?? `${number(count)} times`

  /** It `isBrief` under a title that has its time and its length. */
  function story(outage: Story, who: string, isBrief = false): string {
    const { ending, durationMs, isOngoing, restarts } = outage
    const worst = outage.isPlanned ? 'left' : outage.worst
    const at = isBrief ? '' : ` at ${outage.at}`
    if (ending === 'refuted' && durationMs === undefined)
      return `${who} refuted ${worst === 'dead' ? 'a message that it was dead' : 'a suspicion'}${at}.`
    const start = {
      suspect: `${who} was ${isBrief ? 'only suspected' : `suspected${at}`}`,
      dead: `${who} was ${isBrief ? '' : `lost${at} and `}declared dead`,
      left: `${who} left${at}`,
    }[worst]
    const later = durationMs === undefined || isBrief ? '' : ` ${span(durationMs)} later`
    const ends: Record<Ending, string> = {
      refuted: `, and refuted the accusation${later}`,
      'came-back': `, and came back${later}`,
      restarted: later
        ? `, and was back${later} after ${restarts > 1 ? `${number(restarts)} restarts` : 'a restart'}`
        : `, and restarted${restarts > 1 ? ` ${times(restarts)}` : ''}`,
      left: worst === 'left' ? '' : `, and left${later}`,
      removed: worst === 'left' ? ', and was removed' : `, and was removed${later}`,
      unknown: isOngoing ? '. No line shows it back' : '. No line shows when that ended',
    }
    return `${start}${ends[ending]}.`
  }

  /** The outages of several members, in brief. */
  function explains({ count, at, longest }: Found): string | undefined {
    if (longest === undefined) return undefined
    const text = capitalize(story(longest, longest.who))
    return count > 1 ? `This covers ${number(count)} outages from ${at} on. The longest: ${text}` : text
  }

  function logged({ warnings: { count, from, to } }: Found): string {
    return from === to ? `Logged at ${from}.` : `Logged ${times(count)} from ${from} to ${to}.`
  }

  function memberTitle({ who, count, restarts, starts, longest, periodMs, processes }: Found): string {
    const { at, worst, durationMs, isOngoing } = longest as Story
    if (restarts === count)
      return starts > 1 ? `${who} restarted ${times(starts)}` : `${who} restarted after ${at}`
    if (processes > 1 && restarts > 0) return `${who} restarted at least ${times(starts)}`
    const state = worst === 'dead' ? 'down' : 'suspected'
    if (isOngoing) return `${who} has been ${state} since ${at}`
    if (periodMs) return `${who} fails about every ${span(periodMs)}`
    if (count === 1) return `${who} was ${state}${durationMs ? ` for ${span(durationMs)}` : ''} at ${at}`
    if (!durationMs) return `${who} was accused ${times(count)}`
    return `${who} had ${number(count)} outages, the longest for ${span(durationMs)} at ${at}`
  }

  function member(found: Found): readonly [string, string] {
    const { others, otherCount, hearsay, lostWith, causes, outcome, ownLog, count, restarts } = found
    const { told, untold, periodMs, processes, demotedAt } = found
    const [main, ...notable] = told as [Story, ...Story[]]
    const more = count - told.length - untold.length
    const rest = [
      ...untold.map(({ at, durationMs }) => (durationMs ? `${at} (${span(durationMs)})` : at)),
      ...(more > 0 ? [`${number(more)} other ${plural(more, 'time', 'times')}`] : []),
    ]
    const text = sentences([
      processes > 1 && `It is one pod under ${number(processes)} names, with a new suffix at each restart.`,
      story(main, 'It', count === 1 && restarts === 0),
      ownLog === 'silent' &&
        (found.isSameProcess
          ? 'It kept its process id, and was silent meanwhile.'
          : 'Its own log shows no start and no lost peer meanwhile.'),
      ownLog !== 'silent' && found.isSameProcess && restarts === 0 && 'It kept its process id.',
      ownLog === 'lost-others' && 'Its own log reports losing others meanwhile, so it was running.',
      outcome === 'running' && !ownLog && 'Its own log goes on afterwards.',
      demotedAt && `It lost its slots, and became a replica at ${demotedAt}.`,
      lostWith && `The same observers lost ${lostWith} then.`,
      causes[0] === 'restart'
        ? 'No line announces a shutdown, so it may have crashed or been killed.'
        : possible(causes, 'a fault on the accusing side'),
      ...notable.map((one) => story(one, 'It')),
      rest.length > 0 &&
        `${plural(count - told.length, 'Another outage', 'Other outages')} began at ${list(rest)}.`,
      periodMs !== undefined &&
        (restarts === count || found.longest?.isOngoing) &&
        `That recurs about every ${span(periodMs)}.`,
      restarts > 0 &&
        restarts < count &&
        `${number(restarts)} of the ${number(count)} outages ended in a restart.`,
      otherCount > 0 &&
        `Accused by ${others}${otherCount < 2 && found.isConfirmed ? ', and other members agreed' : ''}.`,
      hearsay && `${hearsay} may only have heard of the failure from another member.`,
    ])
    return [memberTitle(found), text]
  }

  const blocked = (found: Found, hypothesis: string): string =>
    sentences([
      logged(found),
      hypothesis,
      'Check that the gossip port is open for both protocols.',
      found.otherCount < 2 && 'These lines do not show at which end.',
      explains(found),
    ])
  const warning = (found: Found, hypothesis: string): string =>
    sentences([logged(found), hypothesis, explains(found)])

  const kinds = {
    split: (found) => [
      `The cluster splits into groups at ${found.at}`,
      sentences([
        `There may be a network partition with ${found.who} on one side and ${found.others} on the other. Each side holds the other to be down.`,
        explains(found),
      ]),
    ],
    paused: (found) => [
      `${found.who} reports that it was paused${found.durationMs ? ` for ${roughly(found.durationMs)}` : ''}`,
      warning(
        found,
        'Garbage collection, CPU starvation or a suspended VM may have stopped it. The members that it suspects around then may be healthy.',
      ),
    ],
    conflict: (found) => {
      const { who, outvotedAt, isNewcomer, causes } = found
      if (outvotedAt)
        return [
          `Two processes claimed the name ${who}`,
          sentences([
            `${isNewcomer ? 'Only the newcomer' : 'One of them'} quit, after it lost the vote at ${outvotedAt}. The other keeps the name. Give each agent its own node name.`,
            explains(found),
          ]),
        ]
      return [
        `The name or address of ${who} is in dispute`,
        warning(
          found,
          sentences([
            causes.includes('wrong-address') &&
              'The pings come from loopback, so the host is pinging itself: the advertised address may be wrong, such as 127.0.0.1 or ::1.',
            `Two processes may ${causes.length > 1 ? 'also ' : ''}share a name, or a restarted one may have taken over an address that the others still remember.`,
          ]),
        ),
      ]
    },
    'udp-blocked': (found) => [
      `TCP works but UDP does not ${found.otherCount > 1 ? `at ${found.who}` : `between ${found.who} and ${found.others}`}`,
      blocked(found, `A firewall or a port mapping may drop UDP between ${found.who} and ${found.others}.`),
    ],
    'tcp-blocked': (found) => [
      `TCP fails ${found.otherCount > 1 ? `at ${found.who}` : `between ${found.who} and ${found.others}`}, but no member does`,
      blocked(
        found,
        `A firewall may block TCP between ${found.who} and ${found.others} while UDP probes get through.`,
      ),
    ],
    'cannot-send': (found) => [
      `${found.who} cannot send packets`,
      warning(
        found,
        'Its own interface, route or firewall may be at fault, rather than the members that it suspects.',
      ),
    ],
    rejected: (found) => [
      `${found.who} rejects packets or members`,
      warning(
        found,
        'Some members may have another encryption key or cluster label, another cluster may be using these addresses, or the network may damage packets.',
      ),
    ],
    overloaded: (found) => [
      `${found.who} falls behind with its messages`,
      warning(
        found,
        'It may be short of CPU, or be receiving a burst of gossip. Its late replies can get it suspected.',
      ),
    ],
    'accuses-many': (found) => [
      `${found.who} accuses several members`,
      sentences([
        `No other log accuses ${found.others} at those times${found.isConfirmed ? `, and several members accuse ${found.who}` : ''}.`,
        found.lostWith && `They also lost ${found.lostWith} then.`,
        possible(found.causes, 'a fault in the members that it accuses'),
        explains(found),
      ]),
    ],
    'lost-together': (found) => [
      `${number(found.memberCount)} members ${found.restarts > 0 ? 'restarted' : 'were lost'} together at ${found.at}`,
      sentences([
        `${capitalize(found.who)} may share a host, a rack or a link.`,
        found.restarts === 0 && possible(found.causes, 'a fault on the accusing side'),
        explains(found),
      ]),
    ],
    'accused-by-many': member,
    flapping: member,
    accused: member,
    'cluster-down': (found) => [
      `The cluster is down for ${found.who}`,
      warning(
        found,
        `No line names a failed member. ${capitalize(found.who)} may have been cut off from most masters, or masters may have failed.`,
      ),
    ],
    planned: (found) => [
      `Planned departure of ${found.who}`,
      sentences([
        found.leavingAt && found.count === 1
          ? `It was already leaving at ${found.leavingAt}.`
          : 'The logs show an announced shutdown, a leave or a removal.',
        'Lines that mark a member as down at that time are part of it.',
        (!found.leavingAt || found.count > 1) && explains(found),
      ]),
    ],
  } satisfies Record<string, Wording>
  return {
    logFindings: {
      kinds: kinds as Readonly<Record<keyof typeof kinds, Wording>>,
      sentences,
      capitalize,
      table: {
        member: (name: string, members: number, outages: number): string => {
          if (members > 1) return `${number(members)} members`
          return outages > 1 ? `${name} ×${number(outages)}` : name
        },
        lasted({ startMs, lastMs, durationMs, ending, isOngoing }: Length, isLongest: boolean): string {
          if (durationMs !== undefined) return `${isLongest ? '≤\u00a0' : ''}${span(durationMs)}`
          if (isOngoing) return 'to the end'
          if (ending === 'left' || ending === 'removed') return '–'
          return lastMs > startMs ? `≥\u00a0${span(lastMs - startMs)}` : 'not known'
        },
        worst: (worst: Worst, isPlanned: boolean): string =>
          isPlanned && worst !== 'left' ? `${worst} (planned)` : worst,
        ended: (counts: readonly (readonly [Ending, number])[]): string =>
          counts
            .map(([ending, count]) => (counts.length > 1 ? `${number(count)} ` : '') + ENDINGS[ending])
            .join(', '),
      },
      dated: (month: number, day: number, time: string): string => `${day}\u00a0${MONTHS[month - 1]} ${time}`,
      writerOf: (file: string, isMerged: boolean): string =>
        `${isMerged ? 'a host in' : 'the writer of'} ${file}`,
      advice: (needed: string): string =>
        sentences([
          'A member that is down or paused logs nothing, one that is cut off reports losing the others, and one that restarts logs its start. A pause shows in the host’s metrics, as garbage collection, CPU starvation or swapping.',
          needed && `Add the full log of ${needed} to tell these apart.`,
        ]),
      merged: (file: string): string =>
        `${file} shows several local addresses or names, so it is not one host’s log. Put each host’s name above its lines.`,
      mayBeMerged: (files: string) => `This holds only if ${files} is the log of a single host.`,
      names: (names: readonly string[]) =>
        list(
          names.length > MAX_NAMES + 1
            ? [...names.slice(0, MAX_NAMES), `${number(names.length - MAX_NAMES)} more`]
            : names,
        ),
      inversion: (effect: string, cause: string, earlyMs: number) =>
        `${effect} reacts to an accusation ${longDuration(earlyMs)} before ${cause} logs it. The clock of ${effect} may be behind by at least that much, or earlier lines may be missing.`,
      errors: {
        'too-large': (maximum: number) =>
          `The logs are larger than ${number(maximum / 1e6)} MB when unpacked. Cut them down to the time of the incident.`,
        'too-many-members': (maximum: number) =>
          `The logs name more than ${number(maximum)} members. Cut them down to the members or the time that you need.`,
        'too-many-events': (maximum: number) =>
          `The logs have more than ${number(maximum)} membership events. Cut them down to the time of the incident.`,
        'line-too-long': (file: string, maximum: number) =>
          `${file} has a line of more than ${number(maximum)} characters. A log needs one entry per line.`,
        'not-text': (file: string) => `${file} is not text. Export a binary journal with journalctl first.`,
        archive: (file: string) =>
          `${file} is an archive. Unpack it first: only plain and gzipped logs can be read.`,
        'damaged-gzip': (file: string) =>
          `${file} is a damaged or incomplete gzip file. Unpack it with gunzip to keep what can be saved.`,
        'no-times': (lines: number) =>
          `${number(lines)} ${plural(lines, 'line is', 'lines are')} about membership, but without a time. Include the timestamps.`,
        'no-events': (system: string, level: string) =>
          `These look like ${system} logs, but no line is about membership. Either no member changed state, or the log level is too high: ${system} needs ${level}.`,
        unknownSystem:
          'No line is about membership. Alertmanager logs it at level debug, Redis and Valkey at notice, and Serf, Consul, Nomad, Loki, Mimir, Docker Swarm, Cassandra, ScyllaDB, Akka and Pekko at info.',
      },
    },
  }
}
