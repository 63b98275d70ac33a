/**
 * Trace events, packed into 32-bit words to avoid an object per event. The first word holds the kind (4
 * bits), a node (14 bits) and a detail (14 bits). Learn, judge, note, cell and send belong to the preceding
 * up, deliver or wake, which names the acting node and, for deliver, the causing message. A touch records what a
 * fault did to an in-flight message.
 *
 * | kind    | node     | detail           | further words         |
 * | ------- | -------- | ---------------- | --------------------- |
 * | tick    |          |                  | tick                  |
 * | down    | node     | reason           |                       |
 * | drop    | receiver | reason           | sender, seq           |
 * | up      | node     |                  |                       |
 * | deliver | receiver |                  | sender, seq           |
 * | wake    | node     |                  |                       |
 * | learn   | subject  |                  | timestamp (low, high) |
 * | judge   | subject  | from + 16·to     |                       |
 * | send    | receiver | kind, transport  | seq, due tick, bytes  |
 * | note    | subject  | which note       | value                 |
 * | pause   | node     | paused, resumed  |                       |
 * | touch   | receiver | what was done    | sender, seq, due tick |
 * | cell    |          | which cell       | a double (high, low)  |
 */
import { hashString } from '../math/rng.ts'

export const TICK = 1
export const DOWN = 2
export const DROP = 3
export const UP = 4
export const DELIVER = 5
export const WAKE = 6
export const LEARN = 7
export const JUDGE = 8
export const SEND = 9
export const NOTE = 10
export const PAUSE = 11
export const TOUCH = 12
export const CELL = 13
/**
 * Only in a node's report, never in a trace: one character of the name of the next send's undeclared kind, in the
 * upper 16 bits.
 */
export const KIND_CHARACTER = 14

/** Details of a pause. */
export const FROZE = 0
export const RESUMED = 1

/** What a fault can do to an in-flight message: reschedule, duplicate or corrupt it. */
export const MOVED = 0
export const COPIED = 1
export const GARBLED = 2

/** Why a node is down or a message was dropped. Higher reason codes identify faults. */
export const REASONS = ['killed', 'crashed', 'gone', 'left', 'absent', 'quit'] as const
export const KILLED = 0
export const CRASHED = 1
export const GONE = 2
export const LEFT = 3
export const NOT_YET = 4
export const QUIT = 5

/** Added to the kind of a message that is sent over a stream. */
export const BY_STREAM = 8192
/** The kind of a message that has an `undeclaredKind`, until the trace gives it an index. */
export const UNDECLARED = BY_STREAM - 1

const FIRST_FAULT_REASON = 16

/**
 * Returns a fault's reason code. It is a hash of the kind, so adding a fault does not renumber the others.
 */
export function faultReasonCode(kind: string): number {
  return FIRST_FAULT_REASON + ((hashString(kind) >>> 0) % (MAXIMUM_REASON - FIRST_FAULT_REASON))
}

/** Returns the name of a reason code: one of REASONS, or a fault's kind. */
export function reasonName(reason: number, faults: readonly { readonly kind: string }[]): string {
  return REASONS[reason] ?? faults.find(({ kind }) => faultReasonCode(kind) === reason)?.kind ?? 'unknown'
}

/** A duplicate has its original's sequence number plus one of these, so it uses none of the sender's. */
export const LINK_COPY = 0x40000000
export const MANUAL_COPY = 0x80000000

/** How many words an event takes, by kind. */
export const EVENT_WORDS: readonly number[] = [0, 2, 1, 3, 1, 3, 1, 3, 1, 4, 2, 1, 4, 3, 1]

/** The most members that an event's node field can address. */
export const MAXIMUM_MEMBERS = 16384
const MAXIMUM_REASON = 8191

/** Where the node and the detail begin in the first word of an event, in bits. */
export const NODE_BIT = 4
export const DETAIL_BIT = 18

/** The first word of an event. */
export function headWord(kind: number, node: number, detail: number): number {
  return (kind | (node << NODE_BIT) | (detail << DETAIL_BIT)) >>> 0
}

export function eventKind(head: number): number {
  return head & 15
}

export function eventNode(head: number): number {
  return (head >>> 4) & 16383
}

export function eventDetail(head: number): number {
  return head >>> 18
}

export function fromWords(low: number, high: number): number {
  return (high | 0) * 4294967296 + low
}

const double = new DataView(new ArrayBuffer(8))

/** The bits of a double, so that a fraction is recorded exactly. */
export function doubleWords(value: number): readonly [high: number, low: number] {
  double.setFloat64(0, value)
  return [double.getUint32(0), double.getUint32(4)]
}

export function doubleFromWords(high: number, low: number): number {
  double.setUint32(0, high)
  double.setUint32(4, low)
  return double.getFloat64(0)
}

/** A growable buffer of event words. */
export interface EventWriter {
  readonly length: number
  write1(head: number): void
  write2(head: number, a: number): void
  write3(head: number, a: number, b: number): void
  write4(head: number, a: number, b: number, c: number): void
  append(words: Uint32Array, start: number, end: number): void
  /** Reserves `max` words and calls `write`, which fills them from `at` and returns the end index. */
  fill(max: number, write: (words: Uint32Array, at: number) => number): void
  /** Returns a copy of the words written so far and empties the buffer. */
  take(): Uint32Array<ArrayBuffer>
  /** Like `take`, but returns a view that is only valid until the next write. */
  lend(): Uint32Array<ArrayBuffer>
}

const MIN_WORDS = 256

export function createEventWriter(): EventWriter {
  // Allocated on first use: in a large, unrecorded cluster most writers stay empty.
  let words = new Uint32Array(0)
  let length = 0
  const reserve = (more: number): number => {
    if (length + more > words.length) {
      const larger = new Uint32Array(Math.max(MIN_WORDS, words.length * 2, length + more))
      larger.set(words.subarray(0, length))
      words = larger
    }
    const at = length
    length += more
    return at
  }
  return {
    get length() {
      return length
    },
    write1(head) {
      // `reserve` may replace the array, so call it before reading `words`.
      const at = reserve(1)
      words[at] = head
    },
    write2(head, a) {
      const at = reserve(2)
      words[at] = head
      words[at + 1] = a
    },
    write3(head, a, b) {
      const at = reserve(3)
      words[at] = head
      words[at + 1] = a
      words[at + 2] = b
    },
    write4(head, a, b, c) {
      const at = reserve(4)
      words[at] = head
      words[at + 1] = a
      words[at + 2] = b
      words[at + 3] = c
    },
    append(source, start, end) {
      // Most ranges are a few words long, and copying them is cheaper than creating a subarray.
      let at = reserve(end - start)
      for (let i = start; i < end; i++) words[at++] = source[i] as number
    },
    fill(max, write) {
      const at = reserve(max)
      length = write(words, at)
    },
    take() {
      const taken = words.slice(0, length)
      length = 0
      return taken
    },
    lend() {
      const lent = words.subarray(0, length)
      length = 0
      return lent
    },
  }
}

/** Flips one bit of an integer, which may be wider than 32 bits. Bit 0 is the least significant. */
export function flipBit(value: number, bit: number): number {
  let weight = 1
  for (let i = 0; i < bit; i++) weight *= 2
  return Math.floor(value / weight) % 2 === 0 ? value + weight : value - weight
}
