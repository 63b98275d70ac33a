/** What parts the cluster's network, and what makes it whole again. */
import { openDice } from '../core/dice.ts'
import { type Fault, FOR_TICKS, fault, transportField } from '../core/fault.ts'
import { crosses, percentField, SIDE_FIELD, ticksField, ticksWithin } from './link-fields.ts'

/** What the faults of the network answer, all of which a healing ends. */
export const LINK_QUESTIONS: ReadonlySet<Fault['question']> = new Set([
  'passage',
  'delay',
  'copies',
  'content',
])

export const NETWORK: readonly Fault[] = [
  // Nothing gets through between some members and the rest. Two partitions at once make up to four groups.
  fault({
    kind: 'partition',
    strikes: 'cluster',
    fields: [SIDE_FIELD, FOR_TICKS, transportField('both')],
    question: 'passage',
    passes: ({ action }, flight) => !crosses(action, flight),
  }),
  // The network is whole again: everything that was wrong with any link ends.
  fault({
    kind: 'heal',
    strikes: 'cluster',
    fields: [],
    question: 'none',
    ends: (_action, _earlier, of) => LINK_QUESTIONS.has(of.question),
  }),
  // Some members stand in a region of their own: messages to and from the rest take long.
  fault({
    kind: 'region',
    strikes: 'cluster',
    fields: [SIDE_FIELD, ticksField('minTicks', 20), ticksField('maxTicks', 30), FOR_TICKS],
    ordered: ['minTicks', 'maxTicks'],
    question: 'delay',
    ticks: ({ action }, flight, dice) => (crosses(action, flight) ? ticksWithin(action, dice) : null),
    least: ({ minTicks }) => minTicks,
    most: ({ maxTicks }, most) => Math.max(maxTicks, most),
  }),
  // Some links in a hundred are cut one by one, and then restored in another order (FoundationDB's swizzle-clogging,
  // which finds what a clean partition does not). Each is cut at a moment of its own in the first half of the time, and
  // restored at one in the second.
  fault({
    kind: 'swizzle',
    strikes: 'cluster',
    fields: [percentField(50), { ...FOR_TICKS, default: 200, minimum: 2 }],
    unfolds: true,
    question: 'passage',
    passes({ action: { percent, forTicks }, from, key }, flight) {
      // The dice are the link's, not the message's: all messages must find it cut, or none.
      const [low, high] = flight.from < flight.to ? [flight.from, flight.to] : [flight.to, flight.from]
      const dice = openDice(flight.seed, low, from, 'swizzle', key ^ high)
      if (dice.below(100) >= percent) return true
      const half = Math.floor(forTicks / 2)
      const cutTick = from + dice.below(half)
      const healTick = from + half + dice.below(forTicks - half)
      return flight.sentTick < cutTick || flight.sentTick >= healTick
    },
  }),
]
