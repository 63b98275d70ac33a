/** The fast engine's in-flight messages, batched by due tick. */

import type { Message } from '../../core/protocol.ts'
import { NEVER } from '../../core/time/clock.ts'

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

/**
 * The messages due at one tick. A large cluster has tens of thousands, so they are stored as rows of numbers,
 * which spares the garbage collector.
 */
interface MessageBatch {
  put(message: Message): void
  /** Sorts by receiver, then sender, then sequence number. */
  sort(): void
  /** The receiver at a position in sorted order, or −1 past the end. */
  receiverOf(position: number): number
  at(position: number): Message
  bodies(): Iterable<unknown>
  drop(isLost: (message: Message) => boolean): void
  clear(): void
}

const [FROM, TO, SEQ, KIND, BYTES, STREAM, SENT, DUE] = [0, 1, 2, 3, 4, 5, 6, 7]
const WIDTH = 8
const MIN_CAPACITY = 16
const NO_RECEIVER = -1

function createMessageBatch(nodes: number): MessageBatch {
  let rows = new Uint32Array(MIN_CAPACITY * WIDTH)
  /** By message: its body. */
  let bodies: unknown[] = []
  /** Message indices in sorted order. */
  let order = new Uint32Array(MIN_CAPACITY)
  const offsets = new Uint32Array(nodes + 1)
  const read = (message: number, field: number): number => rows[message * WIDTH + field] as number

  const grow = (): void => {
    const more = new Uint32Array(2 * rows.length)
    more.set(rows)
    rows = more
    order = new Uint32Array(2 * order.length)
  }
  const messageOf = (message: number): Message => ({
    from: read(message, FROM),
    to: read(message, TO),
    seq: read(message, SEQ),
    kind: read(message, KIND),
    body: bodies[message],
    bytes: read(message, BYTES),
    transport: read(message, STREAM) === 1 ? 'stream' : 'datagram',
    sentTick: read(message, SENT),
    dueTick: read(message, DUE),
  })
  /** Stable counting sort by a node field. */
  const sortBy = (field: number): void => {
    offsets.fill(0)
    for (const message of order.subarray(0, bodies.length)) {
      const node = read(message, field)
      offsets[node + 1] = (offsets[node + 1] as number) + 1
    }
    for (let node = 1; node < offsets.length; node++)
      offsets[node] = (offsets[node] as number) + (offsets[node - 1] as number)
    for (const message of order.slice(0, bodies.length)) {
      const node = read(message, field)
      const position = offsets[node] as number
      order[position] = message
      offsets[node] = position + 1
    }
  }
  /** Insertion sort: the messages between two nodes are now adjacent and usually in order. */
  const sortBySeq = (): void => {
    for (let last = 1; last < bodies.length; last++) {
      const message = order[last] as number
      let position = last
      for (; position > 0 && isBefore(message, order[position - 1] as number); position--)
        order[position] = order[position - 1] as number
      order[position] = message
    }
  }
  const isBefore = (one: number, other: number): boolean =>
    read(one, FROM) === read(other, FROM) &&
    read(one, TO) === read(other, TO) &&
    read(one, SEQ) < read(other, SEQ)

  const put = ({ from, to, seq, kind, body, bytes, transport, sentTick, dueTick }: Message): void => {
    const message = bodies.length
    if (message === order.length) grow()
    bodies.push(body)
    const row = message * WIDTH
    rows[row + FROM] = from
    rows[row + TO] = to
    rows[row + SEQ] = seq
    rows[row + KIND] = kind
    rows[row + BYTES] = bytes
    rows[row + STREAM] = transport === 'stream' ? 1 : 0
    rows[row + SENT] = sentTick
    rows[row + DUE] = dueTick
  }
  return {
    put,
    sort() {
      for (let message = 0; message < bodies.length; message++) order[message] = message
      sortBy(FROM)
      sortBy(TO)
      sortBySeq()
    },
    receiverOf: (position) => (position < bodies.length ? read(order[position] as number, TO) : NO_RECEIVER),
    at: (position) => messageOf(order[position] as number),
    bodies: () => bodies,
    drop(isLost) {
      const kept = bodies.map((_, message) => messageOf(message)).filter((message) => !isLost(message))
      bodies = []
      for (const message of kept) put(message)
    },
    clear() {
      bodies = []
    },
  }
}
