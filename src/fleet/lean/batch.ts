import type { Message } from '../../core/protocol.ts'

/**
 * Messages that are due at one tick. In a crowd there are tens of thousands: so each is a line of numbers and not an object,
 * which would have to be kept, moved and found again.
 */
export interface Batch {
  put(message: Message): void
  /** Brings them into their order: one receiver after another, and for each by sender and number. */
  sort(): void
  /** By place in that order; nobody behind the last. */
  receiverOf(place: number): number
  at(place: number): Message
  bodies(): Iterable<unknown>
  drop(isLost: (message: Message) => boolean): void
  clear(): void
}

const [FROM, TO, SEQ, KIND, BYTES, STREAM, SENT, DUE] = [0, 1, 2, 3, 4, 5, 6, 7]
const WIDTH = 8
const LEAST_ROOM = 16
const NOBODY = -1

/** No message, among so many nodes. */
export function createBatch(nodes: number): Batch {
  let lines = new Uint32Array(LEAST_ROOM * WIDTH)
  /** By message: what it carries. */
  let carried: unknown[] = []
  /** By place: which message stands there. */
  let order = new Uint32Array(LEAST_ROOM)
  const places = new Uint32Array(nodes + 1)
  const read = (message: number, field: number): number => lines[message * WIDTH + field] as number

  const makeRoom = (): void => {
    const more = new Uint32Array(2 * lines.length)
    more.set(lines)
    lines = more
    order = new Uint32Array(2 * order.length)
  }
  const messageOf = (message: number): Message => ({
    from: read(message, FROM),
    to: read(message, TO),
    seq: read(message, SEQ),
    kind: read(message, KIND),
    body: carried[message],
    bytes: read(message, BYTES),
    transport: read(message, STREAM) === 1 ? 'stream' : 'datagram',
    sentTick: read(message, SENT),
    dueTick: read(message, DUE),
  })
  /** Sorts by the number of a node, and leaves those of each in their order. */
  const sortBy = (field: number): void => {
    places.fill(0)
    for (const message of order.subarray(0, carried.length)) {
      const node = read(message, field)
      places[node + 1] = (places[node + 1] as number) + 1
    }
    for (let node = 1; node < places.length; node++)
      places[node] = (places[node] as number) + (places[node - 1] as number)
    for (const message of order.slice(0, carried.length)) {
      const node = read(message, field)
      const place = places[node] as number
      order[place] = message
      places[node] = place + 1
    }
  }
  /** What one node sent to another stands together now, as a rule in its order already. */
  const sortBySeq = (): void => {
    for (let last = 1; last < carried.length; last++) {
      const message = order[last] as number
      let place = last
      for (; place > 0 && isBefore(message, order[place - 1] as number); place--)
        order[place] = order[place - 1] as number
      order[place] = message
    }
  }
  const isBefore = (one: number, other: number): boolean =>
    read(one, FROM) === read(other, FROM) &&
    read(one, TO) === read(other, TO) &&
    read(one, SEQ) < read(other, SEQ)

  const put = ({ from, to, seq, kind, body, bytes, transport, sentTick, dueTick }: Message): void => {
    const message = carried.length
    if (message === order.length) makeRoom()
    carried.push(body)
    const line = message * WIDTH
    lines[line + FROM] = from
    lines[line + TO] = to
    lines[line + SEQ] = seq
    lines[line + KIND] = kind
    lines[line + BYTES] = bytes
    lines[line + STREAM] = transport === 'stream' ? 1 : 0
    lines[line + SENT] = sentTick
    lines[line + DUE] = dueTick
  }
  return {
    put,
    sort() {
      for (let message = 0; message < carried.length; message++) order[message] = message
      sortBy(FROM)
      sortBy(TO)
      sortBySeq()
    },
    receiverOf: (place) => (place < carried.length ? read(order[place] as number, TO) : NOBODY),
    at: (place) => messageOf(order[place] as number),
    bodies: () => carried,
    drop(isLost) {
      const kept = carried.map((_, message) => messageOf(message)).filter((message) => !isLost(message))
      carried = []
      for (const message of kept) put(message)
    },
    clear() {
      carried = []
    },
  }
}
