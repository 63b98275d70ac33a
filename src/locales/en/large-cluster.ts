/** The large-cluster dialog, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enLargeCluster = ({ number, plural, duration }: Format) => ({
  running: (nodes: number, protocol: string): string => `${number(nodes)} nodes run ${protocol}.`,
  hosted: (nodes: number, shards: number): string =>
    shards === 1
      ? 'All nodes run in one worker.'
      : `${number(shards)} workers, ${nodes % shards === 0 ? '' : 'about '}${number(Math.round(nodes / shards))} nodes each. The result does not depend on the number of workers.`,
  gathered: (fault: string): string =>
    `All nodes now run in one worker, because “${fault}” cannot be split across several.`,
  protocol: 'Protocol',
  workers: 'Workers',
  lead: 'Each square is a node, coloured by what it believes about one member.',
  nodes: 'Nodes',
  /** `megabytes` is the size of all member lists. */
  size: (nodes: number, megabytes: number): string => `${number(nodes)} (${number(megabytes)} MB of memory)`,
  start: 'Start',
  again: 'Start again',
  speaks: (protocol: string): string =>
    `A new large cluster runs ${protocol}, with the page’s settings but not its faults.`,
  speaksAsUsual: (protocol: string): string =>
    `A new large cluster runs ${protocol}, with its default settings.`,
  acquainted:
    'All nodes know each other from the start, so none has to join. Faults can take five times the memory, and far more when thousands fail at once.',
  /** How long a member may be silent before it is stale. */
  timeoutRounds: 'T_fail',
  ample: (rounds: number): string => `${number(rounds)} rounds: enough for this size`,
  short: (rounds: number): string => `${number(rounds)} rounds, unchanged: false positives`,
  tooMuch:
    'This protocol is too slow to simulate with a thousand nodes. Choose timestamps, heartbeats, SWIM or rumours.',
  noBroadcast:
    'A broadcast by each of a thousand nodes is a million messages a round. Choose gossip in the settings.',
  starting: (megabytes: number): string => `Allocating ${number(megabytes)} MB of memory …`,
  /** Asks for confirmation before opening a link that needs a lot of memory. */
  heavy: (nodes: number, megabytes: number): string =>
    `This link opens a cluster of ${number(nodes)} nodes, which needs ${number(megabytes)} MB of memory.`,
  redo: 'Redo',
  openLink: 'Open it',
  /** Returns to a run that was replaced by a new start or by an action in the past. */
  backToRun: (round: number): string => `Back to the previous run, round ${number(round)}`,
  /** Used when a single worker hosted all nodes. */
  failed: (nodes: number): string =>
    `The cluster stopped: the worker that ran all ${number(nodes)} nodes failed and may be out of memory. Try fewer nodes.`,
  shardFailed: (worker: number, workers: number, names: string): string =>
    `The cluster stopped: worker ${number(worker)} of ${number(workers)}, which ran ${names}, failed and may be out of memory. Try fewer nodes or fewer workers.`,
  /** `fits` is the largest size that fits in memory. */
  tooLarge: (fits: number): string =>
    `There is not enough memory for this many nodes. ${number(fits)} would fit.`,
  /** The limit comes from the protocol or from the device. */
  atMost: (most: number): string => `A large cluster has at most ${number(most)} nodes here.`,
  round: (round: number): string => `Round ${number(round)}`,
  member: 'Member',
  play: 'Play',
  pause: 'Pause',
  step: 'Next round',
  back: 'Back',
  time: 'Go to a simulated round',
  /** Progress while seeking to a round. */
  awaited: (round: number, until: number): string =>
    `Running up to round ${number(until)}: ${number(round)} so far.`,
  slow: (round: number): string => `Round ${number(round)} is still running: it has a lot of work.`,
  /** Progress of the background replay for a newly selected member. */
  past: (node: number, round: number, until: number): string =>
    `Replaying the history of ${nodeName(node)}: round ${number(round)} of ${number(until)}.`,
  link: 'Link to this round',
  whenHint: 'Leave empty for now.',
  parted: 'The network is partitioned: no message gets from one side to the other.',
  /** Explains why healing does not help at once. By `round` the sides have removed each other. */
  apart: (round: number): string =>
    `The network has healed, but each side believes the other has failed. They reconnect through the seed nodes from about round ${number(round)}.`,
  healedUnseen: (member: number): string =>
    `The partition is over, but ${nodeName(member)} no longer runs. To see whether the sides reconnect, choose a member that is up.`,
  meeting: 'The sides have removed each other. They contact the seed nodes again and reconnect.',
  apartForGood:
    'The network has healed, but members declared dead stay dead. Where the sides still communicate, those declarations spread too.',
  /** `forMs` is how long dead members still receive gossip. */
  apartAWhile: (forMs: number): string =>
    `The network has healed. A member declared dead less than ${duration(forMs)} ago still receives gossip and can refute that, so the sides may reconnect. After that, no node contacts it.`,
  apartSeldom:
    'The network has healed, but dead members are contacted only occasionally. When one replies, the sides reconnect.',
  /** For a silent member. `rounds` is T_fail. */
  willNotice: (rounds: number, round: number): string =>
    `They detect it after ${number(rounds)} rounds of silence, in about round ${number(round)}.`,
  /** How far the member's update from `round` has spread. */
  spreading: (having: number, nodes: number, round: number): string =>
    `${number(having)} of ${number(nodes)} nodes have its update from round ${number(round)}.`,
  /** The update has reached all nodes, so the next step is up to the user. */
  allHave: (round: number, node: number): string =>
    `All have its update from round ${number(round)}. Kill ${nodeName(node)} and see who detects it.`,
  tryKilling: (node: number): string => `Kill ${nodeName(node)} and see who detects it.`,
  /** The first nodes to detect a failure. */
  first: (names: string, round: number): string => `${names} detected it first, in round ${number(round)}.`,
  /** How many observers have gone on from suspecting a failed member to declaring it dead. */
  holdDead: (sure: number, others: number): string => {
    if (sure === 0) return 'So far it is only suspected: it could still refute that.'
    return sure === others
      ? 'All have declared it dead.'
      : `${number(sure)} of ${number(others)} have declared it dead.`
  },
  allAtOnce: (round: number): string => `All detected it in round ${number(round)}.`,
  allByTimestamp: (round: number): string =>
    `All detected it in round ${number(round)}: each counts from the time in its last timestamp, not from when that arrived.`,
  doubtedBefore: (nodes: number): string => `${number(nodes)} already had a false positive.`,
  firstMany: (nodes: number, round: number): string =>
    `The first ${number(nodes)} detected it in round ${number(round)}.`,
  news: 'Follow its newest timestamp',
  kill: (node: number): string => `Kill ${nodeName(node)}`,
  restart: (node: number): string => `Restart ${nodeName(node)}`,
  thaw: (node: number): string => `Resume ${nodeName(node)}`,
  partition: 'Partition into halves',
  heal: 'Heal the network',
  field: (nodes: number, node: number): string =>
    `${number(nodes)} nodes, and what each believes of ${nodeName(node)}`,
  /** Summaries of the grid, by the member's actual state. */
  isUp: (node: number, doubts: number, others: number, unaware: number): string => {
    const said =
      doubts === 0
        ? `${nodeName(node)} is up, with no false positives.`
        : `${nodeName(node)} is up, but ${number(doubts)} of ${number(others)} ${plural(others, 'other no longer believes', 'others no longer believe')} it is alive.`
    return unaware === 0 ? said : `${said} ${number(unaware)} have not heard of it yet.`
  },
  isDown: (node: number, doubts: number, others: number, unaware: number): string => {
    if (unaware === others)
      return `${nodeName(node)} went down before any node had heard of it, so none will detect it.`
    const said = `${nodeName(node)} is down. ${number(doubts)} of ${number(others)} others have detected it.`
    return unaware === 0 ? said : `${said} ${number(unaware)} have not heard of it yet.`
  },
  isFrozen: (node: number, doubts: number, others: number): string =>
    `${nodeName(node)} is paused. ${number(doubts)} of ${number(others)} others no longer believe it is alive.`,
  hasLeft: (node: number, doubts: number, others: number): string =>
    `${nodeName(node)} has left. ${number(doubts)} of ${number(others)} others have detected it.`,
  /** Lists some of the active faults and counts the rest. */
  inForce: (faults: readonly string[], more: number): string =>
    `Active faults: ${faults.join('; ')}${more > 0 ? `; and ${number(more)} more` : ''}.`,
  leaveClose: 'Close the node details',
  noList: 'Its list was not recorded for this round. Go to the latest round to see it.',
  close: 'Node details',
  nobody: 'nobody',
  /** A node's traffic in the current round, including replies. */
  called: (names: string): string => `In this round it sent messages to ${names}`,
  callers: (names: string): string => `and received messages from ${names}.`,
  missed: (names: string): string => `What it sent to ${names} was lost.`,
  /** `entries` counts the members by belief. */
  list: (entries: string): string => `Its list: ${entries}.`,
  closeHint: 'Click a square to see who it talks with.',
  beliefsOf: (node: number): string => `What all believe of ${nodeName(node)}`,
  haveHeard: (having: number, nodes: number): string =>
    `${number(having)} of ${number(nodes)} nodes have heard the rumour.`,
  /** `missed` is the residue: the nodes that never heard the rumour. */
  diedOut: (missed: number): string =>
    missed === 0
      ? 'No node is spreading it any more.'
      : `No node is spreading it any more: ${number(missed)} will never hear it.`,
  heard: 'has heard the rumour',
  unheard: 'has not heard it',
  hearing: 'have heard it',
  /** Shown below the legend. */
  flights: 'Moving marks are messages. One that ends in a cross is lost.',
  /** The heading of the legend. */
  squareOf: (node: number): string => `What each square knows of ${nodeName(node)}`,
  squareOfRumour: 'What each square knows',
  has: (round: number): string => `has its update from round ${number(round)} or later`,
  /** For a member that has failed. */
  hasLast: 'has its last update, and still lists it as alive',
  lacks: 'has an older update, and lists it as alive',
  /** Legend entries, by belief. */
  squares: {
    live: 'believes it is alive',
    stale: 'stale: no update for too long',
    suspect: 'suspects it',
    dead: 'has declared it dead',
    removed: 'has removed it from its list',
    unknown: 'has never heard of it',
  } as Readonly<Record<string, string>>,
  down: 'is down itself',
  /** The choice of chart beside the grid. */
  beside: 'Beside the grid',
  besideCurve: 'The curve',
  besideBlocks: 'Who believes what',
  /** The belief matrix, in square blocks of which each is sampled. */
  blocks: {
    lead: (side: number, asked: number): string =>
      `A square in the first picture is ${number(side)} by ${number(side)} pairs${asked < side * side ? `, of which ${number(asked)} were sampled` : ''}; the second shows the framed one pair by pair.`,
    unknown: 'This round was not sampled. Keep playing, or go to the latest round.',
    all: (share: string): string => `In ${share} of the sampled pairs, the member is believed alive.`,
    /** Summarises one block, given its ranges of observers and members. */
    close: (
      [from, to]: readonly [number, number],
      [first, last]: readonly [number, number],
      entries: string,
    ): string =>
      `${nodeName(from)} to ${nodeName(to)}, of ${nodeName(first)} to ${nodeName(last)}: ${entries || 'nothing, they are down'}.`,
    whoBelieves: 'observer',
    ofWhom: 'member',
    observer: 'Beliefs of',
    member: 'about',
  },
  since: (round: number): string => `What happened since round ${number(round)}`,
  curve: 'How many nodes have the update, and how many no longer believe the member is alive',
  rounds: 'rounds since then',
  having: 'have this update',
  havingLast: 'have its last update',
  doubting: 'no longer believe it is alive',
  expected: 'expected by theory',
  healed: 'partition ended',
  noTheory: 'Start again with push to see the theory curve.',
})
