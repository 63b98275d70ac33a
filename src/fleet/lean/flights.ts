/** The fast engine's in-flight messages, batched by due tick. */
import { NEVER } from '../../core/clock.ts'
import type { Message } from '../../core/protocol.ts'
import { createMessageBatch, type MessageBatch } from './batch.ts'

/** In-flight messages by due tick. */
export interface MessageQueue {
  /** The next due tick, or NEVER. */
  nextTick(): number
  put(message: Message): void
  /** Selects the messages due at `tick` for `takeFor`, and discards what is left of the previous tick. */
  open(tick: number): void
  /** Removes and returns a node's next message in delivery order. Nodes must be asked in ascending order. */
  takeFor(node: number): Message | null
  /** The bodies of all in-flight messages, including those of the current tick. */
  bodies(): Iterable<unknown>
  /** Drops the messages to a node whose process ended, and the streams from it. */
  hangUp(node: number): void
}

/** Creates a queue that holds `messages`. */
export function createMessageQueue(nodes: number, messages: readonly Message[] = []): MessageQueue {
  const byTick = new Map<number, MessageBatch>()
  /** Empty batches for reuse. */
  const free: MessageBatch[] = []
  let due = createMessageBatch(nodes)
  let next = 0
  const put = (message: Message): void => {
    let batch = byTick.get(message.dueTick)
    if (batch === undefined) {
      batch = free.pop() ?? createMessageBatch(nodes)
      byTick.set(message.dueTick, batch)
    }
    batch.put(message)
  }
  for (const message of messages) put(message)
  return {
    nextTick() {
      let first = NEVER
      for (const tick of byTick.keys()) if (tick < first) first = tick
      return first
    },
    put,
    open(tick) {
      due.clear()
      next = 0
      const batch = byTick.get(tick)
      if (batch === undefined) return
      byTick.delete(tick)
      free.push(due)
      due = batch
      due.sort()
    },
    takeFor: (node) => (due.receiverOf(next) === node ? due.at(next++) : null),
    *bodies() {
      for (const batch of [due, ...byTick.values()]) yield* batch.bodies()
    },
    hangUp(node) {
      for (const batch of byTick.values())
        batch.drop(({ from, to, transport }) => to === node || (from === node && transport === 'stream'))
    },
  }
}
