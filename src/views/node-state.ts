/** The faults that affect a running node: clock skew, slowdown and partitions. */
import { clockAt, type Pace } from '../core/clock.ts'
import type { Messages } from '../locales/index.ts'
import type { Run } from '../run/run.ts'
import { NO_SIDE } from '../trace/questions/sides.ts'
import { paceOf, truthInWords } from './moment.ts'
import { trueSides } from './sides.ts'

/** Returns how far a node's clock is ahead of true time, in ms. Negative if it is behind. */
export function aheadMsOf(run: Run, node: number, timeBase: Pace = paceOf(run)): number {
  const tick = Math.floor(run.frame.tick)
  return run.plan.clockOf(node).at(tick) - clockAt(tick, timeBase)
}

/** Describes a node's actual state and the faults that affect it. */
export function stateInWords(run: Run, node: number, words: Messages): string {
  const { clock, slow } = signsOf(run, node, words)
  const { signs } = words.graph
  const parts = [truthInWords(run.frame, node, paceOf(run), words)]
  if (clock) parts.push(signs.clock(clock))
  if (slow) parts.push(signs.slow(slow))
  const cutOff = cutOffFrom(run, node)
  if (cutOff > 0) parts.push(signs.cutOff(cutOff))
  return parts.join(', ')
}

/** Counts the running nodes that a partition separates from this one. */
export function cutOffFrom(run: Run, node: number): number {
  const sides = trueSides(run)
  if (sides[node] === NO_SIDE) return 0
  return sides.reduce((count, side) => count + Number(side !== NO_SIDE && side !== sides[node]), 0)
}

/** The short badges shown next to a node. Null where one does not apply. */
export interface Signs {
  readonly clock: string | null
  readonly slow: string | null
  /** In a comparison, how many observers have a different belief about the node in the other run. */
  readonly different?: string | null | undefined
}

/** Returns the clock skew and slowdown badges of a node. */
export function signsOf(run: Run, node: number, { graph }: Messages): Signs {
  if (run.frame.up[node] !== 1) return { clock: null, slow: null }
  const aheadMs = aheadMsOf(run, node)
  const every = strideOf(run, node)
  return {
    clock: aheadMs === 0 ? null : graph.signs.ahead(aheadMs),
    slow: every === 1 ? null : graph.signs.every(every),
  }
}

/** Returns n if the node runs on one tick in n, so 1 at normal speed. */
export function strideOf(run: Run, node: number): number {
  const { tick } = run.frame
  let every = 1
  for (const { fault, action, from, until } of run.plan.activeFaults)
    if (fault.question === 'pace' && fault.node(action) === node && from <= tick && tick < until)
      every = Math.max(every, fault.every(action))
  return every
}
