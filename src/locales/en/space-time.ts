/** The space–time diagram, in English. */

import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enSpaceTime = ({ number }: Format) => ({
  label: 'Space–time diagram: one lane per node, time runs to the right, arrows are messages',
  keys: 'Up and down arrows scroll the lanes, + and − zoom, 0 follows the cursor. The table leads to each event.',
  key: {
    stamps: (member: number, stamp: string): string => `Lines: each node’s ${stamp} for ${nodeName(member)}.`,
    incarnations: (member: number): string =>
      `Lines: what each node believes about ${nodeName(member)} (#: incarnation).`,
    beliefs: (member: number): string => `Lines: what each node believes about ${nodeName(member)}.`,
    news: (member: number): string => `Purple arrows: news of ${nodeName(member)}.`,
    lost: '×: lost.',
    wrong: '!: wrong.',
    followed: (stamp: string): string => `Thick purple: the followed ${stamp}. Faint: others.`,
    pair: (observer: number, member: number): string =>
      `${nodeName(observer)}’s view of ${nodeName(member)}.`,
    silence: {
      timestamp: (observer: number, member: number): string =>
        `Age of ${nodeName(member)}’s timestamp at ${nodeName(observer)}.`,
      counter: (observer: number, member: number): string =>
        `Time since ${nodeName(observer)} got a new heartbeat of ${nodeName(member)}.`,
    },
    rumour: 'A thick line has the rumour, and a purple arrow brought it.',
    stubs: 'Short arrows come from nodes out of view.',
    hidden: 'Other messages are hidden.',
    others: 'All messages are shown.',
    unmatched: 'Bold: only in this run.',
    all: 'Each arrow is a message. Hollow head: a reply.',
    cone: '● may have influenced this step, and it may influence ○. An unread message has neither.',
    noStep: 'Press Next step or click an arrowhead to see that step’s causal past and future.',
  },
  /** Here and in `brackets`, a list has the longest wording first. */
  notes: {
    belief: (member: number, state: string): string => `${nodeName(member)} ${state}`,
    aliveAgain: (stamp: string | null): string => (stamp === null ? 'alive again' : `${stamp}: alive again`),
    heardLast: (stamp: string) => [`${stamp}, heard last`, 'heard last', stamp],
    detected: (time: string) => [
      `all have detected it after ${time}`,
      `detected after ${time}`,
      `after ${time}`,
    ],
    refutes: (stamp: string) => [`refutes with #${stamp}`, 'refutes'],
    started: 'started',
    paused: 'paused',
    resumed: 'resumed',
  },
  brackets: {
    timestamp: (node: number, time: string, stamp: string) => [
      `${nodeName(node)}’s ${time} timeout, counted from timestamp ${stamp}`,
      `${nodeName(node)}’s ${time} timeout from ${stamp}`,
    ],
    skewed: (node: number, time: string, stamp: string) => [
      `${time} timeout, counted from when ${nodeName(node)}’s wrong clock read ${stamp}`,
      `${time} from ${stamp} on ${nodeName(node)}’s wrong clock`,
    ],
    counter: (node: number, time: string, stamp: string) => [
      `${time} timeout, counted from when ${nodeName(node)} got heartbeat ${stamp}`,
      `${time} timeout since ${nodeName(node)} got ${stamp}`,
    ],
    phi: (node: number, time: string, threshold: number) => [
      `No new heartbeat at ${nodeName(node)} for ${time}: φ is past ${number(threshold)}`,
      `${nodeName(node)}: ${time} of silence, φ > ${number(threshold)}`,
    ],
    probe: (node: number, time: string) => [
      `${nodeName(node)}: no ack in ${time}`,
      `${nodeName(node)}: no ack`,
    ],
    suspicion: (node: number, time: string) => [
      `${nodeName(node)}: suspicion not refuted in ${time}`,
      `${nodeName(node)}: not refuted in ${time}`,
    ],
    pending: (node: number, time: string) => [
      `${nodeName(node)} allows ${time} for a refutation`,
      `${nodeName(node)} allows ${time}`,
    ],
    confirmed: (node: number, time: string, count: number) => [
      `${nodeName(node)} allows ${time}: ${count === 0 ? 'no' : number(count)} other ${count > 1 ? 'nodes confirm' : 'node confirms'} the suspicion`,
      `${nodeName(node)} allows ${time} (${number(count)} confirmation${count === 1 ? '' : 's'})`,
      `${nodeName(node)} allows ${time}`,
    ],
    paused: (node: number, time: string) => [
      `${nodeName(node)}’s ${time} timeout ran out while it was paused`,
      `${nodeName(node)}: ${time} timeout, but paused`,
    ],
    late: (node: number, time: string, delay: string) => [
      `${nodeName(node)}’s ${time} timeout, which it checked ${delay} later`,
      `${nodeName(node)}: ${time} timeout, checked late`,
    ],
    brief: (node: number, time: string): string => `${nodeName(node)}: ${time}`,
  },
  race: {
    suspects: (member: number): string => `suspects ${nodeName(member)}`,
    wronglySuspects: (member: number): string => `wrongly suspects ${nodeName(member)}`,
    refutes: (stamp: string) => [`refutes it with incarnation ${stamp}`, `refutes with #${stamp}`, 'refutes'],
    asks: (count: number) => [
      `ping-req: asks ${number(count)} ${count === 1 ? 'other' : 'others'} to try`,
      'ping-req',
    ],
    alive: ['“I am alive”', '“alive”'],
    lateAck: ['ack, too late', 'late ack'],
    suspected: (member: number) => [`“${nodeName(member)} is suspect”`, '“suspect”'],
    dead: (member: number) => [`“${nodeName(member)} is dead”`, '“dead”'],
    inTime: ['“I am alive” arrives in time', '“alive”, in time', '“alive”'],
    tooLate: (time: string) => [
      `“I am alive” arrives ${time} too late`,
      `“alive”, ${time} too late`,
      '“alive”, too late',
      '“alive”',
    ],
  },
  silence: {
    label: 'Chart of one member’s silence against the timeout; time runs to the right',
    tally: (observer: number, member: number, count: number): string =>
      `False positives (!) of ${nodeName(observer)} about ${nodeName(member)} here: ${number(count)}`,
    nothing: (observer: number, member: number): string =>
      `No entry of ${nodeName(observer)} for ${nodeName(member)} in view`,
    detected: (observer: number, time: string): string =>
      `${nodeName(observer)} detects the failure after ${time}`,
    learned: (time: string, threshold: number) => [
      'learned',
      'timeout',
      time,
      `φ = ${number(threshold)}`,
      'checked',
      'once a',
      'round',
    ],
    marks: 'Each ! is a false positive of this pair.',
    countsBelow: 'Boxes: false positives (!) in the whole cluster',
    counts: 'False positives in the whole cluster',
    future: ['Below 0: the timestamp is in the future', 'in the future'],
  },
  faults: {
    /** Without receivers, it is about all messages. */
    delay(receivers: readonly number[], min: string, max: string): string {
      const to = receivers.length > 0 ? ` to ${receivers.map(nodeName).join(', ')}` : ''
      return `Messages${to} take ${min === max ? min : `${min} to ${max}`}`
    },
  },
  onePair: 'One pair',
  observer: 'Observer',
  member: 'Member',
  wholeStory: 'Show the whole story',
  shortKinds: { 'ping-req': 'ping-req', ack: 'ack', nack: 'nack' } as Readonly<Record<string, string>>,
  options: 'Diagram options',
  earlier: 'Earlier',
  later: 'Later',
  closer: 'Zoom in',
  wider: 'Zoom out',
  withCursor: 'Follow the cursor',
  allLanes: 'Show all lanes',
  allMessages: 'All messages',
  cone: 'Causal cone',
  asTable: 'As a table',
  table: {
    caption: (shown: number, all: number): string =>
      `Events in view${shown < all ? `: the last ${number(shown)} of ${number(all)}` : ''}`,
    time: 'when',
    node: 'node',
    message: 'message',
    what: (member: number | null): string =>
      member === null ? 'event' : `event, or new entry for ${nodeName(member)}`,
    arrival: (kind: string, from: number, isLost: boolean): string =>
      `${kind} from ${nodeName(from)}${isLost ? ', lost' : ''}`,
  },
})
