/** Finds the reply to the request that a step delivers. Other messages may arrive first, so it is not always the next step. */
import { actsOf } from '../../sim/trace/queries/acts.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { messagesSentBetween } from '../../sim/trace/queries/sent-messages.ts'
import type { Cursor } from '../player/cursor.ts'
import type { StepSource } from './happenings.ts'
import { type Step, stepsOf } from './steps.ts'

/** A reply that a fault holds up for longer is not waited for. */
const MAX_SEARCH_ROUNDS = 64

/** Returns null unless the step is one request, whose reply has set out. */
export function replyTo({ trace, protocol }: StepSource, step: Step): InFlightMessage | null {
  const [{ kind, node, from, tick, flight, after }, another] = step.happenings
  const shapeOf = (message?: InFlightMessage) => protocol.messageKinds[message?.kind ?? -1]?.shape
  if (another || kind !== 'deliver' || shapeOf(flight) !== 'ask') return null
  const round = Math.floor(tick / trace.ticksPerRound)
  const sent = actsOf(trace, round).find((act) => act.after === after)?.sent ?? []
  const reply = messagesSentBetween(trace, round, round).find(
    (each) => each.from === node && each.to === from && sent.includes(each.seq) && shapeOf(each) === 'answer',
  )
  return reply && reply.loss?.tick !== tick ? reply : null
}

/** Returns the position just after a message has arrived or been lost; null if that is not near. */
export async function arrivalOf(
  { recording }: Cursor,
  source: StepSource,
  { from, seq, sentTick }: InFlightMessage,
  isWanted: () => boolean,
): Promise<number | null> {
  const first = Math.floor(sentTick / source.trace.ticksPerRound)
  for (let round = first; round < first + MAX_SEARCH_ROUNDS; round++) {
    await recording.settle(round + 1)
    await recording.ensureInMemory(round, isWanted)
    if (!isWanted()) return null
    const step = stepsOf(source, round, null).find(({ happenings }) =>
      happenings.some((happening) => happening.from === from && happening.seq === seq),
    )
    if (step) return step.after
  }
  return null
}
