/**
 * The messages that Lose this message has dropped. The trace records such a loss first in its tick, but its step takes
 * the place of the delivery. Otherwise Next step would repeat the messages that had arrived before it.
 */
import { faultReasonCode } from '../../sim/core/records/event.ts'
import { type Act, actsOf } from '../../sim/trace/queries/acts.ts'
import { dueAt, type InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { truthDuring } from '../../sim/trace/queries/outages.ts'
import type { Trace } from '../../sim/trace/trace.ts'

export const DROP_FAULT = 'drop'
const DROP_REASON = faultReasonCode(DROP_FAULT)

/** Whether the drop fault took a message in the tick in which it was due. */
export function isChosenLoss(flight: InFlightMessage | undefined): boolean {
  return flight?.loss?.reason === DROP_REASON && dueAt(flight, flight.loss.tick + 1) === flight.loss.tick
}

/** Far less than the length of any act, so that the frame is still the one after the act before. */
const LOSS_TICKS = 2 ** -20

/**
 * Returns a round's acts, with each chosen loss just after the act that would have preceded the delivery. If that act
 * ends a round, the loss belongs to the next.
 */
export function actsWithLossesInPlace(
  trace: Trace,
  round: number,
  flightOf: (from: number, seq: number) => InFlightMessage | undefined,
): readonly Act[] {
  const acts = [round - 1, round].flatMap((each) => (each < 0 ? [] : actsOf(trace, each)))
  // At a paused node, the loss takes the place of the wait instead.
  const isMoved = ({ kind, node, tick, from, seq }: Act): boolean =>
    kind === 'drop' && isChosenLoss(flightOf(from, seq)) && truthDuring(trace, node, tick) === 'up'
  const losses = acts.filter(isMoved).sort(byDelivery)
  const inPlace = (loss: Act): Act => {
    const previous = acts.findLast((act) => act.tick === loss.tick && precedes(act, loss)) as Act
    const rank = losses.filter(({ tick }) => tick === loss.tick).indexOf(loss)
    const before = previous.after + rank * LOSS_TICKS
    return { ...loss, before, after: before + LOSS_TICKS }
  }
  const start = round * trace.ticksPerRound
  return acts
    .map((act) => (losses.includes(act) ? inPlace(act) : act))
    .filter(({ after }) => after > start && after <= start + trace.ticksPerRound)
    .sort((a, b) => a.after - b.after)
}

/** A tick begins with its losses and faults. Then each node in turn reads its messages, and runs its timers. */
function precedes(act: Act, loss: Act): boolean {
  if (act.kind === 'deliver') return byDelivery(act, loss) < 0
  return act.kind === 'drop' || act.node < loss.node
}

function byDelivery(a: Act, b: Act): number {
  return a.node - b.node || a.from - b.from || a.seq - b.seq
}
