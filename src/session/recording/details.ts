/** The page's cache of message contents and suspicion timers, fetched from the engine a round at a time. */

import { groupBy } from '../../sim/core/lists.ts'
import { perObject } from '../../sim/core/per-object.ts'
import { MANUAL_COPY } from '../../sim/core/records/event.ts'
import {
  type MessageEntry,
  type MessageVersion,
  type RoundDetails,
  type TimerVersion,
  unpackEntries,
} from '../../sim/core/records/round-details.ts'
import { evictOldest } from '../../sim/trace/derived.ts'
import type { InFlightMessage } from '../../sim/trace/queries/in-flight-message.ts'
import { messageKey } from '../../sim/trace/reader.ts'
import type { Trace } from '../../sim/trace/trace.ts'

/** Reads never wait: what is missing is requested, and `version` changes when it arrives. */
export interface Details {
  readonly version: number
  /** How many rounds the cache holds. A reader that needs more at once would fetch forever. */
  readonly capacity: number
  /** What a message carries at a position; null while that is being fetched. */
  contentOf(flight: InFlightMessage, position: number): readonly MessageEntry[] | null
  /**
   * An observer's latest suspicion timer for a member; null if it has none, or while that is being fetched.
   */
  timerOf(observer: number, member: number, position: number): TimerVersion | null
  /** Fetches a round that will be needed soon. */
  prefetch(round: number): void
  /**
   * Forgets the rounds from this one on. Prefetched rounds lie beyond the trace's end, so its own cut is not
   * enough.
   */
  cut(round: number): void
  /** Resolves when nothing is being fetched. */
  idle(): Promise<void>
}

interface IndexedRound {
  readonly messages: ReadonlyMap<number, readonly MessageVersion[]>
  readonly timers: ReadonlyMap<number, readonly TimerVersion[]>
}

/** A round has about one entry per pair of nodes, so a small cluster keeps more rounds than a large one. */
const MAX_PAIRS = 1 << 20
/** More than a message can be in flight for. */
const MAX_ROUNDS = 300

export function createDetails(
  { nodes, ticksPerRound }: Trace,
  inspect: (round: number) => Promise<RoundDetails>,
  onFetched: () => void,
): Details {
  const rounds = new Map<number, IndexedRound>()
  const unpacked = perObject(({ entries }: MessageVersion) => unpackEntries(entries))
  const capacity = Math.min(MAX_ROUNDS, Math.floor(MAX_PAIRS / (nodes * nodes)))
  let version = 0
  let cuts = 0
  let fetching: Promise<void> | null = null

  // One request at a time: readers ask again on every frame, so rounds that scrolled past are never computed.
  const roundOf = (round: number): IndexedRound | null => {
    const known = rounds.get(round)
    if (known || fetching) return known ?? null
    const cutsBefore = cuts
    fetching = inspect(round).then(({ messages, timers }) => {
      fetching = null
      if (cuts === cutsBefore) {
        rounds.set(round, {
          messages: groupBy(messages, ({ from, seq }) => messageKey(nodes, from, seq)),
          timers: groupBy(timers, ({ observer, member }) => observer * nodes + member),
        })
        evictOldest(rounds, capacity)
      }
      version++
      onFetched()
    })
    return null
  }
  const lastRoundBefore = (position: number): number => Math.max(0, Math.ceil(position / ticksPerRound) - 1)

  const contentOf: Details['contentOf'] = (flight, position) => {
    const { from, seq, sentTick, bornTick, moves } = flight
    // Only a message that a fault changed in flight can have a later version.
    const ticks = [sentTick, ...moves.map(({ tick }) => tick).filter((tick) => tick < position)]
    for (const tick of ticks.reverse()) {
      const round = roundOf(Math.floor(tick / ticksPerRound))
      if (round === null) return null
      const found = round.messages.get(messageKey(nodes, from, seq))?.findLast((one) => one.tick < position)
      if (found) return unpacked(found)
    }
    return seq >= MANUAL_COPY ? contentOf({ ...flight, seq: seq - MANUAL_COPY }, bornTick + 1) : []
  }

  return {
    get version() {
      return version
    },
    capacity,
    contentOf,
    timerOf(observer, member, position) {
      const versions = roundOf(lastRoundBefore(position))?.timers.get(observer * nodes + member)
      return versions?.findLast(({ tick }) => tick < position) ?? null
    },
    prefetch: (round) => void roundOf(round),
    cut(first) {
      for (const round of rounds.keys()) if (round >= first) rounds.delete(round)
      cuts++
      version++
    },
    idle: async () => fetching ?? undefined,
  }
}
