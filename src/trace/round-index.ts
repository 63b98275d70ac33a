import { type Derived, evictOldest } from './derived.ts'
import type { Trace } from './trace.ts'

export interface RoundIndex<Entry> extends Derived {
  /** Returns a round's entry. A round that is not in memory reads as empty. */
  of(round: number): Entry
  /** Returns the entries from `first` to `last` inclusive. All are cached, even beyond the capacity. */
  between(first: number, last: number): readonly Entry[]
}

/** Decoded rounds are larger than their words, so the cache is bounded. */
export const INDEXED_ROUNDS = 256

/** Creates an index that decodes each round on first use. */
export function createRoundIndex<Entry>(
  trace: Trace,
  read: (words: Uint32Array) => Entry,
  capacity: number = INDEXED_ROUNDS,
): RoundIndex<Entry> {
  const entries = new Map<number, Entry>()
  const close = trace.listen({
    cut(round) {
      for (const known of entries.keys()) if (known >= round) entries.delete(known)
    },
  })
  const entryOf = (round: number, limit: number): Entry => {
    // Do not cache an unsettled or evicted round: its events may arrive later.
    if (!trace.holds(round)) return read(trace.wordsOf(round))
    const known = entries.get(round)
    if (known !== undefined) return known
    const entry = read(trace.wordsOf(round))
    entries.set(round, entry)
    evictOldest(entries, limit)
    return entry
  }
  return {
    of: (round) => entryOf(round, capacity),
    between(first, last) {
      const from = Math.max(0, first)
      const limit = Math.max(capacity, last - from + 1)
      return Array.from({ length: Math.max(0, last - from + 1) }, (_, i) => entryOf(from + i, limit))
    },
    close,
  }
}
