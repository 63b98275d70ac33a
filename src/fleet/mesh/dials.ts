import { withCallers } from '../shard/work-order.ts'
import type { ToShard } from '../thread/wire.ts'

/**
 * The ends of new channels, on their way to the shards that were called. In the first rounds all dial one another: so an end
 * travels with the next order to go on, and no worker is woken for it alone.
 */
export interface Dials {
  add(from: number, to: number, end: MessagePort): void
  /** Says something to a shard, which has all its ends by then. */
  tell(shard: number, message: ToShard): void
  /** Hands over all ends at once. */
  flush(): void
}

/** Nobody has dialled; `post` says something to a shard's worker. */
export function createDials(post: (shard: number, message: ToShard, ends?: MessagePort[]) => void): Dials {
  const waiting = new Map<number, { readonly callers: number[]; readonly ends: MessagePort[] }>()
  const flush = (): void => {
    for (const [shard, { callers, ends }] of waiting) post(shard, { type: 'dialled', callers }, ends)
    waiting.clear()
  }
  return {
    flush,
    add(from, to, end) {
      const { callers = [], ends = [] } = waiting.get(to) ?? {}
      waiting.set(to, { callers: [...callers, from], ends: [...ends, end] })
    },
    tell(shard, message) {
      const dialled = waiting.get(shard)
      if ('type' in message) {
        // Whoever is to end asks its peers first, and they need their ends to answer.
        flush()
        post(shard, message)
      } else if (dialled) {
        waiting.delete(shard)
        post(shard, withCallers(message, dialled.callers), dialled.ends)
      } else post(shard, message)
    },
  }
}
