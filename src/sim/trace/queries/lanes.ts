/**
 * A round as the lanes of a space-time diagram: each node's steps and the messages between them.
 */
import { createRoundIndex, perTrace } from '../derived.ts'
import { readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'

/** One action of a node. */
export interface NodeStep {
  readonly kind: 'up' | 'down' | 'deliver' | 'wake'
  readonly node: number
  readonly tick: number
  /** The index among the round's steps, in trace order. */
  readonly order: number
  /** Why it went down, an index into REASONS; otherwise 0. */
  readonly reason: number
  /** The message that it read, or −1. */
  readonly from: number
  readonly seq: number
  /** How many stamps of other members it learned, or cells of its table a message changed. */
  readonly learned: number
  readonly judged: readonly BeliefChange[]
  readonly sent: readonly Posted[]
}

/** A change in a node's belief about a member. */
interface BeliefChange {
  readonly subject: number
  /** Indexes into BELIEFS. */
  readonly from: number
  readonly to: number
}

interface Posted {
  readonly to: number
  readonly seq: number
  readonly dueTick: number
  /** An index into the protocol's kinds of messages. */
  readonly kind: number
  readonly bytes: number
  readonly isStream: boolean
}

/** A message that did not arrive. */
interface LostMessage {
  readonly tick: number
  readonly from: number
  readonly seq: number
  readonly to: number
  /** An index into REASONS. */
  readonly reason: number
}

/** A fault rescheduled or duplicated an in-flight message. */
interface Rescheduling {
  readonly from: number
  readonly seq: number
  readonly to: number
  /** The new due tick. */
  readonly dueTick: number
}

export interface Lanes {
  readonly steps: readonly NodeStep[]
  readonly losses: readonly LostMessage[]
  readonly diversions: readonly Rescheduling[]
}

/** Identifies a step by its round and its order in it. */
export interface StepId {
  readonly round: number
  readonly order: number
}

/** Returns a round's lanes; empty if it is unsettled or evicted. */
export function lanesOf(trace: Trace, round: number): Lanes {
  return lanes(trace).of(round)
}

const lanes = perTrace((trace) => createRoundIndex(trace, readLanes))

interface OpenStep extends NodeStep {
  learned: number
  readonly judged: BeliefChange[]
  readonly sent: Posted[]
}

function readLanes(words: Uint32Array): Lanes {
  const steps: OpenStep[] = []
  const losses: LostMessage[] = []
  const diversions: Rescheduling[] = []
  const open = (
    kind: NodeStep['kind'],
    tick: number,
    node: number,
    reason = 0,
    from = -1,
    seq = -1,
  ): void => {
    steps.push({ kind, node, tick, order: steps.length, reason, from, seq, learned: 0, judged: [], sent: [] })
  }
  readEvents(words, {
    down: (tick, node, reason) => open('down', tick, node, reason),
    up: (tick, node) => open('up', tick, node),
    wake: (tick, node) => open('wake', tick, node),
    deliver: (tick, from, seq, to) => open('deliver', tick, to, 0, from, seq),
    drop: (tick, from, seq, to, reason) => losses.push({ tick, from, seq, to, reason }),
    moved: (_tick, from, seq, to, dueTick) => diversions.push({ from, seq, to, dueTick }),
    copied: (_tick, from, seq, to, dueTick) => diversions.push({ from, seq, to, dueTick }),
    learn(_tick, observer, subject) {
      const step = steps.at(-1)
      if (step && subject !== observer) step.learned++
    },
    cell() {
      const step = steps.at(-1)
      if (step?.kind === 'deliver') step.learned++
    },
    judge: (_tick, _observer, subject, from, to) => steps.at(-1)?.judged.push({ subject, from, to }),
    send: (_tick, _from, seq, to, dueTick, kind, bytes, isStream) =>
      steps.at(-1)?.sent.push({ to, seq, dueTick, kind, bytes, isStream }),
  })
  return { steps, losses, diversions }
}
