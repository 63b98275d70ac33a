import { originalSeq } from '../message-name.ts'
import type { Trace } from '../trace.ts'
import { type LocatedStep, lanesOf, type NodeStep, type Posted, type StepId } from './lanes.ts'

/** Returns the step with this id, or null. */
export function stepOf(trace: Trace, { round, order }: StepId): NodeStep | null {
  return lanesOf(trace, round).steps[order] ?? null
}

const MAX_SEARCH_ROUNDS = 300

/** Returns the previous or next step on the same lane, or null. */
export function adjacentStep(trace: Trace, { round, order }: StepId, direction: -1 | 1): LocatedStep | null {
  const node = stepOf(trace, { round, order })?.node
  for (let at = round; Math.abs(at - round) < MAX_SEARCH_ROUNDS; at += direction) {
    const { steps } = lanesOf(trace, at)
    const from = at === round ? order + direction : direction > 0 ? 0 : steps.length - 1
    for (let i = from; i >= 0 && i < steps.length; i += direction) {
      const step = steps[i] as NodeStep
      if (step.node === node) return { round: at, order: i, step }
    }
  }
  return null
}

/** Returns a node's step nearest to `tick` and before `beforeTick`, or null. */
export function stepNear(trace: Trace, node: number, tick: number, beforeTick: number): LocatedStep | null {
  const middle = Math.min(Math.floor(tick / trace.ticksPerRound), trace.rounds - 1)
  let best: LocatedStep | null = null
  // A step in an adjacent round may be nearer than one in the same round.
  for (let distance = 0; distance < MAX_SEARCH_ROUNDS && (best === null || distance < 2); distance++)
    for (const round of [middle - distance, middle + distance])
      for (const step of lanesOf(trace, round).steps) {
        if (step.node !== node || step.tick >= beforeTick) continue
        if (best === null || Math.abs(step.tick - tick) < Math.abs(best.step.tick - tick))
          best = { round, order: step.order, step }
      }
  return best
}

/**
 * Finds the sending of the message that a step read, or of its original. Returns null if that is not in
 * memory.
 */
export function sendingOf(
  trace: Trace,
  round: number,
  { from, seq }: NodeStep,
): { readonly tick: number; readonly posted: Posted } | null {
  const original = originalSeq(seq)
  for (let at = round; at >= Math.max(0, round - MAX_SEARCH_ROUNDS); at--)
    for (const step of lanesOf(trace, at).steps) {
      const posted = step.node === from ? step.sent.find((one) => one.seq === original) : undefined
      if (posted) return { tick: step.tick, posted }
    }
  return null
}
