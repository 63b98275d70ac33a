/** Cluster-wide network faults, and the heal that ends all network faults. */

import { type Fault, FOR_TICKS, fault, NETWORK_CATEGORIES, transportField } from '../core/actions/fault.ts'
import { createRng } from '../core/math/rng.ts'
import { crossesBoundary, percentField, SIDE_FIELD, ticksField, ticksWithin } from './links.ts'

export const NETWORK_FAULTS: readonly Fault[] = [
  // Blocks all traffic between some members and the rest. Two partitions make up to four groups.
  fault({
    kind: 'partition',
    targetKind: 'cluster',
    fields: [SIDE_FIELD, FOR_TICKS, transportField('both')],
    category: 'omission',
    passes: ({ action }, flight) => !crossesBoundary(action, flight),
  }),
  // Ends every network fault.
  fault({
    kind: 'heal',
    targetKind: 'cluster',
    fields: [],
    category: 'recovery',
    ends: (_action, _earlier, of) => NETWORK_CATEGORIES.has(of.category),
  }),
  // Puts some members in a remote region, with high latency to and from the rest.
  fault({
    kind: 'region',
    targetKind: 'cluster',
    fields: [SIDE_FIELD, ticksField('minTicks', 20), ticksField('maxTicks', 30), FOR_TICKS],
    ordered: ['minTicks', 'maxTicks'],
    category: 'delay',
    ticks: ({ action }, flight, rng) => (crossesBoundary(action, flight) ? ticksWithin(action, rng) : null),
    minTicks: ({ minTicks }) => minTicks,
    maxTicks: ({ maxTicks }, max) => Math.max(maxTicks, max),
  }),
  // Cuts a percentage of links one by one, then restores them in another order (FoundationDB's
  // swizzle-clogging, which finds bugs that a clean partition does not). Each link is cut at a random tick in
  // the first half of the duration and restored in the second.
  fault({
    kind: 'swizzle',
    targetKind: 'cluster',
    fields: [percentField(50), { ...FOR_TICKS, default: 200, minimum: 2 }],
    unfolds: true,
    category: 'omission',
    passes({ action: { percent, forTicks }, from, key }, flight) {
      // Key the RNG by link, not by message, so that all messages agree on whether it is cut.
      const [low, high] = flight.from < flight.to ? [flight.from, flight.to] : [flight.to, flight.from]
      const rng = createRng(flight.seed, low, from, 'swizzle', key ^ high)
      if (rng.below(100) >= percent) return true
      const half = Math.floor(forTicks / 2)
      const cutTick = from + rng.below(half)
      const healTick = from + half + rng.below(forTicks - half)
      return flight.sentTick < cutTick || flight.sentTick >= healTick
    },
  }),
]
