import { perTrace } from '../derived.ts'
import { type StepKind, stepListener } from '../position.ts'
import { readEvents, type WordSpan } from '../reader.ts'
import { createRoundIndex } from '../round-index.ts'
import type { Trace } from '../trace.ts'

/** The words of one step of a node. */
export interface StepSpan extends WordSpan {
  /** Whether the step starts or ends a process. */
  readonly isBound: boolean
}

/** Returns a node's steps in a round; none if the round is not in memory. */
export function nodeStepsOf(trace: Trace, round: number, node: number): readonly StepSpan[] {
  return stepIndex(trace).of(round)[node] ?? []
}

const stepIndex = perTrace((trace) => createRoundIndex(trace, (words) => readSteps(words, trace.nodes)))

interface OpenStep extends StepSpan {
  end: number
}

function readSteps(words: Uint32Array, nodes: number): readonly (readonly StepSpan[])[] {
  const byNode: OpenStep[][] = Array.from({ length: nodes }, () => [])
  let last: OpenStep | null = null
  const begin = (kind: StepKind, tick: number, node: number, start: number): void => {
    if (last !== null) last.end = start
    last = { start, end: words.length, tick, isBound: kind === 'up' || kind === 'down' }
    // Drops and pauses are not the node's own actions.
    if (kind !== 'drop' && kind !== 'pause') byNode[node]?.push(last)
  }
  readEvents(words, stepListener(begin))
  return byNode
}
