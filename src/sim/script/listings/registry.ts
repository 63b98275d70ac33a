/**
 * The protocol listings. Each is a script in the teaching language that produces the same trace as the
 * built-in protocol. A function's comment is on its first line, which stays visible when the function is folded.
 */
import type { Params } from '../../core/parameters/parameter.ts'
import type { Scenario } from '../../core/scenario.ts'
import type { Variation } from '../../core/scenario-variation.ts'
import { ALL_TO_ALL } from './all-to-all.ts'
import { ANTI_ENTROPY } from './anti-entropy.ts'
import { CENTRAL } from './central.ts'
import { HEARTBEATS } from './heartbeats.ts'
import { PEER_SAMPLING } from './peer-sampling.ts'
import { PHI } from './phi.ts'
import { PUSH_SUM } from './push-sum.ts'
import { REDIS } from './redis.ts'
import { RING } from './ring.ts'
import { RUMOUR } from './rumour.ts'
import { SWIM } from './swim.ts'
import { TIMESTAMPS } from './timestamps.ts'

export interface ProtocolListing {
  readonly protocol: string
  readonly text: string
  /**
   * Features omitted for readability. The listing ignores these parameters and matches the protocol when they
   * have these values.
   */
  readonly without: Params
}

export const PROTOCOL_LISTINGS: readonly ProtocolListing[] = [
  { protocol: 'timestamps', text: TIMESTAMPS, without: { snapshot: false, maxFutureMs: 0 } },
  { protocol: 'heartbeats', text: HEARTBEATS, without: { generation: false, maxFutureMs: 0 } },
  {
    protocol: 'swim',
    text: SWIM,
    without: {
      dialect: 'paper',
      targets: 'random',
      awareness: false,
      dynamicSuspicion: false,
      buddy: false,
      gossipIntervalMs: 0,
      pushPullMs: 0,
      freshAddress: false,
      acquainted: false,
    },
  },
  {
    protocol: 'phi',
    text: PHI,
    without: { form: 'pekko', monitors: 0, maxFutureMs: 0 },
  },
  {
    protocol: 'redis',
    text: REDIS,
    without: { redisVersion: 'v8' },
  },
  { protocol: 'rumour', text: RUMOUR, without: {} },
  { protocol: 'all-to-all', text: ALL_TO_ALL, without: { maxFutureMs: 0 } },
  {
    protocol: 'ring',
    text: RING,
    without: { maxFutureMs: 0 },
  },
  { protocol: 'central', text: CENTRAL, without: { maxFutureMs: 0 } },
  {
    protocol: 'anti-entropy',
    text: ANTI_ENTROPY,
    without: {},
  },
  { protocol: 'push-sum', text: PUSH_SUM, without: {} },
  {
    protocol: 'peer-sampling',
    text: PEER_SAMPLING,
    without: {},
  },
]

/** Returns a protocol's listing, if it has one. */
export function protocolListingOf(protocol: string): ProtocolListing | undefined {
  return PROTOCOL_LISTINGS.find((listing) => listing.protocol === protocol)
}

/** Returns the script that gives the scenario's run: its own, or its protocol's listing. Null if there is none. */
export function scriptOf(scenario: Scenario): string | null {
  if (scenario.code) return scenario.code.text
  const listing = protocolListingOf(scenario.protocol)
  return listing && listingRequirements(scenario).length === 0 ? listing.text : null
}

/** Returns the values that the protocol's listing assumes and the scenario does not have. */
export function listingRequirements({ protocol, params }: Scenario): readonly Variation[] {
  return Object.entries(protocolListingOf(protocol)?.without ?? {})
    .filter(([name, value]) => params[name] !== value)
    .map(([name, value]) => ({ name, value }))
}
