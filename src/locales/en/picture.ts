/** What the graph's shapes, shades and distances mean, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'
import { enFollowing } from './following.ts'

export const enPicture = (format: Format) => ({
  arrange: {
    label: 'Arrange by',
    links: 'links',
    age: 'age',
    belief: 'belief',
    progress: 'progress',
    round: 'round',
    tree: 'tree',
    treeTitle: 'Each node moves next to the one that told it.',
    linksTitle: 'A node keeps its place until the others suspect it or presume it dead.',
  },
  /** With a unit instead, a timestamp is taken for an age. */
  timestamp: (value: string): string => `t=${value}`,
  counter: (value: string): string => `#${value}`,
  /** What a path carries. It has this one label where its sentences are not in view. */
  news: {
    stamp: (member: string, kind: string): string => `${member}’s ${kind}, sent earlier`,
    alive: (member: string): string => `“${member} is alive”`,
    suspect: (member: string): string => `“I suspect ${member}”`,
    failed: (member: string): string => `“${member} is dead”`,
    gone: (member: string): string => `“${member} is gone”`,
    probe: (_member: string): string => 'the probe that failed',
  },
  wall: 'partition',
  lost: 'lost',
  timer: 'time left',
  notTold: 'running, not told yet',
  neverTold: 'running, never told',
  thinks: (member: string, state: string): string => `thinks ${member} is ${state}`,
  timeout: (duration: string): string => `timeout ${duration}`,
  threshold: (value: string): string => `threshold φ ${value}`,
  incarnation: (state: string, incarnation: string): string => `${state} #${incarnation}`,
  round: (round: number): string => `after ${format.number(round)} rounds`,
  shades: {
    timestamp: (node: number): string =>
      `The more purple a node, the newer its timestamp for ${nodeName(node)}.`,
    counter: (node: number): string => `The more purple a node, the fresher its entry for ${nodeName(node)}.`,
    rumour: 'Deep purple nodes spread the rumour, and faint ones have stopped.',
    informed: 'Purple nodes have heard the rumour.',
    followed: (node: number): string => `Purple nodes have the followed update from ${nodeName(node)}.`,
    keys: 'The more purple a node, the more of its keys are up to date.',
    shares: 'The more purple a node, the nearer its estimate is to the true mean.',
  },
  distances: {
    timestamp: (node: number): string =>
      `The further out a node, the older its timestamp for ${nodeName(node)}.`,
    counter: (node: number): string =>
      `The further out a node, the longer ago it saw ${nodeName(node)}’s heartbeat grow.`,
    phi: (node: number): string => `The further out a node, the higher its φ for ${nodeName(node)}.`,
    state: (node: number): string => `Each band holds the nodes with one belief about ${nodeName(node)}.`,
    spread: 'The further out a node, the later it heard.',
    progress: (settled: string): string => `Inside the circle: ${settled}.`,
  },
  seedNode: 'seed node',
  seedRetries: 'A dotted arrow retries a seed node, in case it is back.',
  seeds: 'At first a link is only the address of a seed node.',
  beyond: 'Beyond the dashed circle: stale or unknown.',
  dots: 'Each dot is a node.',
  tree: (prober: number | null): string =>
    `Arrows show who told whom${prober === null ? '' : ` after ${nodeName(prober)}’s probe failed`}.`,
  emptyTree: 'A tree grows here when the nodes pass on a suspicion of one member.',
  treeFills: {
    suspect: (node: number): string => `An amber node suspects ${nodeName(node)}.`,
    failed: (node: number): string => `A node filled in grey presumes ${nodeName(node)} dead.`,
  },
  ownCalls: (node: number): string => `Arrows: only the calls to and from ${nodeName(node)}.`,
  following: enFollowing(format),
  legend: {
    onRing: (belief: string): string => `${belief} (ring)`,
    news: 'brings news',
    told: {
      stamp: 'passed on earlier',
      alive: 'told: alive',
      suspect: 'told: suspect',
      failed: 'told: dead',
      gone: 'told: gone',
    },
    probe: 'the probe that failed',
    arc: 'arc: time left',
    charted: 'the node in the panel',
    explained: 'whose belief the arrows explain',
    numbers: 'the sentence with this number',
    verdict: (state: string): string => `presumed dead (${state})`,
    seedRetry: 'seed retry',
    call: 'who called whom',
    usefulCall: 'brings something newer',
    focusCall: (member: number): string => `brings news of ${nodeName(member)}`,
    spare: 'other messages',
    link: 'link: knows the other',
    address: 'link: known, not presumed dead',
    heartbeats: 'link: heartbeats',
    neighbours: 'link: may call each other',
    weakLink: 'overdue',
    snapped: 'presumed dead',
    message: 'message',
  },
})
