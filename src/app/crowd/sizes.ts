/** The sizes that a large cluster can have, and estimates of their memory use. */
import type { Params } from '../../core/parameter.ts'

/** The protocol that a large cluster runs. */
export interface CrowdSetup {
  readonly protocol: string
  readonly params: Params
}

export const MAX_CROWD_NODES = 10_000
const SIZES = [1024, 4096, MAX_CROWD_NODES] as const
/** Phones have less memory, and their users wait less. */
const MAX_ON_PHONES = 1024
/** The default size, which still plays at eight rounds per second. */
const SUGGESTED = 4096

/** The protocols that one thread can run at scale, and the node limit of each. */
const MAX_BY_PROTOCOL: Readonly<Record<string, number>> = {
  timestamps: 10_000,
  heartbeats: 4096,
  rumour: 10_000,
  swim: 10_000,
}

/** The protocols that a large cluster can run. */
export const CROWD_PROTOCOLS: readonly string[] = Object.keys(MAX_BY_PROTOCOL)

/** Whether every node sends to all others each round, which would be millions of messages. */
export function isBroadcast({ params }: CrowdSetup): boolean {
  return params.spread === 'broadcast'
}

/** Returns the sizes on offer for a protocol; none if it cannot run as a large cluster. */
export function crowdSizesFor(setup: CrowdSetup, isPhone: boolean): readonly number[] {
  if (isBroadcast(setup)) return []
  const most = Math.min(
    MAX_BY_PROTOCOL[setup.protocol] ?? 0,
    isPhone ? MAX_ON_PHONES : Number.POSITIVE_INFINITY,
  )
  return SIZES.filter((size) => size <= most)
}

/** Returns the default size; null if the protocol cannot run as a large cluster. */
export function defaultCrowdSize(setup: CrowdSetup, isPhone: boolean): number | null {
  const most = crowdSizesFor(setup, isPhone).at(-1)
  return most === undefined ? null : Math.min(SUGGESTED, most)
}
