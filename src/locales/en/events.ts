/** The event log, in English. */
import type { Belief } from '../../sim/core/members/belief.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'
import { type Believes, enBelieves } from './views.ts'

const isFirst: Believes = {
  ...enBelieves,
  stale: (observer, member) => `${nodeName(observer)} is the first to mark ${nodeName(member)} stale`,
  removed: (observer, member) => `${nodeName(observer)} is the first to remove ${nodeName(member)}`,
  suspect: (observer, member) => `${nodeName(observer)} is the first to suspect ${nodeName(member)}`,
  dead: (observer, member) => `${nodeName(observer)} is the first to declare ${nodeName(member)} dead`,
}

function byAll(name: string, belief: Belief | null): string {
  switch (belief) {
    case 'stale':
      return `all nodes have marked ${name} stale`
    case 'suspect':
      return `all nodes suspect ${name}`
    case 'dead':
      return `all nodes have declared ${name} dead`
    case 'removed':
      return `all nodes have removed ${name}`
    default:
      return `no node believes ${name} is alive`
  }
}

function action(name: string, belief: Belief): string {
  switch (belief) {
    case 'stale':
      return `mark ${name} stale`
    case 'dead':
      return `declare ${name} dead`
    case 'removed':
      return `remove ${name}`
    default:
      return `suspect ${name}`
  }
}

export const enEvents = ({ number, plural }: Format) => ({
  happened: {
    killed: (node: number): string => `${nodeName(node)} was killed`,
    crashed: (node: number): string => `${nodeName(node)} crashed`,
    left: (node: number): string => `${nodeName(node)} left`,
    quit: (node: number): string => `${nodeName(node)} quit`,
    froze: (node: number): string => `${nodeName(node)} was paused`,
    resumed: (node: number): string => `${nodeName(node)} resumed`,
    firstStart: (node: number): string => `${nodeName(node)} joined`,
    restarted: (node: number): string => `${nodeName(node)} restarted`,
    agreed: 'converged: all beliefs are correct',
    recovery: 'no wrong belief is left',
    /** `node` is named if it is the only one. */
    refuted: (count: number, node: number): string =>
      count === 1
        ? `${nodeName(node)} refutes what is said of it`
        : `${number(count)} nodes refute what is said of them`,
    stillStopped: {
      down: (what: string, members: number): string =>
        `${what}, although ${plural(members, 'it is', 'they are')} down`,
      paused: (what: string, members: number): string =>
        `${what}, although ${plural(members, 'it is', 'they are')} paused`,
    },
    /** On the timeline. `node` is named if it is the only one. */
    entryBack: (count: number, node: number): string =>
      count === 1 ? `${nodeName(node)}’s entry is back` : `${number(count)} nodes’ entries are back`,
    onlyPaused: (what: string): string => `${what}, although it is only paused`,
    joined: (sentences: readonly string[]): string => `${sentences.join('; ')}.`,
    isFirst,
    /** Several observers reach the same belief in one tick, before any other. */
    tie: (count: number, member: number, belief: Belief): string =>
      `${number(count)} nodes ${action(nodeName(member), belief)} at the same moment`,
    falseAlarm: (what: string): string => `false positive: ${what}`,
    wrongSuspicion: (what: string): string => `wrong suspicion: ${what}`,
    over: (what: string): string => `ended: ${what}`,
    cutOff: (what: string): string => `cut off: ${what}`,
    /** All other nodes hold `belief`. Null means that their beliefs differ, but none is alive. */
    byAll: (member: number, belief: Belief | null): string => byAll(nodeName(member), belief),
    doubted: {
      of: (count: number, member: number): string =>
        `${number(count)} ${plural(count, 'node no longer believes', 'nodes no longer believe')} ${nodeName(member)} is alive`,
      by: (observer: number, count: number): string =>
        `${nodeName(observer)} no longer believes ${number(count)} ${plural(count, 'other is', 'others are')} alive`,
      /** Counted over an interval, so nearly all beliefs may be correct at any one moment. */
      all: (count: number): string =>
        `${number(count)} nodes were each suspected or marked as failed by another`,
    },
    again: {
      one: (observer: number, member: number): string =>
        `${nodeName(observer)} believes ${nodeName(member)} is alive again`,
      of: (count: number, member: number): string =>
        `${number(count)} ${plural(count, 'node believes', 'nodes believe')} ${nodeName(member)} is alive again`,
      by: (observer: number, count: number): string =>
        `${nodeName(observer)} believes ${number(count)} ${plural(count, 'other is', 'others are')} alive again`,
      /** Other entries for the same nodes may still be wrong. */
      all: (count: number, entries: number): string =>
        `${number(entries)} entries for ${number(count)} nodes went back to alive`,
    },
  },
  eventLog: {
    none: 'No events yet.',
    noneSuch: 'No such events yet.',
    seek: (round: string, seconds: string): string => `Go to ${round} (${seconds})`,
    ahead: (count: number): string => `${number(count)} later`,
    aheadTitle: 'Go to the next one',
    older: (count: number): string => `${number(count)} earlier`,
    more: (count: number): string => `and ${number(count)} more ${plural(count, 'event', 'events')}`,
    filter: 'Filter events',
    kinds: {
      deaths: 'Failures',
      noticed: 'Detected',
      alarms: 'Suspicions',
      agreed: 'Converged',
      faults: 'Faults',
    },
    node: 'Node',
    everyNode: 'all nodes',
  },
})
