/** View names and table cells, in English. Loaded with the opening page. */
import type { Belief } from '../../sim/core/members/belief.ts'
import type { Declaration } from '../../sim/core/protocol.ts'
import { nodeName } from '../node-name.ts'
import type { ByName } from '../types.ts'

export const enViewNames: ByName<string> = {
  graph: 'Graph',
  matrix: 'Matrix',
  'space-time': 'Space–time',
  spread: 'Spread',
  compare: 'Compare',
  code: 'Code',
  table: 'Table',
  events: 'Events',
}

/** For each belief, a sentence about an observer and a member. */
export type Believes = Readonly<Record<Belief, (observer: number, member: number) => string>>

export const enBelieves: Believes = {
  live: (observer, member) => `${nodeName(observer)} believes ${nodeName(member)} is alive`,
  stale: (observer, member) => `${nodeName(observer)} believes ${nodeName(member)} is stale`,
  removed: (observer, member) => `${nodeName(observer)} has removed ${nodeName(member)}`,
  suspect: (observer, member) => `${nodeName(observer)} suspects ${nodeName(member)}`,
  dead: (observer, member) => `${nodeName(observer)} declares ${nodeName(member)} dead`,
  unknown: (observer, member) => `${nodeName(observer)} does not know ${nodeName(member)}`,
}

export const enViews = {
  label: 'View',
  more: 'More',
  moreLabel: 'More views',
  besideLabel: 'Second view',
  beside: 'Second view',
  besideTitle: 'Show a second view beside this one (B)',
  compareTitle: 'Compare with a run that differs in one thing',
  backToGraph: 'Show the graph',
  endPresenting: 'End the presentation (P)',
  needsMembers: (view: string): string => `${view} needs member lists, and this protocol keeps none.`,
  needsTrace: (view: string): string =>
    `${view} needs every message and member list, which are recorded only for clusters of up to 256 nodes.`,
  needsTruth: (view: string): string => `${view} shows more than one node can know. Reveal the truth first.`,
  needsSimulation: (view: string): string => `${view} needs a simulation. Logs record too little for it.`,
  believes: enBelieves,
  events: {
    heading: 'Events',
  },
  cell: {
    ended: (node: number): string => `${nodeName(node)} has ended and has no beliefs`,
    self: (node: number, stamp: string | null): string =>
      stamp === null ? `${nodeName(node)} itself` : `${nodeName(node)} itself, with ${stamp}`,
    by: (stamp: string, age: string, counts: Declaration['stamp']): string =>
      counts === 'timestamp' ? `${stamp}, ${age} old` : `${stamp}, learned ${age} ago`,
    future: (stamp: string, lead: string): string => `${stamp}, ${lead} in the future`,
    withClocks: (by: string, clocks: readonly string[]): string => [by, ...clocks].join('; '),
    truth: (node: number, truth: string): string => `actual state of ${nodeName(node)}: ${truth}`,
    sentence: (believes: string, by: string | null, truth: string): string =>
      `${believes}${by === null ? '' : ` (${by})`}; ${truth}`,
  },
  filter: {
    title: 'Select an entry to hide or show it',
    show: 'Show:',
  },
  nobody: 'No node is up.',
}
