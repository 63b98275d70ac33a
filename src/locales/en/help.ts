/** The help dialog and the first-visit guide, in English. */

import { nodeName } from '../node-name.ts'

export const enHelp = {
  text: [
    'In timestamp gossip, each node keeps a member list with the latest timestamp it has heard from each member. Every round it puts its own clock time into the list and sends the list to another node, which keeps the newer timestamps. The settings offer other protocols and explain each of them.',
    'In timestamp gossip, no node is told that another has failed. A member whose timestamp gets too old is marked stale, and later removed. Detection takes time, and can produce false positives.',
    'In the graph, a link is an entry in a member list, or at first the address of a seed node. It holds two nodes together until it goes stale. A node shows its actual state, and the list or bubble beside it shows what it believes. Click a node to see its list. During a failure, click it again to see what the others believe about it. Click a message to see what it carries.',
  ] as readonly string[],
  glossary: 'Glossary',
  keys: 'Keys',
  version: (version: string): string => `Version ${version}`,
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
    clicker:
      'next or previous step, round or event, for a clicker; choose which under ⋯. On a slider: a large step, except in a presentation',
    addMoment: 'add this moment to the playlist',
    present: 'presentation mode: larger text and fewer controls',
    message: 'one step (a message or a timeout) back or forward',
    recording: 'play backward, pause, play forward; press again: faster',
    news: 'run to the next event',
    ends: 'to the start, to the end of the run so far',
    reset: 'rewind to round 0; faults and settings stay',
    views: 'next view; second view beside it',
    observe: 'show only what the selected node knows, or all nodes again',
    zoom: 'zoom the graph in or out; on a node, the arrow keys go to the next or previous one, and Enter selects it',
    speed: 'faster, slower',
    prompt:
      'go to the control that the guide, a lesson or a comparison asks for, or to an experiment’s answer',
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

export interface GuideFacts {
  readonly node: number
  /** The node that is wrong about `node`, in a false positive. */
  readonly observer: number
  /** The member that Show me one will be about. */
  readonly accused: number
  /** Whether the run stands before the moment at which the false positives were counted. */
  readonly hasGoneBack: boolean
  /** Whether the count of false positives has risen although the timeout is longer. */
  readonly hasRisen: boolean
  readonly timeout: string
  /** How long all nodes took to detect the kill; null until they have. */
  readonly detectionTime: string | null
}

export const enGuide = {
  back: 'Back to the guide',
  /** How a prompt's own button is read aloud. */
  press: (button: string): string => `Press ${button}.`,
  /** Said after each action. */
  key: 'F2 goes there.',
  keyToButtons: 'F2 goes to the comparison’s buttons.',
  measure: 'Measure it',
  killAndMeasure: (node: number): string => `Kill ${nodeName(node)} to measure it`,
  healthy: 'Play with a healthy cluster',
  /** What the picture shows at each step. With what it asks, each must fit three lines on a phone. */
  explains: {
    start: (_facts: GuideFacts): string =>
      'These nodes are servers, and no one is in charge. How do they find out that one of them has died?',
    merge: (_facts: GuideFacts): string =>
      'A list says when each node was last known alive. The receiver of a copy keeps the newer timestamps.',
    join: (_facts: GuideFacts): string =>
      'The nodes are still joining. Their lists fill as they pass them on.',
    choose: (_facts: GuideFacts): string =>
      'Every round, each node writes the time in its own row and swaps lists with a random node. That is gossip.',
    kill: (_facts: GuideFacts): string => 'What if a node dies? The others will not be told.',
    rewound: ({ node }: GuideFacts): string => `${nodeName(node)} has not been killed yet.`,
    wait: ({ node, timeout }: GuideFacts): string =>
      `${nodeName(node)} writes no more timestamps. The others wait until its last one is ${timeout} old. Watch their lists.`,
    due: ({ node, timeout }: GuideFacts): string =>
      `A timestamp for ${nodeName(node)} is ${timeout} old, so the timeout is about to run out.`,
    noticed: ({ node, timeout }: GuideFacts): string =>
      `No new timestamp for ${timeout}, so each node presumes ${nodeName(node)} dead by itself: “stale” in its list.`,
    pick: ({ timeout }: GuideFacts): string =>
      `A node is presumed dead after ${timeout} without a new timestamp. How long does one take to reach everyone?`,
    follow: ({ node }: GuideFacts): string => `${nodeName(node)} writes a timestamp every round.`,
    spread: ({ node }: GuideFacts): string =>
      `Each node tells the one it calls, and any that call it. Count the rounds until all have ${nodeName(node)}’s timestamp.`,
    shorten: (_facts: GuideFacts): string =>
      'A timestamp takes a few rounds to reach everyone, and 4 rounds are 1\u00a0s. What if nodes wait less?',
    mistaken: ({ node, accused }: GuideFacts): string =>
      accused === node
        ? `The past was run again. ${nodeName(node)} was running, but was presumed dead: a false positive.`
        : `${nodeName(node)}’s chart has no mistake. But ${nodeName(accused)} was presumed dead while running: a false positive.`,
    accused: ({ node, observer, timeout, hasGoneBack }: GuideFacts): string =>
      `${hasGoneBack ? 'We went back in time. ' : ''}${nodeName(node)} is running, but ${nodeName(observer)}’s timestamp for it is over ${timeout} old, so ${nodeName(observer)} presumes it dead.`,
    recovered: ({ node, observer }: GuideFacts): string =>
      `${nodeName(node)}’s timestamp was only late, and ${nodeName(observer)} takes ${nodeName(node)} back. What if ${nodeName(observer)} had waited?`,
    lengthen: ({ timeout, hasRisen }: GuideFacts): string =>
      hasRisen
        ? 'The count rose: a mistake counts once however long it lasts, and shorter ones can recur sooner.'
        : `Even with ${timeout}, some timestamps arrive too late, so false positives remain.`,
    price: ({ node, timeout, detectionTime }: GuideFacts): string =>
      detectionTime
        ? `A long enough timeout makes false positives rare, but detection slow. For ${nodeName(node)} it took ${detectionTime}.`
        : `A long enough timeout makes false positives rare. The price: a real failure goes undetected for about ${timeout}.`,
  },
  /** What to click, by control. */
  asks: {
    message: (_facts: GuideFacts): string => 'Press Next step.',
    round: (_facts: GuideFacts): string => 'Press Next round.',
    node: ({ node }: GuideFacts): string => `Select ${nodeName(node)}.`,
    kill: ({ node }: GuideFacts): string => `Kill ${nodeName(node)}.`,
    play: (_facts: GuideFacts): string => 'Press Play.',
    larger: (_facts: GuideFacts): string => 'Now try 12 nodes.',
    follow: (_facts: GuideFacts): string => 'Press Follow its next timestamp.',
    timeout: (_facts: GuideFacts): string => 'Shorten the timeout to 1\u00a0s or less.',
    example: (_facts: GuideFacts): string => 'Show me one',
    recovery: (_facts: GuideFacts): string => 'Show the recovery',
    longer: (_facts: GuideFacts): string => 'Lengthen the timeout.',
  },
}
