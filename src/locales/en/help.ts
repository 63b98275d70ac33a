/** The help dialog and the first-visit guide, in English. */

import { nodeName } from '../node-name.ts'

export const enHelp = {
  text: [
    'In timestamp gossip, each node keeps a member list with the latest timestamp it has heard from each member. Every round it puts its own clock time into the list and sends the list to another node, which keeps the newer timestamps. The settings offer other protocols and explain each of them.',
    'In timestamp gossip, no node is told that another has failed. A member whose timestamp gets too old is marked stale, and later removed. Detection takes time, and can produce false positives.',
    'In the graph, a link is an entry in a member list, or at first the address of a seed node. It holds two nodes together until it goes stale. The centre of a node shows its actual state, and the ring around it shows what the others believe. Select a node to see its whole list. Click a message to see what it carries.',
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
    clicker: 'next or previous round or event, for a clicker; choose which under ⋯',
    addMoment: 'add this moment to the playlist',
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

export interface GuideFacts {
  readonly node: number
  readonly timeout: string
  /** Whether to point to the preset for five nodes. */
  readonly offersFive: boolean
}

export const enGuide = {
  step: (_facts: GuideFacts): string => 'Press Next round.',
  spread: ({ offersFive }: GuideFacts): string =>
    `The nodes are hearing of each other. Keep going${offersFive ? ', or choose 5 nodes at the top' : ''}.`,
  choose: (_facts: GuideFacts): string => 'All nodes know each other. Now select one.',
  kill: ({ node }: GuideFacts): string => `Kill ${nodeName(node)}. Nobody will be told.`,
  rewound: ({ node }: GuideFacts): string => `${nodeName(node)} has not been killed yet. Keep going.`,
  wait: ({ node, timeout }: GuideFacts): string =>
    `${nodeName(node)}’s timestamp has stopped. Keep going until it is over ${timeout} old.`,
  noticed: ({ node, timeout, offersFive }: GuideFacts): string =>
    `No new timestamp for ${timeout}, so all marked ${nodeName(node)} stale.${offersFive ? ' Now try 5 nodes, at the top.' : ''}`,
}
