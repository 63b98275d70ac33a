/** Adapts a step's causal past and future for the diagram. */
import type { Step } from '../../../session/steps/steps.ts'
import { causalConeOf, stepKey } from '../../../sim/trace/queries/causality.ts'
import { lanesOf } from '../../../sim/trace/queries/lanes.ts'
import { messageKey, originalSeq } from '../../../sim/trace/reader.ts'
import type { RoundSpan, Trace } from '../../../sim/trace/trace.ts'
import type { Cone, LaneEvent } from '../../history.ts'

/** Returns the cone of a step's last event; null if that is a message which no node has read. */
export function coneOf(trace: Trace, { happenings }: Step, span: RoundSpan): Cone | null {
  const last = happenings.at(-1) ?? happenings[0]
  const round = Math.floor(last.tick / trace.ticksPerRound)
  const apex = lanesOf(trace, round).steps.find((step) =>
    (['kind', 'node', 'tick', 'from', 'seq'] as const).every((key) => step[key] === last[key]),
  )
  if (!apex) return null
  const { past, future, pastMessages, futureMessages } = causalConeOf(
    trace,
    { round, order: apex.order },
    span,
  )
  const eventsIn = (keys: ReadonlySet<number>): LaneEvent[] =>
    Array.from({ length: span.to - span.from }, (_, at) => span.from + at).flatMap((round) =>
      lanesOf(trace, round).steps.filter(({ order }) => keys.has(stepKey({ round, order }))),
    )
  return {
    past: eventsIn(past),
    future: eventsIn(future),
    sideOf({ from, seq }) {
      const key = messageKey(trace.nodes, from, originalSeq(seq))
      if (pastMessages.has(key)) return 'past'
      return futureMessages.has(key) ? 'future' : null
    },
  }
}
