/** The controls beside the picture and the two figures that they trade off, in English. */
import { MAX_SHORT_LIST } from '../few-names.ts'
import { nodeName } from '../node-name.ts'
import type { ByName } from '../types.ts'

const otherCrashes = (nodes: readonly number[]): string =>
  nodes.length < MAX_SHORT_LIST ? nodes.map(nodeName).join(' and ') : `${nodes.length} other crashes`

/** The sliders' labels, by parameter. */
const sliders: ByName<string> = {
  tFailMs: 'Timeout',
  suspicionMult: 'Suspicion',
  indirectChecks: 'Probes',
  threshold: 'φ threshold',
  nodeTimeoutMs: 'Timeout',
  k: 'Persistence',
  viewSize: 'View size',
  tombstoneMs: 'Tombstone',
  pause: 'Pause',
  loss: 'Loss',
}

export const enControls = {
  label: 'Main settings',
  protocol: 'Protocol',
  lab: 'Write your own…',
  edited: (protocol: string): string => `Edited: ${protocol}`,
  sliders,
  /** What a slider affects. It follows the value. */
  scopes: { wholeRun: 'for the whole run', fromNow: 'from now' },
  /** The name of a slider's handle in a picture. */
  handle: (slider: string): string => `${slider} line`,
  dragIt: 'Drag to run again with another value',
  all: 'All settings',
  rerunning: 'Running again',
  baseline: (label: string, value: string): string => `The past was run again. Before: ${label} ${value}.`,
  earlierFaults: {
    notice: 'A new cluster: no faults, no loss.',
    repeat: 'Repeat my faults',
    except: (faults: string): string => `This new cluster cannot repeat ${faults}.`,
  },
  figures: {
    about: {
      run: 'About the whole run',
      network: 'About the network',
      member: (node: number): string => `About ${nodeName(node)}`,
    },
    detected: (node: number): string => `${nodeName(node)} detected by all after`,
    detecting: (node: number): string => `Have detected ${nodeName(node)}`,
    detectionSoFar: 'Detection so far',
    beforeRestart: 'Before its restart',
    untilAll: (node: number): string => `from the crash until all presumed ${nodeName(node)} dead`,
    presume: (node: number): string => `presume ${nodeName(node)} dead`,
    presumed: (node: number): string => `presumed ${nodeName(node)} dead`,
    /** The other nodes that are down, beside the figure of one crash. */
    others: {
      same: (nodes: readonly number[]): string => `same for ${otherCrashes(nodes)}`,
      each: (values: readonly (readonly [node: number, value: string])[]): string =>
        values.map(([node, value]) => `${nodeName(node)}: ${value}`).join(' · '),
      progress: (nodes: readonly number[], detected: number): string =>
        `${otherCrashes(nodes)}: ${detected} detected by all`,
      longest: (nodes: readonly number[], time: string): string => `${otherCrashes(nodes)}: up to ${time}`,
      notTimed: (nodes: readonly number[]): string => `not timed: ${otherCrashes(nodes)}`,
    },
    showLast: 'Show the last detection',
    showOne: 'Show one',
    note: (node: number, note: string): string => `Detection of ${nodeName(node)}: ${note}.`,
    notes: {
      already: 'already presumed dead when it went down',
      fromCrash: 'counted from the crash, not the pause',
      nearlyStale: 'its timeouts had nearly run out before the crash',
      partlyStale: 'its timeouts had run out, or nearly, before the crash',
      nearlyTimedOut: 'its timeout had nearly run out before the crash',
      suspected: 'it was already suspected when it crashed',
      partlyGivenUp: 'some had already presumed it dead when it crashed',
      restarted: 'it restarted before any node presumed it dead',
      restartedMidway: 'it restarted before all presumed it dead',
      nobody: 'no node is running',
      unknown: 'no running node knows it',
    },
    standing: 'False positives now',
    standingAbout: (node: number): string => `Wrong about ${nodeName(node)} now`,
    falsePositives: 'False positives so far',
    falsePositivesMeaning: (count: number): string =>
      `${count === 1 ? 'time' : 'times'} that any node presumed any live member dead`,
    notAVerdict: 'A suspicion is not yet a verdict, so it does not count.',
    falsePositivesTitle: 'How often a node presumed another dead that had not crashed',
    suspicions: (count: string): string => `suspicions raised about any node while it ran: ${count}`,
    notYet: 'not yet',
    allAfter: (time: string): string => `all after ${time}`,
    before: (value: string): string => `before: ${value}`,
  },
}
