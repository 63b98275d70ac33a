/**
 * Link faults (loss, latency, reordering, duplication, corruption and cuts), and the fields and helpers that
 * all network faults share.
 */

import {
  type Fault,
  FOR_TICKS,
  fault,
  memberField,
  NODE_FIELD,
  type SentMessage,
  transportField,
} from '../core/actions/fault.ts'
import { LOSS } from '../core/actions/steady-loss.ts'
import type { Rng } from '../core/math/rng.ts'
import { inMemberSet } from '../core/members/member-set.ts'
import {
  memberSet,
  type NumberParameter,
  number,
  type ParameterValues,
} from '../core/parameters/parameter.ts'

// Fields shared by the network faults, and tests for the messages that they affect.

/** The affected senders and receivers. Both default to all members. */
const LINK_FIELDS = [memberSet('from'), memberSet('to')]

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
function usesLink({ from, to }: ParameterValues<typeof LINK_FIELDS>, flight: SentMessage): boolean {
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

/**
 * Draws whether a message is lost. The hundredths take a second draw only where they decide, because a stream's
 * retransmissions share the RNG, and another draw would change the published runs with a whole percentage.
 */
function isLost(percent: number, rng: Rng): boolean {
  const whole = Math.floor(percent)
  const drawn = rng.below(100)
  if (drawn !== whole || percent === whole) return drawn < whole
  return rng.below(100) < Math.round(100 * (percent - whole))
}

export const LINK_FAULTS: readonly Fault[] = [
  // Drops a percentage of messages. Streams retransmit, so they are only delayed.
  fault({
    kind: 'loss',
    targetKind: 'link',
    fields: [
      ...LINK_FIELDS,
      { ...percentField(10), decimals: LOSS.decimals },
      FOR_TICKS,
      transportField('datagrams'),
    ],
    category: 'omission',
    passes: ({ action }, flight, rng) => !usesLink(action, flight) || !isLost(action.percent, rng),
  }),
  // Replaces the scenario's latency with a fixed value or a range.
  fault({
    kind: 'latency',
    targetKind: 'link',
    fields: [...LINK_FIELDS, ticksField('minTicks', 10), ticksField('maxTicks', 10), FOR_TICKS],
    ordered: ['minTicks', 'maxTicks'],
    category: 'delay',
    ticks: ({ action }, flight, rng) => (usesLink(action, flight) ? ticksWithin(action, rng) : null),
    minTicks: ({ minTicks }) => minTicks,
    maxTicks: ({ maxTicks }, max) => Math.max(maxTicks, max),
  }),
  // Gives a percentage of messages a very high latency.
  fault({
    kind: 'spikes',
    targetKind: 'link',
    fields: [...LINK_FIELDS, percentField(5), ticksField('ticks', 100), FOR_TICKS],
    category: 'delay',
    ticks: ({ action }, flight, rng) =>
      usesLink(action, flight) && rng.below(100) < action.percent ? action.ticks : null,
    minTicks: ({ ticks }) => ticks,
    maxTicks: ({ ticks }, max) => Math.max(ticks, max),
  }),
  // Delays a percentage of datagrams so that later ones overtake them. Streams keep their order.
  fault({
    kind: 'reorder',
    targetKind: 'link',
    fields: [...LINK_FIELDS, percentField(25), ticksField('ticks', 20), FOR_TICKS],
    category: 'delay',
    ticks({ action }, flight, rng) {
      if (flight.transport === 'stream' || !usesLink(action, flight)) return null
      if (rng.below(100) >= action.percent) return null
      return flight.ticks + 1 + rng.below(action.ticks)
    },
    // It never lowers the latency.
    minTicks: () => Number.POSITIVE_INFINITY,
    maxTicks: ({ ticks }, max) => max + ticks,
  }),
  // Duplicates a percentage of datagrams. The copy has its own latency.
  fault({
    kind: 'duplicates',
    targetKind: 'link',
    fields: [...LINK_FIELDS, percentField(10), FOR_TICKS],
    category: 'duplication',
    doubles: ({ action }, flight, rng) => usesLink(action, flight) && rng.below(100) < action.percent,
  }),
  // Flips one bit of one stamp in a percentage of datagrams.
  fault({
    kind: 'garble',
    targetKind: 'link',
    fields: [...LINK_FIELDS, percentField(1), FOR_TICKS],
    category: 'corruption',
    garbles: ({ action }, flight, rng) => usesLink(action, flight) && rng.below(100) < action.percent,
  }),
  // Cuts the link between two nodes in both directions.
  fault({
    kind: 'cut',
    targetKind: 'link',
    fields: [memberField('from'), memberField('to'), FOR_TICKS, transportField('both')],
    apart: ['from', 'to'],
    category: 'omission',
    passes: ({ action: { from, to } }, flight) =>
      !(flight.from === from && flight.to === to) && !(flight.from === to && flight.to === from),
  }),
  // Cuts one direction only, so the two nodes disagree. No stream can be opened either way.
  fault({
    kind: 'one-way',
    targetKind: 'link',
    fields: [memberField('from'), memberField('to'), FOR_TICKS, transportField('both')],
    apart: ['from', 'to'],
    category: 'omission',
    passes: ({ action: { from, to } }, flight) => flight.from !== from || flight.to !== to,
  }),
  // Puts a node behind a firewall or NAT: it gets the replies to what it sends, and nothing else.
  fault({
    kind: 'firewall',
    targetKind: 'node',
    fields: [NODE_FIELD, FOR_TICKS, transportField('both')],
    category: 'omission',
    passes: ({ action }, flight) => flight.to !== action.node || flight.isSolicited === true,
  }),
]
