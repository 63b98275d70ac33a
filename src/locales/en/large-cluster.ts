/** What the views say about a large cluster's round samples, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enLargeCluster = ({ number, duration, list, plural }: Format) => ({
  suspecting: (node: number): string => `Suspect ${nodeName(node)}`,
  givenUp: (node: number): string => `Declared ${nodeName(node)} dead or removed it`,
  figures: {
    detected: (node: number): string => `${nodeName(node)} detected by all within`,
    lastSample: 'when last sampled before its restart',
    noSample: 'not sampled while it was down',
    atLeast: 'at least',
    atMost: 'at most',
    noneSeen: '0 seen',
    coverage: (members: readonly number[], fromRound: number): string =>
      `Counted once a round${fromRound > 0 ? ` since round ${number(fromRound)}` : ''}, and only about ${members.length === 1 ? list(members.map(nodeName)) : 'one member at a time'}. The whole cluster may have far more false positives.`,
  },
  node: 'Node number',
  select: 'Select',
  joining:
    'The nodes are still joining. All of them contact the same few seed nodes, so an update can reach hundreds in one round. Once they know each other, it spreads step by step.',
  outOfFocus: (node: number): string =>
    `A large cluster records one member at a time. Select ${nodeName(node)} to see who has it.`,
  neverKnown: (node: number): string =>
    `${nodeName(node)} went down before any node had heard of it, so none will detect it.`,
  givenUpBefore: (nodes: number, wereWrong: boolean): string =>
    `${number(nodes)} had presumed it dead before it failed${wereWrong ? plural(nodes, ': a false positive', ': false positives') : ''}.`,
  back: (node: number, round: number): string => `${nodeName(node)} came back in round ${number(round)}.`,
  suspectedFirst: (names: string, round: number): string =>
    `${names} suspected it first, in round ${number(round)}.`,
  suspectedFirstMany: (nodes: number, round: number): string =>
    `The first ${number(nodes)} nodes suspected it in round ${number(round)}.`,
  /** `rounds` is T_fail. */
  willDetect: (rounds: number, round: number): string =>
    `The others will detect the failure after ${number(rounds)} rounds of silence, in about round ${number(round)}.`,
  first: (names: string, round: number): string =>
    `${names} detected the failure first, in round ${number(round)}.`,
  firstMany: (nodes: number, round: number): string =>
    `The first ${number(nodes)} nodes detected the failure in round ${number(round)}.`,
  allAtOnce: (round: number): string => `All nodes detected the failure in round ${number(round)}.`,
  allByTimestamp: (round: number): string =>
    `All nodes detected the failure in round ${number(round)}: each counts from the time in the last timestamp, not from when that arrived.`,
  onlySuspected: 'So far it is only suspected: no node has declared it dead.',
  allDeclaredDead: 'All have declared it dead.',
  partitioned: 'The network is partitioned: no message gets from one side to the other.',
  /** By `round` the sides have removed each other. */
  apart: (round: number): string =>
    `The network has healed, but each side believes the other has failed. They reconnect through the seed nodes from about round ${number(round)}.`,
  reconnecting: 'The sides have removed each other. They contact the seed nodes again and reconnect.',
  apartForGood:
    'The network has healed, but members declared dead stay dead. Where the sides still communicate, those declarations spread too.',
  /** `forMs` is how long dead members still receive gossip. */
  apartAWhile: (forMs: number): string =>
    `The network has healed. A member declared dead less than ${duration(forMs)} ago still receives gossip and can refute that, so the sides may reconnect. After that, no node contacts it.`,
  apartSeldom:
    'The network has healed, but dead members are contacted only occasionally. When one replies, the sides reconnect.',
  healedUnseen: (member: number): string =>
    `The partition is over, but ${nodeName(member)} no longer runs. To see whether the sides reconnect, select a node that is up.`,
  /** `residue` counts the nodes that never heard the rumour. */
  diedOut: (residue: number): string =>
    `The rumour has died out: no node is spreading it${residue === 0 ? '' : `, and ${number(residue)} will never hear it`}.`,
  contacts: {
    sentTo: (names: string): string => `In the last round it sent to ${names}.`,
    lostTo: (names: string): string => `What it sent to ${names} was lost.`,
    receivedFrom: (names: string): string => `It received from ${names}.`,
  },
  blocks: {
    sampling: 'Sampling the member lists …',
    overview: 'All nodes',
    sampled: (side: number, sampled: number): string =>
      `Each cell of “All nodes” samples ${number(sampled)} of ${number(side)} × ${number(side)} pairs.`,
    detail: 'The selected cell',
    observer: 'observer',
    member: 'member',
    all: (share: string): string => `In ${share} of the sampled pairs, the member is believed alive.`,
    selected: (observers: string, members: string, entries: string): string =>
      `What ${observers} believe about ${members}: ${entries || 'nothing, they are down'}.`,
  },
})
