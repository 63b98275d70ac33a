/**
 * Packs message blocks, reports and work orders into flat arrays, which threads post and read much faster
 * than objects.
 */

import type { Message, NodeState } from '../../../core/protocol.ts'
import { UNDECLARED } from '../../../core/records/event.ts'
import type { NodeOpening, StartOrder, TickWindow, WindowReport } from '../../tick-window.ts'
import { boxStrings, unboxStrings } from './shared-strings.ts'

export type MessageBlock =
  | Float64Array
  | { readonly row: Float64Array; readonly bodies: readonly unknown[]; readonly hasBoxes: boolean }

const MESSAGE_HEAD = 9
const NO_LIST = -1

/**
 * Packs the messages that one shard sends to another in a window. A numeric list, which most protocols send,
 * is stored in the row; any other body goes into `bodies`. So does an undeclared kind, after its message's body.
 * `sharesStrings` changes the bodies until `restoreBodies` is called.
 *
 * | numbers       | content                                                                     |
 * | ------------- | --------------------------------------------------------------------------- |
 * | 1             | the window in which they were sent                                          |
 * | 9 per message | from, to, seq, kind, bytes, transport, sent tick, due tick, list length     |
 * | its list      | follows each message; length −1 means that the body is in `bodies` instead  |
 */
export function packBlock(
  window: number,
  messages: readonly Message[],
  allocate: BufferPool<Float64Array>,
  sharesStrings = false,
): MessageBlock {
  let length = 1 + MESSAGE_HEAD * messages.length
  for (let i = 0; i < messages.length; i++) {
    const { body } = messages[i] as Message
    if (body instanceof Float64Array) length += body.length
  }
  const row = allocate(length)
  row[0] = window
  const bodies: unknown[] = []
  let at = 1
  for (let i = 0; i < messages.length; i++) {
    const { from, to, seq, kind, undeclaredKind, body, bytes, transport, sentTick, dueTick } = messages[
      i
    ] as Message
    const isList = body instanceof Float64Array
    row[at] = from
    row[at + 1] = to
    row[at + 2] = seq
    row[at + 3] = kind
    row[at + 4] = bytes
    row[at + 5] = transport === 'stream' ? 1 : 0
    row[at + 6] = sentTick
    row[at + 7] = dueTick
    row[at + 8] = isList ? body.length : NO_LIST
    at += MESSAGE_HEAD
    if (isList) {
      row.set(body, at)
      at += body.length
    } else bodies.push(body)
    if (kind === UNDECLARED) bodies.push(undeclaredKind)
  }
  return bodies.length === 0 ? row : { row, bodies, hasBoxes: sharesStrings && boxStrings(bodies) }
}

export function restoreBodies(block: MessageBlock): void {
  if ('row' in block && block.hasBoxes) unboxStrings(block.bodies)
}

/** Returns the window in which a block was sent. */
export function blockWindow(block: MessageBlock): number {
  return blockRow(block)[0] as number
}

/** Reads the messages of a block. */
export function unpackBlock(block: MessageBlock): Message[] {
  const row = blockRow(block)
  const bodies = 'row' in block ? block.bodies : []
  restoreBodies(block)
  const messages: Message[] = []
  // Read as doubles, the fields would each be boxed on the heap.
  const integerAt = (at: number): number => Math.trunc(row[at] as number)
  let bodyIndex = 0
  for (let at = 1; at < row.length;) {
    const length = row[at + 8] as number
    const list = at + MESSAGE_HEAD
    const message: Message = {
      from: integerAt(at),
      to: integerAt(at + 1),
      seq: integerAt(at + 2),
      kind: integerAt(at + 3),
      body: length === NO_LIST ? bodies[bodyIndex++] : listIn(row, list, length),
      bytes: integerAt(at + 4),
      transport: row[at + 5] === 1 ? 'stream' : 'datagram',
      sentTick: integerAt(at + 6),
      dueTick: integerAt(at + 7),
    }
    if (message.kind === UNDECLARED) Object.assign(message, { undeclaredKind: bodies[bodyIndex++] })
    messages.push(message)
    at = list + Math.max(0, length)
  }
  return messages
}

/** Cloning a subarray for a checkpoint clones the whole row, so copy the list unless it is the only one. */
function listIn(row: Float64Array, at: number, length: number): Float64Array {
  return row.length === 1 + MESSAGE_HEAD + length ? row.subarray(at) : row.slice(at, at + length)
}

/** Returns a block's numeric row. */
export function blockRow(block: MessageBlock): Float64Array {
  return 'row' in block ? block.row : block
}

/** Returns an array of the given length with arbitrary contents, valid until the next call. */
export type BufferPool<Row> = (length: number) => Row

/**
 * Creates a reusable buffer for repeated posts. Posting copies the array, so it can be overwritten
 * afterwards, and browsers take longer to allocate a short array than to copy one.
 */
export function createBufferPool<Row extends ArrayLike<number>>(
  Kind: new (length: number) => Row,
): BufferPool<Row> {
  let row = new Kind(0)
  return (length) => {
    if (row.length !== length) row = new Kind(length)
    return row
  }
}

/** A shard that was sent a block of messages. */
export interface BlockRecipient {
  readonly shard: number
  /** Whether the port of a new channel to it is attached. */
  readonly isFirst: boolean
}

const REPORT_HEAD = 8
/** The flags of a report's load. */
const MULTIPLIES = 1
const RUNAWAY = 2
const PRECAUTION = 4
const MAX_WORD = 0xffffffff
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
 * | 2 more      | its load in bytes; the flags of its load                             |
 * | its data    | two words per posting (receiver and fate, due tick), then the events |
 */
export function packReports(
  reports: readonly WindowReport[],
  calls: readonly BlockRecipient[],
  allocate: BufferPool<Uint32Array>,
): Uint32Array {
  let length = 2 + calls.length
  for (let i = 0; i < reports.length; i++) {
    const { posted, words } = reports[i] as WindowReport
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
  for (let i = 0; i < reports.length; i++) {
    const { node, wakeTick, sendTick, quitTick, posted, words, load } = reports[i] as WindowReport
    packed[at++] = node
    packed[at++] = wakeTick
    packed[at++] = sendTick
    packed[at++] = quitTick
    packed[at++] = posted.length
    packed[at++] = words.length
    packed[at++] = Math.min(load?.bytes ?? 0, MAX_WORD)
    packed[at++] =
      (load?.multiplies ? MULTIPLIES : 0) |
      (load?.isRunaway ? RUNAWAY : 0) |
      (load?.isPrecaution ? PRECAUTION : 0)
    for (let j = 0; j < posted.length; j++) packed[at++] = posted[j] as number
    packed.set(words, at)
    at += words.length
  }
  return packed
}

/** Reverses `packReports`. */
export function unpackReports(packed: Uint32Array): { reports: WindowReport[]; calls: BlockRecipient[] } {
  const calls: BlockRecipient[] = []
  const reports: WindowReport[] = []
  const read = (at: number): number => packed[at] as number
  let at = 2 + read(1)
  for (let i = 2; i < at; i++) calls.push({ shard: read(i) >>> 1, isFirst: (read(i) & 1) === 1 })
  while (at < read(0)) {
    const wordsAt = at + REPORT_HEAD + read(at + 4)
    const end = wordsAt + read(at + 5)
    reports.push({
      node: read(at),
      wakeTick: read(at + 1),
      sendTick: read(at + 2),
      quitTick: read(at + 3),
      posted: packed.subarray(at + REPORT_HEAD, wordsAt),
      words: packed.subarray(wordsAt, end),
      load:
        read(at + 6) > 0
          ? {
              bytes: read(at + 6),
              multiplies: (read(at + 7) & MULTIPLIES) !== 0,
              isRunaway: (read(at + 7) & RUNAWAY) !== 0,
              isPrecaution: (read(at + 7) & PRECAUTION) !== 0,
            }
          : undefined,
    })
    at = end
  }
  return { reports, calls }
}

/**
 * Windows are numbered consecutively, regardless of their ticks, so that messages from different windows are
 * never confused.
 */
export interface WindowBarrier {
  readonly window: number
  /** The blocks sent to the shard before this window, since its worker started or was restored. */
  readonly expect: number
}

/** What the nodes of a shard have to do in a window. */
export interface ShardWork extends WindowBarrier, Pick<TickWindow, 'from' | 'until' | 'opens' | 'load'> {
  readonly starts: readonly { readonly start: StartOrder; readonly memory: NodeState | null }[]
}

/**
 * A shard's work for one window. One is sent per shard and round, and usually the nodes just continue, so
 * that case is packed as an array of numbers.
 */
export type WorkOrder = PlainOrder | ({ readonly type: 'open' } & ShardWork)

type PlainOrder = readonly [
  window: number,
  expect: number,
  from: number,
  until: number,
  nodes: number,
  ...nodesAndCallers: readonly number[],
]

const ORDER_HEAD = 5

/** Packs the work as an array of numbers if possible. */
export function packWork(work: ShardWork): WorkOrder {
  const { window, expect, from, until, starts, opens, load } = work
  if (starts.length > 0 || load !== undefined || !opens.every(isPlain)) return { type: 'open', ...work }
  return [window, expect, from, until, opens.length, ...opens.map(({ node }) => node)]
}

/** Unpacks an array made by `packWork`. */
export function unpackWork(order: PlainOrder): ShardWork {
  const opens: NodeOpening[] = []
  for (let at = ORDER_HEAD; at < ORDER_HEAD + order[4]; at++) opens.push({ node: order[at] as number })
  return { window: order[0], expect: order[1], from: order[2], until: order[3], starts: [], opens }
}

/** Appends the shards whose ports are attached to the order. */
export function withCallers(order: PlainOrder, callers: readonly number[]): PlainOrder {
  return [...order, ...callers]
}

/** Returns the shards whose ports are attached to the order, in port order. */
export function callersIn(order: PlainOrder): readonly number[] {
  return order.slice(ORDER_HEAD + order[4])
}

/** Whether an opening holds only the node. */
function isPlain(opening: NodeOpening): boolean {
  return Object.keys(opening).length === 1
}
