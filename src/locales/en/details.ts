/** Details of a node, a message or a matrix cell, in English. */
import { type Format, formatProbability } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enNode = ({ number, plural }: Format) => ({
  observer: {
    see: (node: number): string => `View as ${nodeName(node)}`,
    seeTitle: 'Show the cluster as this node sees it (E)',
    heading: (node: number): string => `Viewing as ${nodeName(node)}`,
    text: 'Centres and rings show what it believes. A wrong verdict is marked ≠.',
    ended: 'This process has ended and has no beliefs.',
    /** `undetected` counts the members that are down or paused, and that it lists as alive. */
    mistaken: (wrong: number, undetected: number): string => {
      const sentences = []
      if (wrong > 0)
        sentences.push(`It is wrong about ${number(wrong)} ${plural(wrong, 'member', 'members')}.`)
      if (undetected > 0)
        sentences.push(
          `It has yet to detect ${number(undetected)} silent ${plural(undetected, 'member', 'members')}.`,
        )
      return sentences.join(' ') || 'All its beliefs are correct.'
    },
    stop: 'Show the actual state',
  },
  /** Completeness and accuracy. */
  properties: {
    complete: 'Completeness holds so far',
    pending: 'Completeness is pending',
    undetected: (node: number, believers: number, suspicious: number, time: string): string =>
      believers > 0
        ? `${nodeName(node)} went down ${time} ago, and ${number(believers)} ${plural(believers, 'node still believes', 'nodes still believe')} it alive.`
        : `${nodeName(node)} went down ${time} ago, and ${number(suspicious)} ${plural(suspicious, 'node only suspects', 'nodes only suspect')} it.`,
    accurate: 'Accuracy holds so far',
    inaccurate: 'Accuracy is violated',
    mistake: (
      {
        observer,
        node,
        wasPaused,
      }: { readonly observer: number; readonly node: number; readonly wasPaused: boolean },
      round: number,
    ): string =>
      `First in round ${number(round)}: ${nodeName(observer)} reported ${nodeName(node)}, which was ${wasPaused ? 'only paused' : 'running'}.`,
    jump: 'Jump there',
  },
  node: {
    actions: (node: number): string => `Actions for ${nodeName(node)}`,
    more: 'More',
    details: 'Details',
    address: 'Made-up address',
    close: 'Close the member list',
    entries: {
      heading: (node: number): string => `What the others hold for ${nodeName(node)}`,
      rule: {
        timestamp: (timeout: string): string =>
          `An entry goes stale ${timeout} after its timestamp (T_fail).`,
        heartbeat: (timeout: string): string =>
          `An entry goes stale ${timeout} after its heartbeat last increased (T_fail).`,
      },
      runOn: 'Run to the next event',
    },
  },
  faultOn: (fault: string, node: number): string => `${fault} ${nodeName(node)}`,
  message: {
    sent: (kind: string, ago: string, bytes: number): string =>
      `${kind}, sent ${ago} ago, ${number(bytes)} ${plural(bytes, 'byte', 'bytes')}`,
    carries: 'in the message',
    held: (receiver: string): string => `${receiver} holds`,
    isNew: '▲ new',
    empty: 'It carries no entries.',
    opaque: 'A script sent it, and its content is not a member list.',
    actions: 'Actions',
  },
  members: {
    held: (node: number): string => `${nodeName(node)}’s copy of n0’s rumour`,
    caption: (observer: number, time: string): string => `what ${nodeName(observer)} believes at ${time}`,
    member: 'member',
    none: '–',
    follow: (member: number, stamp: string): string => `Follow ${nodeName(member)}’s ${stamp}`,
    followTitle: 'Follow it through the cluster',
  },
  tableView: {
    caption: 'All nodes: actual state, and what the others believe',
    node: 'node',
    truth: 'actual state',
    ages: 'age at the others',
    actions: 'action',
    range: (least: string, most: string): string => (least === most ? least : `${least} – ${most}`),
    select: (node: number): string => `Show ${nodeName(node)}’s member list`,
  },
})

export const enMatrix = ({ number, plural }: Format) => ({
  matrix: {
    label: 'Matrix: observers down, members across',
    lead: 'Each row is one node’s list. Select a cell for numbers.',
    fading: 'The fainter a cell, the older its entry.',
    stamps: {
      timestamp: 'Each row is one node’s list: its newest timestamp for each member, in seconds.',
      heartbeat: 'Each row is one node’s list: its highest heartbeat count for each member.',
      incarnation:
        'Each row is one node’s list. The number is the incarnation, which a member raises to refute a suspicion.',
      rumour: 'Each row is one node.',
      age: 'Each row is one node’s partial view: the members that it knows, with each entry’s age.',
    },
    value: (name: string): string =>
      `Each row is one node’s list. The number counts its ${name} on a member.`,
    timeLeft: 'Bar: time left until stale.',
    headroom: 'Bar: how far φ is below its threshold.',
    followed: 'Purple cells have the followed update.',
    rumour: 'Purple cells have the rumour.',
    listOf: 'list of',
    timeout: 'timer fires at',
    lost: (kind: string): string => `${kind}, lost`,
    asSent: (kind: string, sender: number): string => `${kind} (${nodeName(sender)}’s row as sent)`,
    sort: 'Sort by',
    sorts: { id: 'id', age: 'age', side: 'side' },
  },
  answer: {
    heading: (observer: number, member: number): string =>
      `What ${nodeName(observer)} knows about ${observer === member ? 'itself' : nodeName(member)}`,
    close: 'Close',
    chain: (hops: number): string =>
      hops === 0
        ? 'No message brought this.'
        : `${number(hops)} ${plural(hops, 'message', 'messages')} brought it here:`,
    origin: (node: number): string => `${nodeName(node)} itself`,
    lost: {
      'let-go': (node: number): string => `${nodeName(node)}; the rounds before are no longer in memory`,
      unexplained: (node: number): string => `${nodeName(node)}, from an unknown source`,
    },
    hop: (from: string, to: string): string => `${from} → ${to}`,
    times: (sent: string, read: string): string => `${sent} → ${read}`,
    seek: 'Go to the moment it was read',
    follow: (member: number): string => `Follow this information about ${nodeName(member)}`,
  },
})

export const enHeartbeats = (format: Format) => ({
  /** The probability of a false positive. */
  mistake: {
    unbounded:
      'P(mistake): there is no useful bound for these settings. Run them and count the false positives.',
    atMost: (probability: number): string => `P(mistake) ≤ ${formatProbability(format, probability)}`,
    below: (probability: number): string => `P(mistake) < ${formatProbability(format, probability)}`,
  },
})

export const enSwim = ({ number, plural }: Format) => ({
  healthy: 'local health: good',
  slow: (score: number): string => `local health: degraded, timeouts ×${number(score + 1)}`,
  confirmed: (count: number): string => `confirmed by ${number(count)} ${plural(count, 'other', 'others')}`,
  conflict: 'conflict',
})
