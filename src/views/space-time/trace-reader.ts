/** Memoised trace queries for the part of the run in the viewport. */
import type { Run } from '../../session/session.ts'
import { type CausalCone, causalConeOf } from '../../sim/trace/queries/causality.ts'
import { type InfectionInterval, infectionIntervalsOf } from '../../sim/trace/queries/infection.ts'
import type { StepId } from '../../sim/trace/queries/lanes.ts'
import type { ComparedRun } from '../compared-run.ts'
import { createPartitionCheck } from '../events/partition-check.ts'
import { furthestTickShown } from '../events/seen-events.ts'
import { type DiagramContent, diagramContent } from './content.ts'
import type { DiagramViewport } from './layout.ts'
import { type EventMark, laneMarks } from './marks.ts'

export interface TraceReader {
  /** Returns the viewport's content, as the same object while it is unchanged. */
  contentIn(pane: DiagramViewport): VisibleContent
  /**
   * Returns a step's causal past and future within the viewport, as the same object while it is unchanged.
   */
  coneIn(pane: DiagramViewport, step: StepId): CausalCone
  /** Returns the intervals during which each node had the followed stamp, or null if none is followed. */
  infectionIntervals(): readonly InfectionInterval[] | null
}

export interface VisibleContent {
  readonly content: DiagramContent
  readonly marks: readonly EventMark[]
}

/** `beside` is the other run of a comparison, if any. */
export function createTraceReader(run: Run, beside: ComparedRun | null): TraceReader {
  /** Changes whenever a round of either trace is settled or re-settled. */
  const traceKey = (): string => [run, ...(beside ? [beside.run] : [])].map(digestOf).join()
  const readContent = memoizeLast((pane: DiagramViewport): VisibleContent => {
    const { trace, events, schedule } = run
    const toTick = pane.fromTick + pane.spanTicks
    const content = diagramContent({
      trace,
      events,
      fromTick: pane.fromTick,
      toTick,
      flightRounds: schedule.flightRounds,
    })
    return { content, marks: laneMarks(content, createPartitionCheck(run)) }
  })
  const readCone = memoizeLast((step: StepId, from: number, to: number) =>
    causalConeOf(run.trace, step, { from, to }),
  )

  return {
    contentIn(pane) {
      const key = `${pane.fromTick} ${pane.spanTicks} ${traceKey()} ${run.events.length}`
      return readContent(key, pane)
    },
    coneIn({ fromTick, spanTicks }, step) {
      const { ticksPerRound } = run.trace
      const from = Math.max(0, Math.floor(fromTick / ticksPerRound))
      // Do not reveal steps beyond the furthest tick shown, not even as a count.
      const seenTick = Math.min(fromTick + spanTicks, furthestTickShown(run))
      const to = Math.ceil(seenTick / ticksPerRound)
      return readCone(`${step.round} ${step.order} ${from} ${to} ${traceKey()}`, step, from, to)
    },
    infectionIntervals() {
      const { followed } = run.viewState.get()
      const { trace } = run
      return (
        followed &&
        infectionIntervalsOf(trace, followed.member, followed.stamp, trace.rounds * trace.ticksPerRound)
      )
    },
  }
}

function digestOf({ trace }: Run): string {
  const { high, low } = trace.digestAt(trace.rounds * trace.ticksPerRound)
  return `${trace.nodes} ${trace.rounds} ${high} ${low}`
}

/** Caches the last result while the key stays the same. */
function memoizeLast<Args extends readonly unknown[], Value>(
  read: (...args: Args) => Value,
): (key: string, ...args: Args) => Value {
  let last: { readonly key: string; readonly answer: Value } | null = null
  return (key, ...args) => {
    if (last?.key !== key) last = { key, answer: read(...args) }
    return last.answer
  }
}
