/** Counts the beliefs, stamps and messages in a large cluster's round sample. */

import { ABSENT, BELIEFS } from '../../sim/core/members/belief.ts'
import { latestPerObject, perObject } from '../../sim/core/per-object.ts'
import type { RoundSample } from '../../sim/core/records/round-sample.ts'
import { type DetectionCounts, detectionFromCounts } from '../../sim/trace/queries/detection.ts'

/**
 * Counts what the other nodes that are up believe about the sample's member. The counts are cached, because the charts
 * count every sample on each redraw.
 */
export const sampleCounts = perObject(({ member, up, beliefs }: RoundSample): DetectionCounts => {
  const byBelief = countByBelief(beliefs.filter((_, node) => up[node] === 1 && node !== member))
  return detectionFromCounts(byBelief, member, up[member] === 1 ? 'up' : 'down')
})

/** Returns how often each belief occurs, by index into BELIEFS. */
export function countByBelief(beliefs: Uint8Array): readonly number[] {
  const counts = BELIEFS.map(() => 0)
  for (const belief of beliefs) if (belief < counts.length) counts[belief] = (counts[belief] as number) + 1
  return counts
}

/** Counts the nodes that hold a stamp of the sample's member, or a newer one. */
export const countHolders = latestPerObject((sample: RoundSample, stamp: number): number => {
  const first = stampIndexIn(sample, stamp)
  return sample.has.filter((index) => index >= first).length
})

/** Returns the index of the sample's first stamp that is at least as new as `stamp`. ABSENT matches none. */
export function stampIndexIn({ stamps }: RoundSample, stamp: number): number {
  const index = stamp === ABSENT ? -1 : stamps.findIndex((each) => each >= stamp)
  return index < 0 ? stamps.length : index
}

/** Returns the newest stamp that any node holds for the member. */
export function newestStamp({ stamps }: RoundSample): number {
  return stamps.at(-1) ?? ABSENT
}

export interface Contacts {
  readonly sentTo: readonly number[]
  /** The nodes in `sentTo` for which every message was lost. */
  readonly lostTo: readonly number[]
  readonly receivedFrom: readonly number[]
}

/** Returns the nodes that a node exchanged messages with in the sample's round. */
export function contactsOf({ calls, lost }: Pick<RoundSample, 'calls' | 'lost'>, node: number): Contacts {
  const [sentTo, reached, receivedFrom] = [new Set<number>(), new Set<number>(), new Set<number>()]
  lost.forEach((isLost, message) => {
    const from = calls[2 * message] as number
    const to = calls[2 * message + 1] as number
    if (from === node) sentTo.add(to)
    if (from === node && !isLost) reached.add(to)
    if (to === node && !isLost) receivedFrom.add(from)
  })
  const lostTo = [...sentTo].filter((other) => !reached.has(other))
  return { sentTo: [...sentTo], lostTo, receivedFrom: [...receivedFrom] }
}
