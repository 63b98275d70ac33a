/** How large a crowd may be. */
import type { Params } from '../../core/parameter.ts'

/** What a crowd runs. */
export interface Setup {
  readonly protocol: string
  readonly params: Params
}

export const MOST_NODES = 10_000
const SIZES = [1024, 4096, MOST_NODES] as const
/** Telephones have less memory, and less patience. */
const MOST_ON_PHONES = 1024
/** What is suggested: it can be watched at eight rounds a second. */
const SUGGESTED = 4096

/** The protocols that one thread can run with so many nodes, and the most of them. */
const MOST_BY_PROTOCOL: Readonly<Record<string, number>> = {
  timestamps: 10_000,
  heartbeats: 4096,
  rumour: 10_000,
  swim: 10_000,
}

/** The protocols that a crowd can speak. */
export const CROWD_PROTOCOLS: readonly string[] = Object.keys(MOST_BY_PROTOCOL)

/** Whether each would tell all others in every round, which among thousands are millions of messages. */
export function isBroadcast({ params }: Setup): boolean {
  return params.spread === 'broadcast'
}

/** The sizes that can be chosen for a protocol; none when a crowd cannot speak it. */
export function sizesFor(setup: Setup, isPhone: boolean): readonly number[] {
  if (isBroadcast(setup)) return []
  const most = Math.min(
    MOST_BY_PROTOCOL[setup.protocol] ?? 0,
    isPhone ? MOST_ON_PHONES : Number.POSITIVE_INFINITY,
  )
  return SIZES.filter((size) => size <= most)
}

/** How many are there when nobody has chosen yet; null when a crowd cannot speak the protocol. */
export function suggestedFor(setup: Setup, isPhone: boolean): number | null {
  const most = sizesFor(setup, isPhone).at(-1)
  return most === undefined ? null : Math.min(SUGGESTED, most)
}
