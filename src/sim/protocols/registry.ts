/** The protocol registry. */

import type { Declaration, Protocol } from '../core/protocol.ts'
import type { Scenario } from '../core/scenario.ts'
import { allToAll, allToAllDeclaration } from './all-to-all.ts'
import { antiEntropy, antiEntropyDeclaration } from './anti-entropy.ts'
import { central, centralDeclaration } from './central.ts'
import { heartbeats, heartbeatsDeclaration } from './heartbeats.ts'
import { peerSampling, peerSamplingDeclaration } from './peer-sampling.ts'
import { phi, phiDeclaration } from './phi.ts'
import { pushSum, pushSumDeclaration } from './push-sum.ts'
import { redis, redisDeclaration } from './redis.ts'
import { ring, ringDeclaration } from './ring.ts'
import { rumour, rumourDeclaration } from './rumour.ts'
import { swim, swimDeclaration } from './swim.ts'
import { timestamps, timestampsDeclaration } from './timestamps.ts'

/**
 * Every protocol's declaration; the first is the default. The main thread runs no protocol and imports only
 * this list, which keeps the implementations out of its bundle.
 */
export const DECLARATIONS: readonly Declaration[] = [
  timestampsDeclaration,
  heartbeatsDeclaration,
  swimDeclaration,
  phiDeclaration,
  redisDeclaration,
  rumourDeclaration,
  allToAllDeclaration,
  ringDeclaration,
  centralDeclaration,
  antiEntropyDeclaration,
  pushSumDeclaration,
  peerSamplingDeclaration,
]

/** Returns nothing for a custom protocol. */
export function declarationNamed(protocol: string): Declaration | undefined {
  return DECLARATIONS.find(({ name }) => name === protocol)
}

/** The real system that a run models, or null. A run with the user's code models none. */
export function systemOf({ protocol, params, code }: Scenario): string | null {
  return code ? null : (declarationNamed(protocol)?.systemOf?.(params) ?? null)
}

/** Every protocol, in the same order. */
// biome-ignore lint/suspicious/noExplicitAny: each protocol has a state of its own, and nobody else looks inside.
export const PROTOCOLS: readonly Protocol<any>[] = [
  timestamps,
  heartbeats,
  swim,
  phi,
  redis,
  rumour,
  allToAll,
  ring,
  central,
  antiEntropy,
  pushSum,
  peerSampling,
]
