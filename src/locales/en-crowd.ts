/** What the page says of a crowd, in English. */
import type { Format } from './format.ts'
import { nodeName } from './node-name.ts'

export const enCrowd = ({ number, plural, duration }: Format) => ({
  running: (nodes: number, protocol: string): string => `${number(nodes)} nodes run ${protocol}.`,
  hosted: (nodes: number, shards: number): string =>
    shards === 1
      ? 'All are in one worker.'
      : `${number(shards)} workers, ${nodes % shards === 0 ? '' : 'about '}${number(Math.round(nodes / shards))} nodes each. The run is the same in any number.`,
  gathered: (fault: string): string =>
    `All have moved into one worker, since “${fault}” cannot be run in several.`,
  protocol: 'Protocol',
  workers: 'Workers',
  lead: 'Each square is a node, drawn as what it believes of one member.',
  nodes: 'Nodes',
  /** `megabytes` is what the member lists weigh. */
  size: (nodes: number, megabytes: number): string => `${number(nodes)} (${number(megabytes)} MB of memory)`,
  start: 'Start',
  again: 'Start anew',
  speaks: (protocol: string): string =>
    `A new crowd runs ${protocol}, with the page’s settings but not its faults.`,
  speaksAsUsual: (protocol: string): string => `A new crowd runs ${protocol}, with its usual settings.`,
  acquainted:
    'All of them know each other from the start, so nobody has to join first. Faults can take five times the memory, and far more when thousands fail at once.',
  /** How long a member may be silent before it is stale. */
  patience: 'T_fail',
  ample: (rounds: number): string => `${number(rounds)} rounds: enough for so many`,
  short: (rounds: number): string => `${number(rounds)} rounds, unchanged: false alarms`,
  tooMuch:
    'This protocol is too slow for a thousand nodes so far. Choose timestamps, heartbeats, SWIM or rumours.',
  noBroadcast:
    'A broadcast by each of a thousand nodes is a million messages a round. Choose gossip in the settings.',
  starting: (megabytes: number): string => `Taking ${number(megabytes)} MB of memory …`,
  /** Of a link to a crowd that is not opened unasked. */
  heavy: (nodes: number, megabytes: number): string =>
    `This link leads to a crowd of ${number(nodes)} nodes, which takes ${number(megabytes)} MB of memory.`,
  redo: 'Redo',
  openLink: 'Open it',
  /** An act in the past or a new start has put a run aside, of which so many rounds were seen. */
  backToRun: (round: number): string => `Back to the previous run, round ${number(round)}`,
  /** One worker had all of them. */
  failed: (nodes: number): string =>
    `The crowd stopped: the worker in which all ${number(nodes)} nodes ran was lost, perhaps for want of memory. Try fewer nodes.`,
  shardFailed: (worker: number, workers: number, names: string): string =>
    `The crowd stopped: worker ${number(worker)} of ${number(workers)}, in which ${names} ran, was lost, perhaps for want of memory. Try fewer nodes or fewer workers.`,
  /** For `fits` nodes there is memory. */
  tooLarge: (fits: number): string =>
    `There is not enough memory for so many nodes. ${number(fits)} would fit.`,
  /** The protocol, or a phone, allows no more. */
  atMost: (most: number): string => `A crowd has at most ${number(most)} nodes here.`,
  round: (round: number): string => `Round ${number(round)}`,
  member: 'Member',
  play: 'Play',
  pause: 'Pause',
  step: 'Next round',
  back: 'Back',
  time: 'Go to a round that was seen',
  /** On the way to a round that somebody wants to see. */
  awaited: (round: number, until: number): string =>
    `Running up to round ${number(until)}: ${number(round)} so far.`,
  slow: (round: number): string => `Round ${number(round)} is still being run: that much happens in it.`,
  /** What is found out beside the crowd while it goes on. */
  past: (node: number, round: number, until: number): string =>
    `Finding out the past of ${nodeName(node)}: round ${number(round)} of ${number(until)}.`,
  link: 'Link to this round',
  whenHint: 'Leave empty for now.',
  parted: 'The network is parted: nothing gets from one side to the other.',
  /** Why a network that is whole again does not help at once; then the sides have removed each other. */
  apart: (round: number): string =>
    `The network is whole again, but each side takes the other for gone. They meet through their first contacts, from round ${number(round)} or so.`,
  healedUnseen: (member: number): string =>
    `The partition is over, but ${nodeName(member)} no longer runs. To see whether the sides meet again, choose a member that is up.`,
  meeting:
    'The sides have forgotten each other. They ask their first contacts, the seed nodes, again, and meet.',
  apartForGood:
    'The network is whole again, but who is marked dead stays so. Where the sides still talk, that verdict crosses over too.',
  /** `forMs` is how long the dead are still told what is said of them. */
  apartAWhile: (forMs: number): string =>
    `The network is whole again. Whoever was marked dead less than ${duration(forMs)} ago still hears gossip, and can refute it: so the sides may meet. Later nobody calls it any more.`,
  apartSeldom:
    'The network is whole again, but the dead are called only now and then. When one of them answers, the sides meet.',
  /** Of a member that is silent: `rounds` is T_fail. */
  willNotice: (rounds: number, round: number): string =>
    `They notice after ${number(rounds)} rounds of silence: in round ${number(round)} or so.`,
  /** How far news that the member made in a round has come. */
  spreading: (having: number, nodes: number, round: number): string =>
    `${number(having)} of ${number(nodes)} nodes have its news from round ${number(round)}.`,
  /** All have it, and nothing more would happen by itself. */
  allHave: (round: number, node: number): string =>
    `All have its news from round ${number(round)}. Kill ${nodeName(node)}, and see who notices.`,
  tryKilling: (node: number): string => `Kill ${nodeName(node)}, and see who notices.`,
  /** Who noticed first that a member had ended. */
  first: (names: string, round: number): string => `${names} noticed first, in round ${number(round)}.`,
  /** How many of those that suspect a member that has ended hold it dead. */
  holdDead: (sure: number, others: number): string => {
    if (sure === 0) return 'So far it is only suspected: it could still refute that.'
    return sure === others
      ? 'All have marked it dead.'
      : `${number(sure)} of ${number(others)} have marked it dead.`
  },
  allAtOnce: (round: number): string => `All noticed in round ${number(round)}.`,
  allByTimestamp: (round: number): string =>
    `All noticed in round ${number(round)}: each counts from the time in its last timestamp, not from when that arrived.`,
  doubtedBefore: (nodes: number): string => `${number(nodes)} had doubted it before.`,
  firstMany: (nodes: number, round: number): string =>
    `The first ${number(nodes)} noticed in round ${number(round)}.`,
  news: 'Follow its newest timestamp',
  kill: (node: number): string => `Kill ${nodeName(node)}`,
  restart: (node: number): string => `Restart ${nodeName(node)}`,
  thaw: (node: number): string => `Thaw ${nodeName(node)}`,
  partition: 'Partition into halves',
  heal: 'Heal the network',
  field: (nodes: number, node: number): string =>
    `${number(nodes)} nodes, and what each believes of ${nodeName(node)}`,
  /** What the field shows, in a sentence. */
  isUp: (node: number, doubts: number, others: number, strangers: number): string => {
    const said =
      doubts === 0
        ? `${nodeName(node)} is up, and nobody doubts it.`
        : `${nodeName(node)} is up, but ${number(doubts)} of ${number(others)} ${plural(others, 'other doubts', 'others doubt')} it.`
    return strangers === 0 ? said : `${said} ${number(strangers)} have not heard of it yet.`
  },
  isDown: (node: number, doubts: number, others: number, strangers: number): string => {
    if (strangers === others)
      return `${nodeName(node)} went down before anybody had heard of it: nobody will miss it.`
    const said = `${nodeName(node)} is down. ${number(doubts)} of ${number(others)} others have noticed.`
    return strangers === 0 ? said : `${said} ${number(strangers)} have not heard of it yet.`
  },
  isFrozen: (node: number, doubts: number, others: number): string =>
    `${nodeName(node)} is frozen. ${number(doubts)} of ${number(others)} others doubt it.`,
  hasLeft: (node: number, doubts: number, others: number): string =>
    `${nodeName(node)} has left. ${number(doubts)} of ${number(others)} others have noticed.`,
  /** The faults that last: some in words, and how many more there are. */
  inForce: (faults: readonly string[], more: number): string =>
    `In force: ${faults.join('; ')}${more > 0 ? `; and ${number(more)} more` : ''}.`,
  leaveClose: 'Stop looking up close',
  noList: 'Its list was not kept in this round. Go to the last one to see it.',
  close: 'Up close',
  nobody: 'nobody',
  /** What a node did in the round that is shown: calls and answers alike. */
  called: (names: string): string => `In this round it sent messages to ${names}`,
  callers: (names: string): string => `and got messages from ${names}.`,
  missed: (names: string): string => `What it sent to ${names} was lost.`,
  /** `entries` is how many members stand in it, by what is believed of them. */
  list: (entries: string): string => `Its list: ${entries}.`,
  closeHint: 'Click a square to see who it talks with.',
  beliefsOf: (node: number): string => `What all believe of ${nodeName(node)}`,
  haveHeard: (having: number, nodes: number): string =>
    `${number(having)} of ${number(nodes)} nodes have heard the rumour.`,
  /** So many have not heard it. */
  diedOut: (missed: number): string =>
    missed === 0
      ? 'Nobody passes it on any more.'
      : `Nobody passes it on any more: ${number(missed)} will never hear it.`,
  heard: 'has heard the rumour',
  unheard: 'has not heard it',
  hearing: 'have heard it',
  /** Under the legend of the squares. */
  flights: 'What moves is a message; one that ends in a cross half way is lost.',
  /** Over the legend of the squares. */
  squareOf: (node: number): string => `What each square knows of ${nodeName(node)}`,
  squareOfRumour: 'What each square knows',
  has: (round: number): string => `has news of it from round ${number(round)} or later`,
  /** Of a member that has ended. */
  hasLast: 'has the last news of it, and still trusts it',
  lacks: 'has only older news, and trusts it',
  /** What is believed of the member, where the bare word would not say enough. */
  squares: {
    live: 'holds it alive',
    stale: 'stale: no news for too long',
    suspect: 'suspects it',
    dead: 'has marked it dead',
    removed: 'has removed it from its list',
    unknown: 'has never heard of it',
  } as Readonly<Record<string, string>>,
  down: 'is down itself',
  /** What stands beside the field. */
  beside: 'Beside the field',
  besideCurve: 'The curve',
  besideBlocks: 'Who believes what',
  /** All pairs of nodes, in blocks of so many by so many, of each of which some were asked. */
  blocks: {
    lead: (side: number, asked: number): string =>
      `A square of the first picture is ${number(side)} by ${number(side)} pairs${asked < side * side ? `, of which ${number(asked)} were asked` : ''}; the second shows the framed one pair by pair.`,
    unknown: 'Nobody was asked in this round. Play on, or go to the last one.',
    all: (share: string): string => `${share} of the pairs that were asked: the member is alive.`,
    /** Observers and members by their first and last, and what they believe. */
    close: (
      [from, to]: readonly [number, number],
      [first, last]: readonly [number, number],
      entries: string,
    ): string =>
      `${nodeName(from)} to ${nodeName(to)}, of ${nodeName(first)} to ${nodeName(last)}: ${entries || 'nothing, they are down'}.`,
    whoBelieves: 'who believes',
    ofWhom: 'of whom',
    observer: 'What is believed by',
    member: 'of',
  },
  since: (round: number): string => `What happened since round ${number(round)}`,
  curve: 'How many nodes have the news, and how many doubt the member',
  rounds: 'rounds since then',
  having: 'have this news',
  havingLast: 'have its last sign of life',
  doubting: 'doubt it',
  expected: 'to be expected',
  healed: 'partition ended',
  noTheory: 'Start anew with push to see what theory expects.',
})
