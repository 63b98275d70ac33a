import type { WindowReport } from '../tick-window.ts'
import type { BufferPool } from './room.ts'

/** A shard that was sent a block of messages. */
export interface BlockRecipient {
  readonly shard: number
  /** Whether the port of a new channel to it is attached. */
  readonly isFirst: boolean
}

const REPORT_HEAD = 6
/** Report lengths are rounded up to this many words, so that the buffer can usually be reused. */
const REPORT_STEP = 256

/**
 * Packs a shard's report of one window.
 *
 * | words       | content                                                              |
 * | ----------- | -------------------------------------------------------------------- |
 * | 1           | the number of valid words; the rest is left over from earlier use    |
 * | 1           | the number of shards that were sent a block                          |
 * | 1 per shard | twice its index, plus one if the channel is new                      |
 * | 6 per node  | node; wake, send and quit tick; length of postings; length of events |
 * | its data    | two words per posting (receiver and fate, due tick), then the events |
 */
export function packReports(
  accounts: readonly WindowReport[],
  calls: readonly BlockRecipient[],
  allocate: BufferPool<Uint32Array>,
): Uint32Array {
  let length = 2 + calls.length
  for (let i = 0; i < accounts.length; i++) {
    const { posted, words } = accounts[i] as WindowReport
    length += REPORT_HEAD + posted.length + words.length
  }
  const packed = allocate(length - (length % REPORT_STEP) + REPORT_STEP)
  let at = 0
  packed[at++] = length
  packed[at++] = calls.length
  for (let i = 0; i < calls.length; i++) {
    const { shard, isFirst } = calls[i] as BlockRecipient
    packed[at++] = 2 * shard + (isFirst ? 1 : 0)
  }
  for (let i = 0; i < accounts.length; i++) {
    const { node, wakeTick, sendTick, quitTick, posted, words } = accounts[i] as WindowReport
    packed[at++] = node
    packed[at++] = wakeTick
    packed[at++] = sendTick
    packed[at++] = quitTick
    packed[at++] = posted.length
    packed[at++] = words.length
    for (let j = 0; j < posted.length; j++) packed[at++] = posted[j] as number
    packed.set(words, at)
    at += words.length
  }
  return packed
}

/** Reverses `packReports`. */
export function unpackReports(packed: Uint32Array): { accounts: WindowReport[]; calls: BlockRecipient[] } {
  const calls: BlockRecipient[] = []
  const accounts: WindowReport[] = []
  const read = (at: number): number => packed[at] as number
  let at = 2 + read(1)
  for (let i = 2; i < at; i++) calls.push({ shard: read(i) >>> 1, isFirst: (read(i) & 1) === 1 })
  while (at < read(0)) {
    const wordsAt = at + REPORT_HEAD + read(at + 4)
    const end = wordsAt + read(at + 5)
    accounts.push({
      node: read(at),
      wakeTick: read(at + 1),
      sendTick: read(at + 2),
      quitTick: read(at + 3),
      posted: packed.subarray(at + REPORT_HEAD, wordsAt),
      words: packed.subarray(wordsAt, end),
    })
    at = end
  }
  return { accounts, calls }
}
