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
  /** The parts of a probe, by role. */
  probe: { ping: 'ping', 'ping-req': 'ping-req', 'indirect-ping': 'relayed ping' },
  wall: 'partition',
  lost: 'lost',
  notTold: 'running, not told yet',
  thinks: (member: string, state: string): string => `thinks ${member} is ${state}`,
  timeout: (duration: string): string => `timeout ${duration}`,
  threshold: (value: string): string => `threshold φ ${value}`,
  incarnation: (state: string, incarnation: string): string => `${state} #${incarnation}`,
  round: (round: number): string => `after ${format.number(round)} rounds`,
  /** By actual state, where an observer is wrong about it. */
  actually: {
    running: 'actually up',
    paused: 'actually paused',
    killed: 'actually down',
    left: 'has left',
  } as Readonly<Record<string, string>>,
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
  seedRetries: 'A dotted arrow retries a seed node, in case it is back.',
  seeds: 'At first a link is only the address of a seed node.',
  links: {
    overdue: 'A blue link is about to time out. Then it snaps.',
    suspect: 'A dashed amber link is a suspicion. It snaps if the node gives up.',
  },
  wrongLinks: 'A red dotted link is a wrong verdict.',
  beyond: 'Beyond the dashed circle: stale or unknown.',
  dots: 'Each dot is a node.',
  ownCalls: (node: number): string => `Arrows: only the calls to and from ${nodeName(node)}.`,
  following: enFollowing(format),
  legend: {
    onRing: (belief: string): string => `${belief} (ring)`,
    wrongLink: 'wrongly presumed dead',
    seedRetry: 'seed retry',
    call: 'who called whom',
    link: 'link: knows the other',
    address: 'link: known, not presumed dead',
    heartbeats: 'link: heartbeats',
    neighbours: 'link: may call each other',
    weakLink: 'overdue',
    stretched: 'suspected',
    snapped: 'presumed dead',
    message: 'message',
    news: 'brings news',
  },
})
