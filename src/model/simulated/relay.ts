/** Reads from the trace why a node sent a list under the relay rule, and what that list was worth to its receiver. */
import { isOriginalSystem } from '../../session/original-system.ts'
import type { Run } from '../../session/session.ts'
import { perObject } from '../../sim/core/per-object.ts'
import type { MessageEntry } from '../../sim/core/records/round-details.ts'
import { scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import { type Act, actsOf } from '../../sim/trace/queries/acts.ts'
import { dueAt, type InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { originalSeq } from '../../sim/trace/reader.ts'

type SentMessage = Pick<InFlightMessage, 'from' | 'seq' | 'kind' | 'sentTick'>

/** Whether the node follows the built-in relay rule. A script may send for any reason. */
export function relays({ schedule: { scenario } }: Run, node: number): boolean {
  return scenario.params.spread === 'relay' && scriptForNode(scenario, node) === undefined
}

function actsAround({ trace }: Run, tick: number): readonly Act[] {
  return actsOf(trace, Math.floor(tick / trace.ticksPerRound))
}

/** Returns the wake or the delivery in which a message was sent; undefined if its round is not in memory. */
function causeOf(run: Run, { from, seq, sentTick }: SentMessage): Act | undefined {
  return actsAround(run, sentTick).find(({ node, sent }) => node === from && sent.includes(originalSeq(seq)))
}

/** Returns the node whose list made the sender relay this message; null if it is not known to be relayed. */
export function relaySourceOf(run: Run, message: SentMessage): number | null {
  if (!relays(run, message.from) || run.protocol.messageKinds[message.kind]?.name !== 'push') return null
  const cause = causeOf(run, message)
  return cause?.kind === 'deliver' ? cause.from : null
}

/**
 * In the original system, returns the article's function that sent a message. Both send the same kind of message,
 * because a kind of its own would change the runs' digests.
 */
export function sendingFunctionOf(run: Run, message: SentMessage | undefined): string | undefined {
  const cause = message && isOriginalSystem(run.schedule.scenario) ? causeOf(run, message) : undefined
  return cause && (cause.kind === 'deliver' ? 'UpdateMemberList' : 'Gossip')
}

const deliveriesIn = perObject(
  (acts: readonly Act[]) =>
    new Map(acts.filter(({ kind }) => kind === 'deliver').map((act) => [`${act.from} ${act.seq}`, act])),
)

/** Returns the members for which the receiver has taken a newer timestamp from a message; none until it has arrived. */
export function learnedFrom(run: Run, flight: InFlightMessage): readonly number[] {
  const delivery = deliveriesIn(actsAround(run, dueAt(flight, run.shownTick))).get(
    `${flight.from} ${flight.seq}`,
  )
  return delivery && delivery.after <= run.shownTick ? delivery.learned : []
}

/**
 * Returns, for each message in flight, the members for which it is the first to bring its receiver a newer timestamp.
 * That follows from their contents, because the round in which they arrive may not have been run yet.
 */
export function newsInFlight(
  { frame: { nodes, stamps }, shownTick }: Run,
  flights: readonly InFlightMessage[],
  contentOf: (flight: InFlightMessage) => readonly MessageEntry[] | null,
): ReadonlyMap<InFlightMessage, readonly number[]> {
  const newest = stamps.slice()
  const news = new Map<InFlightMessage, number[]>()
  for (const flight of flights.toSorted((one, other) => dueAt(one, shownTick) - dueAt(other, shownTick))) {
    const row = flight.to * nodes
    const newer = (contentOf(flight) ?? []).filter(
      ({ member, stamp }) => member !== flight.to && stamp > (newest[row + member] as number),
    )
    for (const { member, stamp } of newer) newest[row + member] = stamp
    news.set(
      flight,
      newer.map(({ member }) => member),
    )
  }
  return news
}
