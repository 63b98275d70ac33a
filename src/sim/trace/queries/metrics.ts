/** Measures how accurate the nodes' beliefs are, over all pairs of a running observer and another node. */
import { ABSENT, BELIEFS, LIVE, UNKNOWN } from '../../core/members/belief.ts'
import { type Correctness, classifyBelief } from '../../core/members/truth.ts'
import { LEFT } from '../../core/records/event.ts'
import { type Frame, isRunning, truthOf } from '../frame.ts'
import {
  beliefCountsOf,
  countGivenUp,
  type DetectionCounts,
  detectionFromCounts,
  hasNotJoined,
} from './detection.ts'

/**
 * The cluster's condition is the first of these that applies:
 * - split: cut links divide the nodes that are up;
 * - healing: a false positive is being held;
 * - overlooked: a crashed node is believed live, or only suspected;
 * - outOfDate: a verdict is still held on a node that has come back;
 * - suspecting: a running node is suspected;
 * - leaving: a node that has left is believed live, or only suspected;
 * - waiting: a paused node may or may not resume;
 * - meeting: some node does not know all that are up;
 * - converged: all beliefs are correct (the `agreed` event).
 */
export type Condition =
  | 'split'
  | 'healing'
  | 'overlooked'
  | 'outOfDate'
  | 'suspecting'
  | 'leaving'
  | 'waiting'
  | 'meeting'
  | 'converged'

export interface Metrics {
  /** The number of nodes that are up, and how many of those are paused. */
  readonly up: number
  readonly frozen: number
  /** By index into BELIEFS. */
  readonly counts: readonly number[]
  /** The pairs that count. An observer that never knew a down node is excluded. */
  readonly pairs: number
  /** The pairs that are correct according to `classifyBelief`. */
  readonly right: number
  /** The down or paused nodes, with how far each has been detected. */
  readonly silent: readonly DetectionCounts[]
  /** The running nodes that some suspect or have given up. */
  readonly alarms: readonly DetectionCounts[]
  /** The crashed nodes that not all have detected. */
  readonly unnoticed: number
  /** The false positives that are being held. */
  readonly falseAlarms: number
  /** The nodes that have come back, and on which a running node still holds a verdict. */
  readonly returned: readonly number[]
  /** Null while no node is up. */
  readonly condition: Condition | null
}

/** Computes a frame's metrics. `outOfDate` comes from `outOfDateAt`. */
export function metricsOf(frame: Frame, isSplit = false, outOfDate: Iterable<number> = []): Metrics {
  const { nodes, reason } = frame
  const counts: number[] = BELIEFS.map(() => 0)
  const verdicts: Record<Correctness, number> = { right: 0, behind: 0, 'false-alarm': 0, none: 0 }
  const members: DetectionCounts[] = []
  for (let node = 0; node < nodes; node++) {
    const truth = truthOf(frame, node)
    const opinions = beliefCountsOf(frame, node)
    opinions.forEach((count, belief) => {
      counts[belief] = (counts[belief] as number) + count
      verdicts[classifyBelief(truth, belief)] += count
    })
    // A node that has not joined yet has not failed.
    if (!hasNotJoined(frame, node)) members.push(detectionFromCounts(opinions, node, truth))
  }
  const pairs = counts.reduce((sum, count) => sum + count, 0) - verdicts.none
  const up = members.filter(({ truth }) => truth !== 'down')
  const frozen = up.filter(({ truth }) => truth === 'frozen').length
  const alarms = up.filter(({ truth, detected }) => truth === 'up' && detected > 0)
  const missed = members.filter(
    ({ truth, believers, suspicious }) => truth === 'down' && believers + suspicious > 0,
  )
  const unnoticed = missed.filter(({ node }) => reason[node] !== LEFT).length
  const outdated = [...outOfDate].filter((pair) => isRunning(frame, Math.floor(pair / nodes)))
  const falseAlarms = up.reduce((sum, member) => sum + countGivenUp(member), 0) - outdated.length
  const condition = (): Condition => {
    if (isSplit) return 'split'
    if (falseAlarms > 0) return 'healing'
    if (unnoticed > 0) return 'overlooked'
    if (outdated.length > 0) return 'outOfDate'
    if (alarms.length > 0) return 'suspecting'
    if (missed.length > 0) return 'leaving'
    if (frozen > 0) return 'waiting'
    return verdicts.right === pairs ? 'converged' : 'meeting'
  }
  return {
    up: up.length,
    frozen,
    counts,
    pairs,
    right: verdicts.right,
    silent: members.filter(({ truth }) => truth !== 'up'),
    alarms,
    unnoticed,
    falseAlarms,
    returned: [...new Set(outdated.map((pair) => pair % nodes))],
    condition: up.length > 0 ? condition() : null,
  }
}

/**
 * Returns the only pair of running nodes in which the observer does not know the member; null unless there is
 * exactly one.
 */
export function lastUnknownPair(frame: Frame): readonly [observer: number, member: number] | null {
  const { nodes, beliefs } = frame
  let found: readonly [number, number] | null = null
  for (let pair = 0; pair < beliefs.length; pair++) {
    const [observer, member] = [Math.floor(pair / nodes), pair % nodes]
    const isUnmet = beliefs[pair] === UNKNOWN && observer !== member
    if (!isUnmet || !isRunning(frame, observer) || !isRunning(frame, member)) continue
    // There are thousands while a cluster forms, so stop at the second.
    if (found) return null
    found = [observer, member]
  }
  return found
}

/** Counts the nodes that are up and know any stamp. In the rumour protocol, these are the informed nodes. */
export function informedIn({ nodes, up, stamps }: Frame): number {
  return up.reduce((count, isUp, node) => {
    const list = stamps.subarray(node * nodes, (node + 1) * nodes)
    return count + Number(isUp === 1 && list.some((stamp) => stamp !== ABSENT))
  }, 0)
}

/** An observer's stamp of a member, with its age. */
export interface Trusted {
  readonly observer: number
  readonly subject: number
  readonly age: number
}

/** Returns the oldest stamp on which a running node believes another live, or null. */
export function oldestTrusted(frame: Frame, ageOf: (pair: number) => number): Trusted | null {
  const { nodes, beliefs, stamps } = frame
  let oldest: Trusted | null = null
  for (let observer = 0; observer < nodes; observer++) {
    if (!isRunning(frame, observer)) continue
    for (let subject = 0; subject < nodes; subject++) {
      const pair = observer * nodes + subject
      if (observer === subject || beliefs[pair] !== LIVE || stamps[pair] === ABSENT) continue
      const age = ageOf(pair)
      if (oldest === null || age > oldest.age) oldest = { observer, subject, age }
    }
  }
  return oldest
}
