/**
 * What a shard reports of a window to the conductor: one row of words, since a thread posts and reads one row much faster
 * than an object with rows in it, and there is one for every shard and window.
 *
 * | words         |                                                                       |
 * | ------------- | --------------------------------------------------------------------- |
 * | 1             | how many words count; those behind them are left over from before     |
 * | 1             | the number of shards that got a block of messages                     |
 * | 1 a shard     | twice its number, and one more when it was called for the first time  |
 * | 6 a node      | node, wake, send and quit tick, length of postings, length of events  |
 * | its rest      | two words a posting: receiver and fate, due tick; and the events      |
 */

import type { Account } from '../tick-window.ts'
import type { Room } from './room.ts'

/** A shard that got a block of messages. */
export interface CalledShard {
  readonly shard: number
  /** Whether the end of a new channel to it travels along. */
  readonly isFirst: boolean
}

const HEAD = 6
/** Parcels grow by so many words, so that most are as long as the last one. */
const STEP = 256

/** Packs what the nodes of a shard report, and whom the shard called. */
export function packReports(
  accounts: readonly Account[],
  calls: readonly CalledShard[],
  room: Room<Uint32Array>,
): Uint32Array {
  let length = 2 + calls.length
  for (let i = 0; i < accounts.length; i++) {
    const { posted, words } = accounts[i] as Account
    length += HEAD + posted.length + words.length
  }
  const parcel = room(length - (length % STEP) + STEP)
  let at = 0
  parcel[at++] = length
  parcel[at++] = calls.length
  for (let i = 0; i < calls.length; i++) {
    const { shard, isFirst } = calls[i] as CalledShard
    parcel[at++] = 2 * shard + (isFirst ? 1 : 0)
  }
  for (let i = 0; i < accounts.length; i++) {
    const { node, wakeTick, sendTick, quitTick, posted, words } = accounts[i] as Account
    parcel[at++] = node
    parcel[at++] = wakeTick
    parcel[at++] = sendTick
    parcel[at++] = quitTick
    parcel[at++] = posted.length
    parcel[at++] = words.length
    for (let j = 0; j < posted.length; j++) parcel[at++] = posted[j] as number
    parcel.set(words, at)
    at += words.length
  }
  return parcel
}

/** What is in a shard's parcel. */
export function unpackReports(parcel: Uint32Array): { accounts: Account[]; calls: CalledShard[] } {
  const calls: CalledShard[] = []
  const accounts: Account[] = []
  const read = (at: number): number => parcel[at] as number
  let at = 2 + read(1)
  for (let i = 2; i < at; i++) calls.push({ shard: read(i) >>> 1, isFirst: (read(i) & 1) === 1 })
  while (at < read(0)) {
    const wordsAt = at + HEAD + read(at + 4)
    const end = wordsAt + read(at + 5)
    accounts.push({
      node: read(at),
      wakeTick: read(at + 1),
      sendTick: read(at + 2),
      quitTick: read(at + 3),
      posted: parcel.subarray(at + HEAD, wordsAt),
      words: parcel.subarray(wordsAt, end),
    })
    at = end
  }
  return { accounts, calls }
}
