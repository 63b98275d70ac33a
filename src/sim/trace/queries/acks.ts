/** Finds when each member last acknowledged a probe. For SWIM this takes the place of a heartbeat's age. */
import { LIVE } from '../../core/members/belief.ts'
import { createRoundIndex, perTrace } from '../derived.ts'
import { eventOffsetAt, isOffsetBefore } from '../event-offset.ts'
import type { Frame } from '../frame.ts'
import { messageKey, originalSeq, readEvents } from '../reader.ts'
import type { Trace } from '../trace.ts'
import { beliefCountsOf } from './detection.ts'

/** The messages of one round. */
interface RoundMessages {
  /** The kind of each sent message, by `messageKey`. Duplicates use their original's key. */
  readonly sent: ReadonlyMap<number, number>
  /** The delivered messages, latest first. */
  readonly read: readonly Read[]
}

interface Read {
  readonly tick: number
  /** The index of its first word in its round. */
  readonly at: number
  readonly from: number
  readonly key: number
}

/** How far back to search. */
const MAX_SEARCH_ROUNDS = 256

const messageIndex = perTrace((trace) => createRoundIndex(trace, (words) => readMessages(words, trace.nodes)))

/**
 * By node: the last tick before a position at which a message of this kind from it was delivered, or null.
 */
export function lastDeliveryTicks(trace: Trace, kind: number, position: number): readonly (number | null)[] {
  const last: (number | null)[] = new Array<number | null>(trace.nodes).fill(null)
  const index = messageIndex(trace)
  const now = eventOffsetAt(trace, position)
  const end = Math.max(0, now.round - MAX_SEARCH_ROUNDS)
  const kindOf = (key: number, readRound: number): number | undefined => {
    // Most messages are delivered in the round they were sent in, but a resumed node reads old ones.
    for (let round = readRound; round >= end; round--) {
      const found = index.of(round).sent.get(key)
      if (found !== undefined) return found
    }
    return undefined
  }
  for (let round = now.round; round >= end && last.includes(null); round--)
    for (const { tick, at, from, key } of index.of(round).read)
      if (last[from] === null && isOffsetBefore({ round, at }, now) && kindOf(key, round) === kind)
        last[from] = tick
  return last
}

/** Among the nodes that someone believes live, returns the one with the oldest last ack. */
export function longestUnacked(
  trace: Trace,
  frame: Frame,
  kind: number,
): { readonly node: number; readonly tick: number } | null {
  let longest: { readonly node: number; readonly tick: number } | null = null
  lastDeliveryTicks(trace, kind, frame.tick).forEach((tick, node) => {
    if (tick === null || (longest !== null && longest.tick <= tick)) return
    if ((beliefCountsOf(frame, node)[LIVE] as number) > 0) longest = { node, tick }
  })
  return longest
}

function readMessages(words: Uint32Array, nodes: number): RoundMessages {
  const sent = new Map<number, number>()
  const read: Read[] = []
  const keyOf = (from: number, seq: number): number => messageKey(nodes, from, originalSeq(seq))
  readEvents(words, {
    send: (_tick, from, seq, _to, _due, kind) => sent.set(keyOf(from, seq), kind),
    deliver: (tick, from, seq, _to, at) => read.push({ tick, at, from, key: keyOf(from, seq) }),
  })
  return { sent, read: read.reverse() }
}
