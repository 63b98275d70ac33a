/** What has to be known to tell news: what each node is, what the others believe of it, and which news were told. */
import { BELIEFS, UNKNOWN } from '../../core/belief.ts'
import { verdictOn } from '../../core/truth.ts'
import { type Frame, isRunning, truthOf } from '../frame.ts'
import type { News } from './news.ts'
import { type Notice, noticeIn, opinionsOf } from './notice.ts'

export interface NewsTally {
  readonly nodes: number
  readonly up: Uint8Array
  readonly frozen: Uint8Array
  readonly beliefs: Uint8Array
  /** By node: how many of the others that run hold each belief of it. */
  readonly opinions: number[][]
  /** By node: which stages were told of it, a bit for each. */
  readonly told: Uint8Array
  /** How many beliefs of nodes that run are not right, where there is something to believe. */
  wrong: number
  /** Whether the cluster has converged. */
  agreed: boolean
}

/** How far it has come that a node is doubted. Each stage is told once while the node is down or frozen. */
export const STAGES = ['first-noticed', 'declared', 'all-noticed', 'all-declared'] as const

export type DoubtStage = (typeof STAGES)[number]

const REACHED: Readonly<Record<DoubtStage, (notice: Notice) => boolean>> = {
  'first-noticed': ({ noticed }) => noticed > 0,
  declared: ({ givenUp }) => givenUp > 0,
  'all-noticed': ({ noticed, observers }) => noticed > 0 && noticed === observers,
  'all-declared': ({ givenUp, observers }) => givenUp > 0 && givenUp === observers,
}

/** The stages that a node has reached, a bit for each. */
export function stagesOf(tally: NewsTally, node: number): number {
  const notice = noticeIn(tally.opinions[node] as number[], node, truthOf(tally, node))
  return STAGES.reduce((bits, stage, at) => bits + (REACHED[stage](notice) ? 1 << at : 0), 0)
}

/** The tally at a frame, after all that was said up to there. */
export function tallyOf(frame: Pick<Frame, 'up' | 'frozen' | 'beliefs'>, news: readonly News[]): NewsTally {
  const nodes = frame.up.length
  const tally: NewsTally = {
    nodes,
    up: frame.up.slice(),
    frozen: frame.frozen.slice(),
    beliefs: frame.beliefs.slice(),
    opinions: [],
    told: new Uint8Array(nodes),
    wrong: 0,
    agreed: false,
  }
  for (const item of news) noteSaid(tally, item)
  recount(tally)
  updateAgreed(tally)
  return tally
}

function noteSaid({ told }: NewsTally, item: News): void {
  if ('stages' in item) told[item.node] = item.stages
  else if (item.kind !== 'agreed' && item.kind !== 'false-alarm') told[item.node] = 0
}

/** Notes that a process ended: it believes nothing any more. */
export function noteDown(tally: NewsTally, node: number): void {
  const { nodes, up, frozen, beliefs } = tally
  up[node] = 0
  frozen[node] = 0
  beliefs.fill(UNKNOWN, node * nodes, (node + 1) * nodes)
  recount(tally)
}

/** Notes that a process is there. */
export function noteUp(tally: NewsTally, node: number): void {
  tally.up[node] = 1
  recount(tally)
}

/** Notes that a process stands still, or goes on. */
export function noteFrozen(tally: NewsTally, node: number, isFrozen: boolean): void {
  tally.frozen[node] = isFrozen ? 1 : 0
  recount(tally)
}

/** Notes that an observer has come to believe something else of a node. */
export function noteBelief(tally: NewsTally, observer: number, node: number, from: number, to: number): void {
  tally.beliefs[observer * tally.nodes + node] = to
  // A process that is frozen as it starts looks around once, and its beliefs do not count yet.
  if (observer === node || !isRunning(tally, observer)) return
  const opinions = tally.opinions[node] as number[]
  opinions[from] = (opinions[from] as number) - 1
  opinions[to] = (opinions[to] as number) + 1
  tally.wrong += isOff(tally, node, to) - isOff(tally, node, from)
}

/** Looks whether the cluster has converged now; answers whether that has begun or is over, and null when it is as it was. */
export function updateAgreed(tally: NewsTally): 'begun' | 'over' | null {
  const before = tally.agreed
  tally.agreed =
    tally.wrong === 0 && !tally.frozen.includes(1) && tally.up.some((_, node) => isRunning(tally, node))
  if (tally.agreed === before) return null
  return tally.agreed ? 'begun' : 'over'
}

/** The one belief that all others hold of a node; null where they differ. */
export function sharedBelief({ opinions }: NewsTally, node: number): number | null {
  const held = BELIEFS.flatMap((_, belief) => ((opinions[node]?.[belief] ?? 0) > 0 ? [belief] : []))
  return held.length === 1 ? (held[0] ?? null) : null
}

/** 1 for a belief that is not right, 0 for one that is. */
function isOff(tally: NewsTally, node: number, belief: number): number {
  const verdict = verdictOn(truthOf(tally, node), belief)
  return verdict === 'right' || verdict === 'none' ? 0 : 1
}

function recount(tally: NewsTally): void {
  const { nodes, opinions } = tally
  tally.wrong = 0
  for (let node = 0; node < nodes; node++) {
    const held = opinionsOf(tally, node)
    opinions[node] = held
    held.forEach((count, belief) => {
      tally.wrong += count * isOff(tally, node, belief)
    })
  }
}
