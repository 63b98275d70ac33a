import { BELIEFS, UNKNOWN } from '../../core/belief.ts'
import { classifyBelief } from '../../core/truth.ts'
import { type Frame, isRunning, truthOf } from '../frame.ts'
import type { ClusterEvent } from './news.ts'
import { beliefCountsOf, type DetectionCounts, detectionFromCounts } from './notice.ts'

export interface EventTally {
  readonly nodes: number
  readonly up: Uint8Array
  readonly frozen: Uint8Array
  readonly beliefs: Uint8Array
  /** By node, then by belief: how many other running nodes hold it. */
  readonly opinions: number[][]
  /** By node: a bit for each stage already reported. */
  readonly reported: Uint8Array
  /** The number of incorrect beliefs among running nodes. */
  wrong: number
  /** Whether the cluster has converged. */
  agreed: boolean
}

/** The stages of failure detection. Each is reported once per outage. */
export const DETECTION_STAGES = ['first-noticed', 'declared', 'all-noticed', 'all-declared'] as const

export type DetectionStage = (typeof DETECTION_STAGES)[number]

const REACHED: Readonly<Record<DetectionStage, (notice: DetectionCounts) => boolean>> = {
  'first-noticed': ({ detected }) => detected > 0,
  declared: ({ declaredDead }) => declaredDead > 0,
  'all-noticed': ({ detected, observers }) => detected > 0 && detected === observers,
  'all-declared': ({ declaredDead, observers }) => declaredDead > 0 && declaredDead === observers,
}

/** Returns a bit for each stage that a node has reached. */
export function stagesOf(tally: EventTally, node: number): number {
  const notice = detectionFromCounts(tally.opinions[node] as number[], node, truthOf(tally, node))
  return DETECTION_STAGES.reduce((bits, stage, at) => bits + (REACHED[stage](notice) ? 1 << at : 0), 0)
}

/** Rebuilds the tally from a frame and the events before it. */
export function tallyOf(
  frame: Pick<Frame, 'up' | 'frozen' | 'beliefs'>,
  events: readonly ClusterEvent[],
): EventTally {
  const nodes = frame.up.length
  const tally: EventTally = {
    nodes,
    up: frame.up.slice(),
    frozen: frame.frozen.slice(),
    beliefs: frame.beliefs.slice(),
    opinions: [],
    reported: new Uint8Array(nodes),
    wrong: 0,
    agreed: false,
  }
  for (const item of events) restoreStages(tally, item)
  recount(tally)
  updateAgreed(tally)
  return tally
}

function restoreStages({ reported }: EventTally, item: ClusterEvent): void {
  if ('stages' in item) reported[item.node] = item.stages
  else if (item.kind !== 'agreed' && item.kind !== 'false-alarm') reported[item.node] = 0
}

/** Records that a process ended, and clears its beliefs. */
export function noteDown(tally: EventTally, node: number): void {
  const { nodes, up, frozen, beliefs } = tally
  up[node] = 0
  frozen[node] = 0
  beliefs.fill(UNKNOWN, node * nodes, (node + 1) * nodes)
  recount(tally)
}

/** Records that a process started. */
export function noteUp(tally: EventTally, node: number): void {
  tally.up[node] = 1
  recount(tally)
}

/** Records that a process was paused or resumed. */
export function noteFrozen(tally: EventTally, node: number, isFrozen: boolean): void {
  tally.frozen[node] = isFrozen ? 1 : 0
  recount(tally)
}

/** Records a change in an observer's belief about a node. */
export function noteBelief(
  tally: EventTally,
  observer: number,
  node: number,
  from: number,
  to: number,
): void {
  tally.beliefs[observer * tally.nodes + node] = to
  // A process that is paused as it starts reports its initial beliefs, which do not count yet.
  if (observer === node || !isRunning(tally, observer)) return
  const opinions = tally.opinions[node] as number[]
  opinions[from] = (opinions[from] as number) - 1
  opinions[to] = (opinions[to] as number) + 1
  tally.wrong += wrongCount(tally, node, to) - wrongCount(tally, node, from)
}

/** Updates `agreed`. Returns whether convergence began or ended, or null if nothing changed. */
export function updateAgreed(tally: EventTally): 'begun' | 'over' | null {
  const before = tally.agreed
  tally.agreed =
    tally.wrong === 0 && !tally.frozen.includes(1) && tally.up.some((_, node) => isRunning(tally, node))
  if (tally.agreed === before) return null
  return tally.agreed ? 'begun' : 'over'
}

/** Returns the belief that all other running nodes hold about a node, or null if they differ. */
export function sharedBelief({ opinions }: EventTally, node: number): number | null {
  const held = BELIEFS.flatMap((_, belief) => ((opinions[node]?.[belief] ?? 0) > 0 ? [belief] : []))
  return held.length === 1 ? (held[0] ?? null) : null
}

/** Returns 1 for an incorrect belief and 0 otherwise. */
function wrongCount(tally: EventTally, node: number, belief: number): number {
  const verdict = classifyBelief(truthOf(tally, node), belief)
  return verdict === 'right' || verdict === 'none' ? 0 : 1
}

function recount(tally: EventTally): void {
  const { nodes, opinions } = tally
  tally.wrong = 0
  for (let node = 0; node < nodes; node++) {
    const held = beliefCountsOf(tally, node)
    opinions[node] = held
    held.forEach((count, belief) => {
      tally.wrong += count * wrongCount(tally, node, belief)
    })
  }
}
