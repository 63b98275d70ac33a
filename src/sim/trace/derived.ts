/**
 * Caches for data derived from a trace. They subscribe to the trace (see `TraceListener`), so queries can be
 * plain functions of the trace and hold no state of their own.
 */

import { perObject } from '../core/per-object.ts'
import type { Frame } from './frame.ts'
import type { Trace } from './trace.ts'

/** Derived data that follows its trace until it is closed. */
export interface Derived {
  close(): void
}

/** Memoises `make` per trace. The value is created on first use and lives as long as the trace. */
export function perTrace<Cached extends Derived>(make: (trace: Trace) => Cached): (trace: Trace) => Cached {
  return perObject(make)
}

/**
 * Memoises `make` per trace and numeric key. Holds at most `capacity` values per trace, evicting the oldest.
 */
export function perKey<Values extends readonly number[], Cached extends Derived>(
  capacity: number,
  make: (trace: Trace, ...values: Values) => Cached,
): (trace: Trace, ...values: Values) => Cached {
  const cacheOf = perObject((_: Trace) => new Map<string, Cached>())
  return (trace, ...values) => {
    const cache = cacheOf(trace)
    const key = values.join(' ')
    const cached = cache.get(key)
    if (cached) return cached
    const created = make(trace, ...values)
    cache.set(key, created)
    evictOldest(cache, capacity, (first) => first.close())
    return created
  }
}

/** Evicts a map's oldest entries until it fits `capacity`. */
export function evictOldest<Key, Cached>(
  cache: Map<Key, Cached>,
  capacity: number,
  onEvict: (first: Cached) => void = () => {},
): void {
  for (const [key, first] of cache) {
    if (cache.size <= capacity) return
    cache.delete(key)
    onEvict(first)
  }
}

/**
 * Returns the frame at any position that is in memory. The next call reuses the frame, so do not retain it.
 */
export type FrameReader = (trace: Trace, position: number) => Frame

/** Creates a reader with its own frame per trace, so that two readers can be at different positions. */
export function createFrameReader(): FrameReader {
  const frames = perTrace((trace) => {
    const frame = trace.firstFrame()
    const close = trace.listen({
      cut(round) {
        if (frame.tick > round * trace.ticksPerRound) trace.seek(frame, 0)
      },
    })
    return { frame, close }
  })
  return (trace, position) => {
    const { frame } = frames(trace)
    trace.seek(frame, position)
    return frame
  }
}

/** The shared reader, for queries that are not about the cursor's position. */
export const frameAt: FrameReader = createFrameReader()

export interface RoundIndex<Entry> extends Derived {
  /** Returns a round's entry. A round that is not in memory reads as empty. */
  of(round: number): Entry
  /** Returns the entries from `first` to `last` inclusive. All are cached, even beyond the capacity. */
  between(first: number, last: number): readonly Entry[]
}

/** Decoded rounds are larger than their words, so the cache is bounded. */
const INDEXED_ROUNDS = 256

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
