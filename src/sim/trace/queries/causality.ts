/**
 * Happened-before (Lamport 1978). A step follows the earlier steps of its process, and the sending of every
 * message that the process has read. A restart loses all state, so each life of a node counts as a separate
 * process.
 */
import { messageKey, originalSeq } from '../reader.ts'
import type { RoundSpan, Trace } from '../trace.ts'
import { lanesOf, type NodeStep, type StepId } from './lanes.ts'

/** The causal past and future of a step, within a range of rounds. */
export interface CausalCone {
  /** Steps by `stepKey`, excluding the selected one. */
  readonly past: ReadonlySet<number>
  readonly future: ReadonlySet<number>
  /** The messages on those causal paths, by `messageKey`. */
  readonly pastMessages: ReadonlySet<number>
  readonly futureMessages: ReadonlySet<number>
}

const MAX_STEPS = 0x1000000

/** Combines a step's round and order into one key. */
export function stepKey({ round, order }: StepId): number {
  return round * MAX_STEPS + order
}

/**
 * Returns the causal cone of an existing step over `span` and the rounds in between, as far as they are in
 * memory.
 */
export function causalConeOf(trace: Trace, selected: StepId, span: RoundSpan): CausalCone {
  const past = pastOf(trace, selected, Math.min(span.from, selected.round))
  const future = futureOf(trace, selected, Math.max(span.to, selected.round + 1))
  return {
    past: past.steps,
    pastMessages: past.messages,
    future: future.steps,
    futureMessages: future.messages,
  }
}

interface HalfCone {
  readonly steps: Set<number>
  readonly messages: Set<number>
}

/** Walks backwards, tracking the nodes and messages in the causal past. */
function pastOf(trace: Trace, selected: StepId, from: number): HalfCone {
  const steps = new Set<number>()
  const messages = new Set<number>()
  /** By node: whether the earlier steps of its current life are in the causal past. */
  const wanted = new Uint8Array(trace.nodes)
  for (let round = selected.round; round >= from; round--) {
    const all = lanesOf(trace, round).steps
    const last = round === selected.round ? selected.order : all.length - 1
    for (let order = last; order >= 0; order--) {
      const step = all[order] as NodeStep
      const isSelected = round === selected.round && order === selected.order
      if (step.sent.some(({ seq }) => messages.has(messageKey(trace.nodes, step.node, seq))))
        wanted[step.node] = 1
      if (!isSelected && wanted[step.node] !== 1) continue
      if (!isSelected) steps.add(stepKey({ round, order }))
      if (step.kind === 'deliver') messages.add(messageKey(trace.nodes, step.from, originalSeq(step.seq)))
      wanted[step.node] = step.kind === 'up' ? 0 : 1
    }
  }
  return { steps, messages }
}

/** Walks forwards, tracking the nodes and messages in the causal future. */
function futureOf(trace: Trace, selected: StepId, to: number): HalfCone {
  const steps = new Set<number>()
  const messages = new Set<number>()
  const knows = new Uint8Array(trace.nodes)
  for (let round = selected.round; round < to; round++) {
    const all = lanesOf(trace, round).steps
    for (let order = round === selected.round ? selected.order : 0; order < all.length; order++) {
      const step = all[order] as NodeStep
      const isSelected = round === selected.round && order === selected.order
      if (step.kind === 'up' && !isSelected) knows[step.node] = 0
      if (step.kind === 'deliver' && messages.has(messageKey(trace.nodes, step.from, originalSeq(step.seq))))
        knows[step.node] = 1
      if (!isSelected && knows[step.node] !== 1) continue
      if (!isSelected) steps.add(stepKey({ round, order }))
      knows[step.node] = step.kind === 'down' ? 0 : 1
      for (const { seq } of step.sent) messages.add(messageKey(trace.nodes, step.node, originalSeq(seq)))
    }
  }
  return { steps, messages }
}
