/** The side panel's cluster status and the detector's properties, in English. */

import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

/** A node that is down, paused or has left, and how many others have detected it. */
export interface Noticed {
  readonly node: number
  readonly truth: 'up' | 'frozen' | 'down' | 'left'
  readonly observers: number
  readonly detected: number
  readonly suspicious: number
  readonly unaware: number
}

export const enClusterStatus = ({ number, percent, plural }: Format) => ({
  clusterStatus: {
    heading: 'Cluster status',
    conditions: {
      converged: 'Converged',
      waiting: 'Waiting',
      split: 'Partitioned',
      healing: 'False positives',
      overlooked: 'Undetected failure',
      outOfDate: 'Out of date',
      suspecting: 'Suspicion',
      leaving: 'Leaving',
      meeting: 'Joining',
    },
    converged: 'All beliefs are correct.',
    recovered: 'All beliefs are correct again: the false positives have ended.',
    waiting: 'A paused node has not failed. Presuming it dead would be wrong.',
    cut: (sizes: readonly number[]): string =>
      `${sizes.map(number).join(' + ')} nodes cannot reach each other.`,
    outOfDate: (nodes: readonly number[]): string =>
      `${nodes.length === 1 ? `${nodes.map(nodeName)} is` : `${number(nodes.length)} nodes are`} back, but still listed as failed.`,
    suspecting: 'A running node is suspected, and can still refute that.',
    leaving: 'A node has left, but some still list it.',
    healing: 'Some nodes that have not failed are not believed alive.',
    overlooked: 'Not every node knows who is down.',
    meeting: 'Some member lists are still incomplete.',
    /** Used when exactly one pair has not met. */
    unmet: (observer: number, member: number): string =>
      `${nodeName(observer)} does not know ${nodeName(member)}.`,
    /** In a protocol that spreads a rumour and detects no failures. */
    heard: (have: number, up: number): string =>
      `${number(have)} of ${number(up)} nodes know the rumour. This protocol does not detect failures.`,
    diedOut: 'Died out',
    /** The label of the count of running nodes, with the number that are impaired. */
    up: (frozen: number, slow: number, wrongClocks: number): string =>
      [
        'Up',
        ...(frozen > 0 ? [`${number(frozen)} paused`] : []),
        ...(slow > 0 ? [`${number(slow)} slow`] : []),
        ...(wrongClocks > 0 ? [`${number(wrongClocks)} with a wrong clock`] : []),
      ].join(' · '),
    upOf: (up: number, all: number): string => `${number(up)} of ${number(all)}`,
    right: 'Correct beliefs',
    rightOf: (right: number, all: number): string =>
      all === 0 ? '–' : percent(right === all ? 1 : Math.min(0.99, right / all)),
    unnoticed: 'Undetected failures',
    falseAlarms: 'False positives now',
    oldest: {
      timestamp: 'Age of the oldest timestamp not yet stale',
      heartbeat: 'Longest silence of a member believed alive',
    },
    lastAcked: 'Longest since last ack',
    oldestOf: (observer: number, member: number): string => `${nodeName(member)} at ${nodeName(observer)}`,
    /** For a node that is down or paused. Counts of zero are omitted. */
    noticed: (notice: Noticed): string => {
      const { node, truth, observers, detected, suspicious, unaware } = notice
      const what = `${nodeName(node)} ${truth === 'left' ? 'has left' : `is ${truth === 'frozen' ? 'paused' : truth}`}`
      if (unaware === observers) return `${what}: no other node knows it`
      const sure = detected - suspicious
      const verdict = `${truth === 'frozen' && sure > 0 ? 'wrongly ' : ''}${plural(sure, 'presumes', 'presume')} it dead`
      return [
        // A suspicion is not yet a detection: the member may still refute it.
        suspicious > 0 && suspicious === detected
          ? `${what}: ${number(suspicious)} of ${number(observers - unaware)} only ${plural(suspicious, 'suspects', 'suspect')} it`
          : `${what}: ${number(sure)} of ${number(observers - unaware)} ${verdict}`,
        ...(suspicious > 0 && suspicious < detected
          ? [`${number(suspicious)} only ${plural(suspicious, 'suspects', 'suspect')} it`]
          : []),
        ...(unaware > 0 ? [`${number(unaware)} more ${plural(unaware, 'does', 'do')} not know it`] : []),
      ].join(', ')
    },
    alarm: (node: number, count: number): string =>
      `${nodeName(node)} is up, but ${number(count)} ${plural(count, 'other no longer believes', 'others no longer believe')} it is alive`,
    more: (count: number): string => `and ${number(count)} more`,
  },
  /** Completeness and accuracy. */
  properties: {
    complete: 'Completeness holds so far',
    pending: 'Completeness is pending',
    undetected: (node: number, believers: number, suspicious: number, time: string): string =>
      believers > 0
        ? `${nodeName(node)} went down ${time} ago, and ${number(believers)} ${plural(believers, 'node still believes', 'nodes still believe')} it alive.`
        : `${nodeName(node)} went down ${time} ago, and ${number(suspicious)} ${plural(suspicious, 'node only suspects', 'nodes only suspect')} it.`,
    moreUndetected: (count: number): string =>
      ` ${number(count)} more ${plural(count, 'crash is', 'crashes are')} not detected by all.`,
    accurate: 'Accuracy holds so far',
    inaccurate: 'Accuracy is violated',
    mistake: (
      {
        observer,
        node,
        wasPaused,
      }: { readonly observer: number; readonly node: number; readonly wasPaused: boolean },
      round: number,
    ): string =>
      `First in round ${number(round)}: ${nodeName(observer)} reported ${nodeName(node)}, which was ${wasPaused ? 'only paused' : 'running'}.`,
    jump: 'Jump there',
  },
})
