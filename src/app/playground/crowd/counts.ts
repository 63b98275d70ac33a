/** Counts the beliefs, stamps and messages in a large cluster's round sample. */

import type { RoundSample } from '../../../session/crowd/crowd.ts'
import { ABSENT, isDeadOrRemoved, isSuspectedOrFailed, UNKNOWN } from '../../../sim/core/belief.ts'

export interface SampleCounts {
  /** Running nodes, excluding the focus member. */
  readonly others: number
  /** How many of them suspect the member, and how many do not know it yet. */
  readonly doubts: number
  readonly unaware: number
  /** How many of the suspecting nodes consider it dead. */
  readonly sure: number
  /** How many nodes have the given stamp or a newer one. */
  readonly having: number
}

/** Cached per sample, because the curve needs every sample's counts on each redraw. */
const countsCache = new WeakMap<RoundSample, { readonly stamp: number; readonly counts: SampleCounts }>()

/** Counts the beliefs in a round sample. */
export function sampleCountsOf(sample: RoundSample, stamp: number): SampleCounts {
  const known = countsCache.get(sample)
  if (known?.stamp === stamp) return known.counts
  const counts = count(sample, stamp)
  countsCache.set(sample, { stamp, counts })
  return counts
}

function count(sample: RoundSample, stamp: number): SampleCounts {
  const { member, up, beliefs, has } = sample
  const news = stampIndexIn(sample, stamp)
  let [others, doubts, unaware, sure, having] = [0, 0, 0, 0, 0]
  for (let node = 0; node < up.length; node++) {
    if (up[node] === 0) continue
    if ((has[node] as number) >= news) having++
    if (node === member) continue
    const belief = beliefs[node] as number
    others++
    if (isSuspectedOrFailed(belief)) doubts++
    if (belief === UNKNOWN) unaware++
    if (isDeadOrRemoved(belief)) sure++
  }
  return { others, doubts, unaware, sure, having }
}

const suspectersCache = new WeakMap<RoundSample, readonly number[]>()

/** Returns the running nodes that suspect the member. The array is cached per sample. */
export function suspectersIn(sample: RoundSample): readonly number[] {
  const { member, up, beliefs } = sample
  const known = suspectersCache.get(sample)
  if (known) return known
  const suspecters = [...beliefs.keys()].filter(
    (node) => up[node] === 1 && node !== member && isSuspectedOrFailed(beliefs[node] as number),
  )
  suspectersCache.set(sample, suspecters)
  return suspecters
}

/**
 * Returns the index of the sample's first stamp that is at least as new as `stamp`. An absent stamp matches
 * none.
 */
export function stampIndexIn({ stamps }: RoundSample, stamp: number): number {
  if (stamp === ABSENT) return stamps.length
  const index = stamps.findIndex((each) => each >= stamp)
  return index < 0 ? stamps.length : index
}

/** Returns whom a node sent to in the round, which of those nothing reached, and whom it received from. */
export function contactsOf(
  { calls, lost }: Pick<RoundSample, 'calls' | 'lost'>,
  node: number,
): { readonly called: number[]; readonly missed: number[]; readonly callers: number[] } {
  const called: number[] = []
  const callers: number[] = []
  const reached = new Set<number | undefined>()
  for (let i = 0; i < calls.length; i += 2) {
    if (calls[i] === node) called.push(calls[i + 1] as number)
    if (calls[i] === node && lost[i / 2] !== 1) reached.add(calls[i + 1])
    if (calls[i + 1] === node && lost[i / 2] !== 1) callers.push(calls[i] as number)
  }
  return { called, missed: called.filter((other) => !reached.has(other)), callers }
}

/** Returns the newest stamp that any node has for the member. */
export function newestStamp({ stamps }: RoundSample): number {
  return stamps.at(-1) ?? ABSENT
}
