/** The space–time diagram, in English. */

import type { Format } from '../format.ts'

export const enSpaceTime = ({ number, plural }: Format) => ({
  label: 'Space–time diagram: one lane per node, time runs to the right, arrows are messages',
  keys: 'Arrow keys select an event, Enter goes to it, Escape deselects it. + and − zoom, 0 follows the cursor.',
  starts: (name: string): string => `${name} starts`,
  startsAgain: (name: string): string => `${name} restarts`,
  wakes: (name: string): string => `${name}’s timer fires`,
  reads: (name: string, kind: string, from: string, time: string): string =>
    `${name} reads from ${from}: ${kind}, sent in ${time}`,
  readsUnknown: (name: string, from: string): string => `${name} reads a message from ${from}`,
  learns: (count: number): string =>
    `receives updates about ${number(count)} ${plural(count, 'member', 'members')}`,
  sends: (kind: string, to: string): string => `sends to ${to}: ${kind}`,
  more: (count: number): string => `${number(count)} more`,
  joined: (parts: readonly string[]): string => parts.join('; '),
  cone: (past: number, future: number): string =>
    `Of the events in view, ${number(past)} may have influenced it (●) and it may influence ${number(future)} (○).`,
  clear: 'Deselect this event',
  goTo: 'Go to this moment',
  earlier: 'Earlier',
  later: 'Later',
  closer: 'Zoom in',
  wider: 'Zoom out',
  withCursor: 'Follow the cursor',
  allLanes: 'Show all lanes',
  allMessages: 'All messages',
  path: (following: string): string => `${following}: its path is purple.`,
  asTable: 'As a table',
  legend: {
    call: 'call',
    reply: 'reply',
    old: 'faint: nothing new',
    lost: 'lost',
    up: 'started',
    frozen: 'paused',
    wrong: 'wrong verdict',
    several: 'changes',
  },
  table: {
    caption: (name: string | null, shown: number, all: number): string =>
      `Events in view${name === null ? '' : ` of ${name}`}${shown < all ? `: the last ${number(shown)} of ${number(all)}` : ''}`,
    time: 'when',
    what: 'what',
  },
})
