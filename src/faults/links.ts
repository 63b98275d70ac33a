/** Link faults: loss, latency, reordering, duplication, corruption and cuts. */
import { type Fault, FOR_TICKS, fault, memberField, transportField } from '../core/fault.ts'
import { LINK_FIELDS, percentField, ticksField, ticksWithin, usesLink } from './link-fields.ts'

export const LINK_FAULTS: readonly Fault[] = [
  // Drops a percentage of messages. Streams retransmit, so they are only delayed.
  fault({
    kind: 'loss',
    strikes: 'link',
    fields: [...LINK_FIELDS, percentField(10), FOR_TICKS, transportField('datagrams')],
    question: 'passage',
    passes: ({ action }, flight, rng) => !usesLink(action, flight) || rng.below(100) >= action.percent,
  }),
  // Replaces the scenario's latency with a fixed value or a range.
  fault({
    kind: 'latency',
    strikes: 'link',
    fields: [...LINK_FIELDS, ticksField('minTicks', 10), ticksField('maxTicks', 10), FOR_TICKS],
    ordered: ['minTicks', 'maxTicks'],
    question: 'delay',
    ticks: ({ action }, flight, rng) => (usesLink(action, flight) ? ticksWithin(action, rng) : null),
    least: ({ minTicks }) => minTicks,
    most: ({ maxTicks }, max) => Math.max(maxTicks, max),
  }),
  // Gives a percentage of messages a very high latency.
  fault({
    kind: 'spikes',
    strikes: 'link',
    fields: [...LINK_FIELDS, percentField(5), ticksField('ticks', 100), FOR_TICKS],
    question: 'delay',
    ticks: ({ action }, flight, rng) =>
      usesLink(action, flight) && rng.below(100) < action.percent ? action.ticks : null,
    least: ({ ticks }) => ticks,
    most: ({ ticks }, max) => Math.max(ticks, max),
  }),
  // Delays a percentage of datagrams so that later ones overtake them. Streams keep their order.
  fault({
    kind: 'reorder',
    strikes: 'link',
    fields: [...LINK_FIELDS, percentField(25), ticksField('ticks', 20), FOR_TICKS],
    question: 'delay',
    ticks({ action }, flight, rng) {
      if (flight.transport === 'stream' || !usesLink(action, flight)) return null
      if (rng.below(100) >= action.percent) return null
      return flight.ticks + 1 + rng.below(action.ticks)
    },
    // It never lowers the latency.
    least: () => Number.POSITIVE_INFINITY,
    most: ({ ticks }, max) => max + ticks,
  }),
  // Duplicates a percentage of datagrams. The copy has its own latency.
  fault({
    kind: 'duplicates',
    strikes: 'link',
    fields: [...LINK_FIELDS, percentField(10), FOR_TICKS],
    question: 'copies',
    doubles: ({ action }, flight, rng) => usesLink(action, flight) && rng.below(100) < action.percent,
  }),
  // Flips one bit of one stamp in a percentage of datagrams.
  fault({
    kind: 'garble',
    strikes: 'link',
    fields: [...LINK_FIELDS, percentField(1), FOR_TICKS],
    question: 'content',
    garbles: ({ action }, flight, rng) => usesLink(action, flight) && rng.below(100) < action.percent,
  }),
  // Cuts the link between two nodes in both directions.
  fault({
    kind: 'cut',
    strikes: 'link',
    fields: [memberField('from'), memberField('to'), FOR_TICKS, transportField('both')],
    apart: ['from', 'to'],
    question: 'passage',
    passes: ({ action: { from, to } }, flight) =>
      !(flight.from === from && flight.to === to) && !(flight.from === to && flight.to === from),
  }),
  // Cuts one direction only, so the two nodes disagree. No stream can be opened either way.
  fault({
    kind: 'one-way',
    strikes: 'link',
    fields: [memberField('from'), memberField('to'), FOR_TICKS, transportField('both')],
    apart: ['from', 'to'],
    question: 'passage',
    passes: ({ action: { from, to } }, flight) => flight.from !== from || flight.to !== to,
  }),
]
