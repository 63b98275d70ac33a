/** Clock faults. A node has a wall clock, which can be set, and a monotonic clock, which can only drift. */
import { type Fault, FOR_TICKS, fault, NODE_FIELD } from '../core/actions/fault.ts'
import { number } from '../core/parameters/parameter.ts'

const MAX_OFFSET_MS = 1_000_000_000

export const CLOCK_FAULTS: readonly Fault[] = [
  // Sets the wall clock ahead of the true time, or behind it if negative.
  fault({
    kind: 'offset',
    targetKind: 'node',
    fields: [
      NODE_FIELD,
      number('aheadMs', { unit: 'ms', default: 6000, minimum: -MAX_OFFSET_MS, maximum: MAX_OFFSET_MS }),
      FOR_TICKS,
    ],
    category: 'clock',
    node: ({ node }) => node,
    aheadMs: ({ aheadMs }) => aheadMs,
  }),
  // Makes both clocks run fast, or slow if negative, in parts per thousand.
  fault({
    kind: 'drift',
    targetKind: 'node',
    fields: [
      NODE_FIELD,
      number('ppt', { unit: 'ppt', default: 100, minimum: -1000, maximum: 10_000 }),
      FOR_TICKS,
    ],
    category: 'clock',
    node: ({ node }) => node,
    aheadMs: ({ ppt }, elapsedMs) => Math.floor((ppt * elapsedMs) / 1000),
    drift: ({ ppt }) => ppt,
  }),
  // Corrects the wall clock, as NTP would, and ends the node's clock faults.
  fault({
    kind: 'sync',
    targetKind: 'node',
    fields: [NODE_FIELD],
    category: 'recovery',
    ends: ({ node }, earlier, of) => of.category === 'clock' && earlier.node === node,
  }),
]
