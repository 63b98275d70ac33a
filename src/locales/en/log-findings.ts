/** What was found in a cluster's logs, and why logs are refused, in English. The `logs` command prints these too. */
import type { Format } from '../format.ts'

interface Found {
  readonly who: string
  /** Without those in `hearsay`, who may only have heard another member's verdict. */
  readonly others: string
  readonly otherCount: number
  readonly hearsay: string
  readonly allOthers: string
  readonly lostWith: string
  readonly causes: readonly string[]
  readonly outcome?: 'silent' | 'suspected' | 'running' | 'refuted' | 'back' | 'restarted'
  readonly isConfirmed?: boolean
  readonly isRepeated?: boolean
  readonly durationMs?: number
  readonly failures?: number
  readonly periodMs?: number
}

/** What the logs show, and what may have caused it. */
type Wording = (found: Found) => readonly [title: string, hypothesis: string]

const MAX_NAMES = 4

/** Each completes "It may have". */
const CAUSES: Readonly<Record<string, string>> = {
  crash: 'crashed or been stopped',
  restart: 'restarted',
  pause: 'been paused or slow',
  'cut-off': 'been cut off in one or both directions',
  'one-way': 'been able to send but not to receive',
  'packet-loss': 'lost packets for a while',
}

const sentences = (all: readonly (string | false | undefined)[]): string => all.filter(Boolean).join(' ')

function mayHave(causes: readonly string[], who = 'It'): string {
  const phrases = causes.flatMap((cause) => CAUSES[cause] ?? [])
  return `${who} may have ${[phrases.slice(0, -1).join(', '), phrases.at(-1)].filter(Boolean).join(', or ')}.`
}

export const enLogFindings = ({ number, roughly, longDuration, list, plural }: Format) => {
  function outage(found: Found): string {
    const { others, otherCount, hearsay, allOthers, lostWith, causes, durationMs, isRepeated } = found
    const after = durationMs
      ? ` ${roughly(durationMs)} after the ${isRepeated ? 'last outage began' : 'first accusation'}`
      : ''
    const outcomes = {
      silent: `The logs show no recovery${isRepeated ? ' from its last outage' : ''}.`,
      suspected: 'No line marks it as failed. Only its own log would show a refutation, so it may be back.',
      running: 'Its own log goes on, so it was still running when it was accused.',
      refuted: `It refutes the ${isRepeated ? 'last ' : ''}accusation${durationMs ? ` ${roughly(durationMs)} after it was first made` : ''}, and no line marks it as failed.`,
      back: `It is back${after}.`,
      restarted: 'It restarted at that time, and no line announces a shutdown.',
    }
    return sentences([
      isRepeated && 'It recovers and is accused again.',
      outcomes[found.outcome ?? 'silent'],
      found.outcome === 'restarted' ? 'It may have crashed, or been restarted on purpose.' : mayHave(causes),
      lostWith && `The same observers lost ${lostWith} then, so there may be a partition.`,
      otherCount > 0 && `Accused by ${others}.`,
      otherCount < 2 && found.isConfirmed && 'The logs say that other members agreed.',
      hearsay && `${hearsay} may only have heard of the failure from another member.`,
      causes.includes('others') &&
        `The fault may also be on the side of ${others || allOthers || 'its accuser'}.`,
    ])
  }
  const kinds = {
    split: ({ who, others }) => [
      'The cluster splits into groups',
      `There may be a network partition with ${who} on one side and ${others} on the other. Each side holds the other to be down.`,
    ],
    paused: ({ who, durationMs }) => [
      `${who} reports that it was paused${durationMs ? ` for ${roughly(durationMs)}` : ''}`,
      'Garbage collection, CPU starvation or a suspended VM may have stopped it. The members that it suspects around then may be healthy.',
    ],
    conflict: ({ who }) => [
      `The name or address of ${who} is in dispute`,
      'Two processes may share a name, or a restarted one may have taken over an address that the others still remember.',
    ],
    'udp-blocked': ({ who, others, otherCount }) => [
      `TCP works but UDP does not ${otherCount > 1 ? `at ${who}` : `between ${who} and ${others}`}`,
      `A firewall or a port mapping may drop UDP between ${who} and ${others}. Check that the gossip port is open for both protocols.`,
    ],
    'tcp-blocked': ({ who, others, otherCount }) => [
      `TCP fails ${otherCount > 1 ? `at ${who}` : `between ${who} and ${others}`}, but no member does`,
      `A firewall may block TCP between ${who} and ${others} while UDP probes get through. Check that the gossip port is open for both protocols.`,
    ],
    'cannot-send': ({ who }) => [
      `${who} cannot send packets`,
      'Its own interface, route or firewall may be at fault, rather than the members that it suspects.',
    ],
    rejected: ({ who }) => [
      `${who} rejects packets or members`,
      'Some members may have another encryption key or cluster label, another cluster may be using these addresses, or the network may damage packets.',
    ],
    overloaded: ({ who }) => [
      `${who} falls behind with its messages`,
      'It may be short of CPU, or be receiving a burst of gossip. Its late replies can get it suspected.',
    ],
    'accuses-many': ({ who, others, lostWith, causes, isConfirmed }) => [
      `${who} accuses several members`,
      sentences([
        `These logs have no other accuser of ${others}${isConfirmed ? `, and several members accuse ${who}` : ''}.`,
        mayHave(causes, who),
        lostWith && `They also lost ${lostWith} then, so there may be a partition.`,
        causes.includes('others') && 'The fault may also be with the members that it accuses.',
      ]),
    ],
    'accused-by-many': (found) => [
      `${found.who} is ${found.otherCount > 1 || found.isConfirmed ? 'accused' : 'held to be down'} by several members`,
      outage(found),
    ],
    accused: (found) => [
      found.hearsay ? `${found.who} is held to be down by ${found.hearsay}` : `${found.who} is accused`,
      outage(found),
    ],
    flapping: ({ who, others, causes, outcome, failures = 0, periodMs }) => [
      periodMs ? `${who} fails about every ${roughly(periodMs)}` : `${who} fails and comes back`,
      `${others} sees it fail ${number(failures)} times. ${mayHave(causes.filter((cause) => cause !== 'crash'))}${outcome === 'silent' ? ' No line shows it back after the last failure, which may be a crash.' : ''} The fault may also be with ${others}.`,
    ],
    'cluster-down': ({ who }) => [
      `The cluster is down for ${who}`,
      `No line names a failed member. ${who} may have been cut off from most masters, or masters may have failed. The log of another master would tell.`,
    ],
    planned: ({ who }) => [
      `Planned departure of ${who}`,
      'The logs show an announced shutdown, a leave or a removal. Lines that mark a member as down at that time are part of it.',
    ],
  } satisfies Record<string, Wording>
  return {
    logFindings: {
      kinds: kinds as Readonly<Record<keyof typeof kinds, Wording>>,
      sentences,
      logsNeeded: (members: string, kind: string) =>
        kind.endsWith('-blocked')
          ? `The full log of ${members}, or of a third member, would tell at which end.`
          : `These lines cannot tell the causes apart. The full log of ${members} would: a member that is down or paused writes nothing, and one that is cut off reports losing the others.`,
      systemLog: (member: string) =>
        `These lines cannot tell a pause from a network fault. Look in the system log of ${member}.`,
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
