import { NEVER } from '../../core/clock.ts'
import type { Message } from '../../core/protocol.ts'
import { type Batch, createBatch } from './batch.ts'

/** Messages under way, by the tick at which they are due. */
export interface Flights {
  /** When the next of them is due; NEVER when there is none. */
  nextTick(): number
  put(message: Message): void
  /** Hands out those that are due at a tick, from now on, and forgets what was not taken of those before. */
  open(tick: number): void
  /** Takes out the next of these for a node, in the order in which it reads them. Nodes are asked for in their order. */
  takeFor(node: number): Message | null
  /** What all carry that are under way, and those that are handed out. */
  bodies(): Iterable<unknown>
  /** The process of a node has ended: what it sent by streams breaks off, and what was sent to it is lost. */
  hangUp(node: number): void
}

/** Some messages under way among so many nodes. */
export function createFlights(nodes: number, messages: readonly Message[] = []): Flights {
  const byTick = new Map<number, Batch>()
  /** Room that is used again. */
  const free: Batch[] = []
  let due = createBatch(nodes)
  let next = 0
  const put = (message: Message): void => {
    let batch = byTick.get(message.dueTick)
    if (batch === undefined) {
      batch = free.pop() ?? createBatch(nodes)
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
