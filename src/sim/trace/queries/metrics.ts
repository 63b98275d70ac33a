/** Measures how accurate the nodes' beliefs are, over all pairs of a running observer and another node. */
import { ABSENT, BELIEFS, LIVE, UNKNOWN } from '../../core/belief.ts'
import { classifyBelief, type Verdict } from '../../core/truth.ts'
import { type Frame, isRunning, truthOf } from '../frame.ts'
import { beliefCountsOf, type DetectionCounts, detectionFromCounts, hasNotJoined } from './detection.ts'
import { believedSidesOf, NO_SIDE, sideSizes } from './sides.ts'

/**
 * The cluster's condition, from best to worst:
 * - converged: no link is cut, no node is paused, and all beliefs are correct (the `agreed` event);
 * - waiting: all beliefs are correct, but a paused node may or may not resume;
 * - split: the nodes that are up form several sides, by cut links or by their beliefs;
 * - healing: there is one side, but false positives remain;
 * - overlooked: a down or paused node is believed live, or a down node is only suspected;
 * - meeting: no belief is wrong, but some node does not know all that are up.
 */
export type Condition = 'converged' | 'waiting' | 'split' | 'healing' | 'overlooked' | 'meeting'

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
  /** The running nodes with false positives against them, other than across a cut. */
  readonly alarms: readonly DetectionCounts[]
  /** The down nodes that some believe live or only suspect, and nobody has given up. */
  readonly unnoticed: number
  /** The false positive pairs that no cut explains. */
  readonly falseAlarms: number
  /** The false positive pairs across a cut. */
  readonly acrossCut: number
  /** Null while no node is running. */
  readonly condition: Condition | null
}

/** Computes a frame's metrics. `cut` gives each node's side if links are cut. */
export function metricsOf(frame: Frame, cut: Int32Array | null = null): Metrics {
  const counts: number[] = BELIEFS.map(() => 0)
  const verdicts: Record<Verdict, number> = { right: 0, behind: 0, 'false-alarm': 0, none: 0 }
  const silent: DetectionCounts[] = []
  const alarms: DetectionCounts[] = []
  let [up, frozen, unnoticed, unawareCount, acrossCut] = [0, 0, 0, 0, 0]
  for (let node = 0; node < frame.nodes; node++) {
    const truth = truthOf(frame, node)
    const opinions = beliefCountsOf(frame, node)
    opinions.forEach((count, belief) => {
      counts[belief] = (counts[belief] as number) + count
      verdicts[classifyBelief(truth, belief)] += count
    })
    const notice = detectionFromCounts(opinions, node, truth)
    if (truth !== 'down') {
      up++
      unawareCount += notice.unaware
    }
    if (truth === 'frozen') frozen++
    const cutOff = cut === null ? 0 : falsePositivesAcrossCut(frame, cut, node)
    acrossCut += cutOff
    if (truth === 'up' && notice.detected > cutOff) alarms.push(notice)
    // A node that has not joined yet has not failed.
    if (truth !== 'up' && !hasNotJoined(frame, node)) silent.push(notice)
    const { believers, suspicious, detected } = notice
    if (truth === 'down' && believers + suspicious > 0 && detected === suspicious) unnoticed++
  }
  const pairs = counts.reduce((sum, count) => sum + count, 0) - verdicts.none
  const falseAlarms = verdicts['false-alarm'] - acrossCut
  const somebodyRuns = frame.up.some((_, node) => isRunning(frame, node))
  const condition = (): Condition => {
    if (cut !== null) return 'split'
    if (verdicts.right === pairs) return frozen > 0 ? 'waiting' : 'converged'
    if (sideSizes(believedSidesOf(frame)).length > 1) return 'split'
    if (falseAlarms > 0) return 'healing'
    return verdicts.behind > unawareCount ? 'overlooked' : 'meeting'
  }
  return {
    up,
    frozen,
    counts,
    pairs,
    right: verdicts.right,
    silent,
    alarms,
    unnoticed,
    falseAlarms,
    acrossCut,
    condition: somebodyRuns ? condition() : null,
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

/** Counts the running nodes on other sides of the cut that hold a false positive about `node`. */
function falsePositivesAcrossCut(frame: Frame, cut: Int32Array, node: number): number {
  const truth = truthOf(frame, node)
  let count = 0
  for (let observer = 0; observer < frame.nodes; observer++) {
    const belief = frame.beliefs[observer * frame.nodes + node] as number
    if (cut[observer] === cut[node] || cut[node] === NO_SIDE || !isRunning(frame, observer)) continue
    if (classifyBelief(truth, belief) === 'false-alarm') count++
  }
  return count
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
