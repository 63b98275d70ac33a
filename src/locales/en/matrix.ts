/** The matrix, and the account of one node's belief about another, in English. */

import { type Format, formatProbability } from '../format.ts'
import { nodeName } from '../node-name.ts'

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
      number: 'Each row is one node’s list: the number that its script stores for each member.',
      rumour: 'Each row is one node.',
      age: 'Each row is one node’s partial view: the members that it knows, with each entry’s age.',
    },
    value: (name: string): string =>
      `Each row is one node’s list. The number counts its ${name} on a member.`,
    timeLeft: 'Bar: time left until the timeout.',

    followed: 'Purple cells have the followed update.',
    rumour: 'Purple cells have the rumour.',
    listOf: 'list of',
    timeout: 'timer fires at',
    lost: (kind: string): string => `${kind}, lost`,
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
