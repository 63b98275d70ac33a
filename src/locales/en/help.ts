/** The help dialog, the first-visit guide and the glossary, in English. */

import { nodeName } from '../node-name.ts'
import type { ByName, GlossaryEntry } from '../types.ts'

export const enHelp = {
  text: [
    'Each node keeps a member list with the latest timestamp it has heard from each member. Every round it puts its own clock time into the list and sends the list to another node, which keeps the newer timestamps. The settings offer other protocols and explain each of them.',
    'No node is told that another has failed. A member whose timestamp gets too old is marked stale, and later removed. Detection takes time, and can produce false positives.',
    'In the graph, the centre of a node shows its actual state, and the ring around it shows what the others believe. Each node shows as much of its list as there is room for: zoom in, or point at a node, to see more. Click a message to see what it carries.',
  ] as readonly string[],
  glossary: 'Glossary',
  keys: 'Keys',
  keyNames: {
    space: 'Space',
    enter: 'Enter',
    home: 'Home',
    end: 'End',
    delete: 'Delete',
    escape: 'Esc',
    undo: 'Ctrl Z',
    redo: 'Ctrl Shift Z',
    page: 'Page ↑ ↓',
    menu: 'Shift F10',
  },
  does: {
    play: 'play or pause',
    step: 'one round forward or back',
    clicker: 'next or previous round or event, for a clicker; choose which under ⋯',
    present: 'presentation mode: larger text, only the view',
    message: 'one message back or forward',
    recording: 'play backward, pause, play forward; press again: faster',
    news: 'run to the next event',
    ends: 'to the start, to the end of the run so far',
    reset: 'back to the start; scheduled faults stay',
    views: 'next view; second view beside it',
    observe: 'view the cluster as the selected node',
    zoom: 'zoom the graph in or out; on a node, the arrow keys pan',
    speed: 'faster, slower',
    choose: 'on a node: show its member list',
    follow: 'follow the selected node’s next timestamp, or stop',
    strike: 'kill or restart the selected node',
    clear: 'deselect the node, or end the presentation',
    breaking: 'break something; on a node: all its faults',
    restore: 'undo',
    redo: 'redo',
    help: 'this help',
  },
}

export const enGuide = {
  step: (_node: number): string => 'Press Next round.',
  spread: (_node: number): string => 'The lists fill as the nodes hear of each other. Keep going.',
  choose: (_node: number): string => 'Now select a node.',
  kill: (node: number): string => `Kill ${nodeName(node)}.`,
  wait: (node: number): string => `Keep going, and watch ${nodeName(node)}’s bar drain in every list.`,
  noticed: (_node: number): string =>
    'All nodes have detected it. Real clusters wait longer, to avoid false positives.',
}

export const enGlossary: ByName<GlossaryEntry> = {
  round: {
    word: 'round',
    finds: 'rounds?',
    means: 'The gossip interval, or protocol period: each node gossips once per round.',
  },
  tick: {
    word: 'tick',
    finds: 'ticks?',
    means: 'The smallest unit of time in the cluster. A message takes at least one.',
  },
  stale: {
    word: 'stale',
    finds: 'stale',
    means: 'Not heard from for longer than T_fail: treated as failed, but still in the list.',
  },
  tFail: {
    word: 'T_fail',
    finds: 'T_fail',
    means: 'The failure timeout: how long a node waits for an update from a member before it marks it stale.',
  },
  fanout: { word: 'fanout', finds: 'fanout', means: 'How many others a node gossips to in each round.' },
  seed: {
    word: 'seed',
    finds: 'seed',
    means: 'The number that decides every random choice: the same seed gives the same run.',
  },
  branch: {
    word: 'branch',
    finds: 'branch(?:es)?',
    means: 'One of several versions of a run. A change in the past starts a new branch; the old one is kept.',
  },
  incarnation: {
    word: 'incarnation',
    finds: 'incarnations?',
    means: 'A number that a member increases to refute a suspicion.',
  },
  suspicion: {
    word: 'suspicion',
    finds: 'suspicions?|suspects?',
    means:
      'A member that does not answer is suspected first. If it does not refute that in time, it is declared dead.',
  },
  pushPull: {
    word: 'push-pull',
    finds: 'push-pull',
    means: 'Both sides send each other what they know. With push, only the initiator does.',
  },
  heartbeat: {
    word: 'heartbeat',
    finds: 'heartbeats?',
    means: 'A counter that a node increases each round. While it grows, the node is alive.',
  },
  falsePositive: {
    word: 'false positive',
    finds: 'false positives?',
    means: 'A running member is suspected, marked stale or declared dead.',
  },
  completeness: {
    word: 'completeness',
    finds: 'completeness',
    means: 'Every failed member is eventually detected by every running member.',
  },
  accuracy: {
    word: 'accuracy',
    finds: 'accuracy',
    means:
      'No running member is reported as failed. With unbounded delays, no detector guarantees both this and completeness.',
  },
  antiEntropy: {
    word: 'anti-entropy',
    finds: 'anti-entropy',
    means: 'Two nodes regularly compare their full state and repair the differences.',
  },
  tombstone: {
    word: 'tombstone',
    finds: 'tombstones?',
    means: 'An entry kept for a failed member for a while, so that old gossip cannot bring it back.',
  },
  piggyback: {
    word: 'piggyback',
    finds: 'piggyback(?:s|ed|ing)?',
    means: 'To attach updates to messages that are sent anyway, such as pings and acks.',
  },
  invariant: {
    word: 'invariant',
    finds: 'invariants?',
    means: 'A property that must hold at every moment of every run.',
  },
  phi: {
    word: 'φ',
    finds: 'φ',
    means:
      'The suspicion level of a member. Treating it as failed at φ = 1 is wrong one time in ten, at φ = 2 one in a hundred.',
  },
}
