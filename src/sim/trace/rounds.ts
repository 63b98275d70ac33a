/**
 * Stores the events of each round within a memory budget, evicting the oldest and accepting replayed ones
 * back.
 */
import type { Digest } from '../core/records/digest.ts'

/** One round of the trace, as the engine delivers it. */
export interface TraceChunk {
  readonly round: number
  readonly words: Uint32Array
  /** The digest of the trace from its start to this round's end. */
  readonly digest: Digest
  readonly undeclaredKinds?: readonly string[]
}

/** The rounds in [from, to). */
export interface RoundSpan {
  readonly from: number
  readonly to: number
}

export interface RoundStore {
  /** The number of settled rounds. */
  readonly count: number
  readonly bytes: number
  append(words: Uint32Array, digest: Digest): void
  /**
   * Evicts the oldest rounds until the events plus `otherBytes` fit the budget. Returns the first remaining
   * round.
   */
  evict(otherBytes: number): number
  cut(round: number): void
  /** Null if the round is unsettled or evicted. */
  wordsOf(round: number): Uint32Array | null
  /** The earliest round from which all rounds up to `round` are in memory. */
  heldFrom(round: number): number
  missing(span: RoundSpan): RoundSpan | null
  /**
   * Stores replayed rounds. Returns which were restored and whether all digests matched. May evict earlier
   * replayed rounds, but none in `wanted`.
   */
  restore(
    chunks: readonly TraceChunk[],
    wanted: RoundSpan,
  ): { readonly back: readonly number[]; readonly same: boolean }
  digestOf(round: number): Digest
}

/** Replayed rounds may use a quarter of the budget, or more if the wanted range needs it. */
const REPLAYED_SHARE = 0.25

/** Creates an empty store. `onEvict` is called for each round just before its events are dropped. */
export function createRoundStore(budgetBytes: number, onEvict: (round: number) => void): RoundStore {
  let words: (Uint32Array | null)[] = []
  let digests = new Int32Array(256)
  let firstStored = 0
  let bytes = 0
  /** Oldest replay first. */
  const replayed = new Map<number, Uint32Array>()
  let replayedBytes = 0

  const sizeOf = (round: number): number => words[round]?.byteLength ?? 0
  const digestOf = (round: number): Digest => ({
    high: digests[2 * round] as number,
    low: digests[2 * round + 1] as number,
  })
  const wordsOf = (round: number): Uint32Array | null => words[round] ?? replayed.get(round) ?? null
  const evictReplayed = (wanted: RoundSpan): void => {
    for (const [round, old] of replayed) {
      if (replayedBytes <= budgetBytes * REPLAYED_SHARE) return
      if (round >= wanted.from && round < wanted.to) continue
      onEvict(round)
      replayed.delete(round)
      replayedBytes -= old.byteLength
    }
  }

  return {
    get count() {
      return words.length
    },
    get bytes() {
      return bytes + replayedBytes
    },
    append(more, digest) {
      const round = words.length
      if (2 * round + 2 > digests.length) {
        const larger = new Int32Array(digests.length * 2)
        larger.set(digests)
        digests = larger
      }
      digests[2 * round] = digest.high
      digests[2 * round + 1] = digest.low
      words.push(more)
      bytes += more.byteLength
    },
    evict(otherBytes) {
      // The latest round always stays, however small the budget.
      while (bytes + replayedBytes + otherBytes > budgetBytes && firstStored < words.length - 1) {
        onEvict(firstStored)
        bytes -= sizeOf(firstStored)
        words[firstStored++] = null
      }
      return firstStored
    },
    cut(round) {
      for (let gone = round; gone < words.length; gone++) {
        bytes -= sizeOf(gone)
        replayedBytes -= replayed.get(gone)?.byteLength ?? 0
        replayed.delete(gone)
      }
      words = words.slice(0, round)
      firstStored = Math.min(firstStored, round)
    },
    wordsOf,
    heldFrom(round) {
      let from = Math.min(round, words.length)
      if (from > firstStored) from = firstStored
      while (from > 0 && wordsOf(from - 1) !== null) from--
      return from
    },
    missing({ from, to }) {
      let first = -1
      let last = -1
      for (let round = Math.max(0, from); round < to; round++) {
        if (round >= firstStored) break
        if (wordsOf(round) !== null) continue
        if (first < 0) first = round
        last = round
      }
      return first < 0 ? null : { from: first, to: last + 1 }
    },
    restore(chunks, wanted) {
      let same = true
      const back: number[] = []
      for (const { round, words: replayedWords, digest } of chunks) {
        const known = digestOf(round)
        if (round >= words.length || known.high !== digest.high || known.low !== digest.low) same = false
        else if (wordsOf(round) === null) {
          replayed.set(round, replayedWords)
          replayedBytes += replayedWords.byteLength
          back.push(round)
        }
      }
      evictReplayed(wanted)
      return { back, same }
    },
    digestOf,
  }
}
