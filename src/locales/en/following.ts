/** What the graph, its caption and the panel say while an update is followed, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enFollowing = ({ number, plural, list }: Format) => {
  const rounds = (count: number): string => `${number(count)} ${plural(count, 'round', 'rounds')}`
  const have = (count: number, up: number): string =>
    `${number(count)} of ${number(up)} ${plural(count, 'has', 'have')}`
  return {
    backTo: (round: number): string => `Back to round ${number(round)}`,
    stop: 'Stop following',
    only: 'only news',
    onlyTitle: 'Step only to the messages that bring the followed update to another node',

    update: (member: number, stamp: string): string => `${nodeName(member)}’s ${stamp}`,
    nextUpdate: (member: number, kind: string): string => `${nodeName(member)}’s next ${kind}`,
    rumour: 'the rumour',
    orNewer: (update: string): string => `${update}, or a newer one`,
    newer: (update: string): string => `${update}, which is newer and counts`,
    it: 'it',

    originDown: (update: string, origin: number): string =>
      `No node has ${update}, and ${nodeName(origin)} is down.`,
    awaited: (update: string): string => `Following ${update}. No node has it yet.`,
    awaitedRefutation: (update: string, origin: number): string =>
      `Following ${update}. It comes when ${nodeName(origin)} refutes a suspicion.`,
    nobody: (update: string): string => `No node has ${update}.`,
    got: (nodes: readonly number[], update: string): string => `${list(nodes.map(nodeName))} got ${update}.`,
    manyGot: (count: number, update: string): string => `${number(count)} more nodes got ${update}.`,
    byReply: (node: number): string => `${nodeName(node)} got it in a reply.`,
    manyByReply: (count: number): string => `Replies told ${number(count)} of them.`,
    noneGot: (update: string): string => `No other node got ${update}.`,
    count: (count: number, up: number, update: string): string => `Now ${have(count, up)} ${update}.`,
    countAfter: (count: number, up: number, elapsed: number): string =>
      `${have(count, up)} it after ${rounds(elapsed)}.`,
    all: (up: number, update: string, took: number | null): string =>
      `All ${number(up)} have ${update}.${took === null ? '' : ` It took ${rounds(took)}.`}`,
    diedOut: (count: number, up: number, neverHeard: boolean): string =>
      `The rumour has died out. ${have(count, up)} it, and ${number(up - count)} ${neverHeard ? 'never heard it' : 'will not get it'}.`,
    peak: (count: number, up: number): string =>
      `Earlier, ${number(count)} had it${count > up ? `, but only ${number(up)} ${plural(up, 'is', 'are')} still up` : ''}.`,
    tells: (from: number, to: number, update: string): string =>
      `${nodeName(from)} sends ${nodeName(to)} a message with ${update}.`,
    replies: (from: number, to: number, update: string): string =>
      `${nodeName(from)} replies to ${nodeName(to)} with ${update}.`,
    relays: (node: number): string => `${nodeName(node)} got it earlier in this round.`,

    /** A node's label. Where it is too wide, each part gets a line. */
    labels: {
      after: (count: number): readonly string[] => ['after', rounds(count)],
      wrote: (stamp: string): readonly string[] => ['wrote', stamp],
      writes: ['writes', 'it'] as readonly string[],
      started: 'started it',
      source: (node: number): string => `source ${nodeName(node)}`,
      reply: 'reply',
      has: 'has it',
      stopped: '(stopped)',
      wasted: 'both had it',
    },
    arrowKey: 'Arrows show who told whom, bold in this round.',
    pathKey: (name: string, hops: number): string =>
      `The shaded path to ${name} has ${number(hops)} ${plural(hops, 'hop', 'hops')}.`,
    replyKey: 'A solid arrow is a call, a dashed one a reply to a call.',
    legend: {
      reply: 'told in a reply',
      toldNow: 'told in this round',
      told: 'told earlier',
      wasted: 'wasted call: both had it',
      rounds: 'rounds until it got it',
    },
    holders: (update: string): string => `Nodes that have ${update}`,
  }
}
