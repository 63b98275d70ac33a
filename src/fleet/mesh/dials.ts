import { withCallers } from '../shard/work-order.ts'
import type { ToShard } from '../thread/wire.ts'

/**
 * Buffers the ports of new channels. In the first rounds every shard connects to every other, so a port
 * travels with the next work order instead of waking the worker on its own.
 */
export interface PortRelay {
  add(from: number, to: number, end: MessagePort): void
  /** Posts a message to a shard, with or after its buffered ports. */
  post(shard: number, message: ToShard): void
  /** Delivers all buffered ports. */
  flush(): void
}

/** `post` sends a message to a shard's worker. */
export function createPortRelay(
  post: (shard: number, message: ToShard, ends?: MessagePort[]) => void,
): PortRelay {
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
    post(shard, message) {
      const dialled = waiting.get(shard)
      if ('type' in message) {
        // A process that ends drains its channels first, and its peers need their ports to acknowledge.
        flush()
        post(shard, message)
      } else if (dialled) {
        waiting.delete(shard)
        post(shard, withCallers(message, dialled.callers), dialled.ends)
      } else post(shard, message)
    },
  }
}
