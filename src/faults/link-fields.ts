/** Fields shared by the network faults, and tests for the messages that they affect. */
import type { Rng } from '../core/dice.ts'
import type { SentMessage } from '../core/fault.ts'
import { inMemberSet } from '../core/members.ts'
import { memberSet, type NumberParameter, number, type ParameterValues } from '../core/parameter.ts'

/** The affected senders and receivers. Both default to all members. */
export const LINK_FIELDS = [memberSet('from'), memberSet('to')]

/** One side of a partition: some members, but not all. */
export const SIDE_FIELD = memberSet('members', true)

/** The percentage of messages affected. */
export function percentField(defaultValue: number): NumberParameter<'percent'> {
  return number('percent', { unit: 'percent', default: defaultValue, minimum: 0, maximum: 100 })
}

/** A latency or delay, in ticks. */
export function ticksField<Name extends string>(
  name: Name,
  defaultValue: number,
  minimum = 1,
): NumberParameter<Name> {
  return number(name, { unit: 'ticks', default: defaultValue, minimum, maximum: 1000 })
}

/** Whether the message travels on one of the action's links. */
export function usesLink({ from, to }: ParameterValues<typeof LINK_FIELDS>, flight: SentMessage): boolean {
  return inMemberSet(from, flight.from) && inMemberSet(to, flight.to)
}

/** Whether the message crosses between the action's members and the rest. */
export function crossesBoundary({ members }: { readonly members: string }, flight: SentMessage): boolean {
  return inMemberSet(members, flight.from) !== inMemberSet(members, flight.to)
}

/** Draws ticks from an inclusive range. A range of one value does not consume a random number. */
export function ticksWithin(
  { minTicks, maxTicks }: { readonly minTicks: number; readonly maxTicks: number },
  rng: Rng,
): number {
  return maxTicks === minTicks ? minTicks : minTicks + rng.below(maxTicks - minTicks + 1)
}
