/**
 * Transfers compact member lists between shards. A message holds only the id of a list in its sender's
 * memory, so the list is copied into a transferable buffer and the receiver gives it a new id.
 */
import type { Message } from '../../core/protocol.ts'
import type { NodeRange } from '../../core/shards.ts'
import type { Lists } from '../../protocols/compact/lists.ts'
import type { Ranks } from '../../protocols/compact/timestamp-ranks.ts'

type ListBuffer = Uint16Array<ArrayBuffer>

/** The data that accompanies the messages for one shard. */
export interface ListPayload {
  /** The lists' ids at the sender, in the order in which they are stored in the buffers. */
  readonly ids: readonly number[]
  readonly buffers: readonly ListBuffer[]
  /** New timestamps as (member, ms) pairs. All shards must give a timestamp the same rank. */
  readonly stamps: Float64Array
}

export interface ListTransfer {
  /** The ranks for this shard's nodes. It logs their new timestamps for the other shards. */
  readonly ranks: Ranks
  /** Builds the payload for each shard's messages. */
  pack(byShard: readonly (readonly Message[])[]): ListPayload[]
  /** Copies a payload's lists into local memory and delivers the messages with the new ids. */
  unpack(payload: ListPayload, messages: readonly Message[], receive: (message: Message) => void): void
}

interface Options {
  readonly nodes: number
  readonly range: NodeRange
  readonly lists: Lists
  readonly ranks: Ranks
  /** Lists in use other than the nodes' own and those in flight. */
  readonly held: Set<number>
}

const LISTS_PER_BUFFER = 32

export function createListTransfer({ nodes, range, lists, ranks, held }: Options): ListTransfer {
  const stamped: number[] = []
  /** Received buffers are reused for sending, since allocating takes longer than filling. */
  const spare: ListBuffer[] = []
  const maxSpare = Math.ceil((range.end - range.first) / LISTS_PER_BUFFER)
  const slotOf = (buffers: readonly ListBuffer[], index: number): Uint16Array => {
    const start = (index % LISTS_PER_BUFFER) * nodes
    return (buffers[Math.floor(index / LISTS_PER_BUFFER)] as ListBuffer).subarray(start, start + nodes)
  }
  const payloadOf = (messages: readonly Message[], stamps: Float64Array): ListPayload => {
    const ids = [...new Set(messages.map(({ body }) => body))].filter((body) => typeof body === 'number')
    const length = Math.ceil(ids.length / LISTS_PER_BUFFER)
    const buffers = Array.from({ length }, () => spare.pop() ?? new Uint16Array(LISTS_PER_BUFFER * nodes))
    for (const [index, id] of ids.entries()) slotOf(buffers, index).set(lists.at(id))
    return { ids, buffers, stamps }
  }
  return {
    ranks: {
      ...ranks,
      get version() {
        return ranks.version
      },
      rankOf(member, stampMs) {
        if (member >= range.first && member < range.end) stamped.push(member, stampMs)
        return ranks.rankOf(member, stampMs)
      },
    },
    pack(byShard) {
      const stamps = Float64Array.from(stamped.splice(0))
      return byShard.map((messages) => payloadOf(messages, stamps))
    },
    unpack({ ids, buffers, stamps }, messages, receive) {
      for (let at = 0; at < stamps.length; at += 2)
        ranks.rankOf(stamps[at] as number, stamps[at + 1] as number)
      const localIds = new Map<unknown, number>()
      for (const [index, id] of ids.entries()) {
        const list = lists.take()
        held.add(list)
        lists.at(list).set(slotOf(buffers, index))
        localIds.set(id, list)
      }
      for (const message of messages)
        receive({ ...message, body: localIds.get(message.body) ?? message.body })
      for (const list of localIds.values()) held.delete(list)
      spare.push(...buffers.slice(0, maxSpare - spare.length))
    },
  }
}
