/** Importing a real cluster's logs, their summary, and saving an incident, in English. */
import type { Format } from '../../../../locales/format.ts'

const MAX_NAMED_FILES = 3

export const enLogs = ({ number, plural, longDuration, list }: Format) => {
  const count = (value: number, one: string, other = `${one}s`): string =>
    `${number(value)} ${plural(value, one, other)}`
  return {
    heading: 'Replay a cluster’s logs',
    about: 'Drop the logs of an incident, and see who suspected whom.',
    lead: 'See who suspected whom, and how long each outage lasted.',
    privacy: 'The logs never leave your browser.',
    choose: 'Choose files …',
    chooseHelp: 'Or drop them here: one for each host, plain or gzipped.',
    paste: 'Or paste lines, with each host’s name above its own',
    read: 'Replay these lines',
    systems:
      'Reads Serf, Consul, Nomad, Loki, Mimir, Alertmanager, Docker Swarm and other users of memberlist; Redis and Valkey Cluster; Cassandra and ScyllaDB; Akka and Pekko.',
    reading: (files: number): string => `Reading ${count(files, 'file')} …`,
    cancel: 'Cancel',
    unreadable:
      'The logs could not be read. Choose files, not a folder, and copy a log that is still being written.',
    summary: 'Import summary',
    title: (system: string, fewest: number, members: number, hosts: number): string =>
      `${system}: ${fewest < members ? `${number(fewest)} to ` : ''}${count(members, 'member')} seen in logs from ${count(hosts, 'host')}`,
    lines: (used: number, ignored: number): string =>
      `${count(used, 'line')} used, ${number(ignored)} ignored`,
    events: (events: number): string => count(events, 'event'),
    unused: (files: readonly string[], level?: string): string =>
      `No membership lines in ${files.length > MAX_NAMED_FILES ? count(files.length, 'file') : list(files)}.${level ? ` They need the log level ${level}.` : ''}`,
    untimed: (lines: number): string => `Ignored for lack of a time: ${count(lines, 'membership line')}.`,
    clockStep: (file: string, line: number, backMs: number, addedMs: number): string =>
      addedMs > 0
        ? `The clock went back by ${longDuration(backMs)} at line ${number(line)} of ${file}, on the night when summer time ends. ${longDuration(addedMs)} was added to the times from there on.`
        : `The time steps back by ${longDuration(backMs)} at line ${number(line)} of ${file}. Either the clock went back or the lines are out of order, so outages near that line may be wrong.`,
    whichPool: 'These logs cover more than one gossip pool. Which one do you want to see?',
    whichDateOrder: 'No line shows whether the day or the month comes first, or the year. Read as:',
    whichZone: (hosts: string): string =>
      `Some lines can be quoted only if the time zone of ${hosts} is known. It is:`,
    dateOrders: {
      'day-first': 'Day first (12/03 is 12 March)',
      'month-first': 'Month first (12/03 is 3 December)',
      'year-first': 'Year first (25/03/12 is 12 March 2025)',
    },
    checkTimes: 'Check the times',
    dateOrder: 'Order of dates',
    zoneOf: (name: string): string => `Time zone of ${name}`,
    firstYear: 'Year in which the logs begin',
    clocksAgree: 'Keep the times: the clocks are right',
    enterOffsets:
      'Enter an offset for each host whose clock is wrong, such as -2 s for a clock that is 2 s ahead.',
    checkOffsets:
      'That is what remains with the offsets below. Check their signs and units, and the other hosts.',
    unanswered: 'Choose …',
    proceed: 'Continue',
    whoWrote: (file: string): string => `Which host wrote ${file}?`,
    unmatched: (hosts: readonly string[]): string =>
      `${hosts.length > MAX_NAMED_FILES ? count(hosts.length, 'host') : list(hosts)} may be among the other members, under ${plural(hosts.length, 'another name', 'other names')}, and so be drawn twice.`,
    inferred: (hosts: number): string =>
      `${count(hosts, 'host was', 'hosts were')} matched to a member by name, address or timing.`,
    match: 'Say which host is which member',
    whichMember: (label: string): string => `Which member is ${label}?`,
    otherHost: 'Another host, or not known',
    shift: (host: string, ms: number): string => `Add ${longDuration(ms)} to the times of ${host}`,
    shiftBack: (host: string, ms: number): string => `Subtract ${longDuration(ms)} from the times of ${host}`,
    hosts: 'Hosts and clocks',
    host: 'Host',
    hostEvents: 'Events',
    offset: 'Clock offset (ms)',
    offsetOf: (host: string): string => `Clock offset of ${host}`,
    offsetHelp: 'An offset, such as 1.5 s or -2 h, is added to the host’s times.',
    /** By the part that a time lacks. */
    assumed: {
      date: 'Times without a date are put on 1 January.',
      year: 'Times without a year take it from the other lines, or else are put in 2000.',
      zone: 'Times without a zone are read as UTC.',
      fraction: 'Some times have only whole seconds, so the order within a second is uncertain.',
    },
    unzoned: 'No time has a zone, so the hosts are taken to share one.',
    add: 'Add more logs …',
    outages: {
      heading: 'Outages',
      count: (fewest: number, outages: number): string =>
        outages > 0
          ? `${fewest < outages ? `${number(fewest)} to ` : ''}${count(outages, 'outage')}`
          : 'No outages',
      summarised: 'Summarised by member, longest first. Open a row to list its outages.',
      member: 'Member',
      began: 'Began',
      lasted: 'Lasted',
      details: (worst: string, reporters: string, ended: string): string =>
        `${worst}${reporters && ` according to ${reporters}`} · ${ended.replace(/^not/, 'end not')}`,
      showMore: (hidden: number): string => `Show more (${count(hidden, 'outage')} left out)`,
      showFewer: 'Show fewer',
    },
    findings: 'Findings',
    evidence: (events: number): string => `Evidence: ${count(events, 'event')}`,
    showMore: (hidden: number): string => `Show more (${number(hidden)} left)`,
    simulate: 'Simulate this',
    simulated: 'A simulation of the hypothesis, not your logs.',
    standsFor: (title: string, node: string, member: string): string => `${title} (${node} is ${member})`,
    share: {
      heading: 'Share this incident',
      help: 'Logs do not fit in a link. Save the incident as a file. Dropping it on this page shows the same replay.',
      anonymize: 'Replace names and addresses, and leave out the log lines',
      anonymousHelp: 'Members become node-1, node-2 and so on. The system and the times stay.',
      fullHelp: 'The file will have the real names, and every log line that was used.',
      save: 'Save the incident',
      tooManyLines:
        'With its log lines, this incident is too long for a file. Leave them out, or import a shorter period.',
      tooManyEvents: 'This incident has too many events for a file. Import a shorter period.',
    },
  }
}
