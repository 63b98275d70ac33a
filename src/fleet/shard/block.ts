/**
 * Packs message blocks, reports and work orders into flat arrays, which threads post and read much faster
 * than objects.
 */
import type { Message } from '../../core/protocol.ts'
import type { BufferPool } from './room.ts'

export type MessageBlock = Float64Array | { readonly row: Float64Array; readonly bodies: readonly unknown[] }

const MESSAGE_HEAD = 9
const NO_LIST = -1

/**
 * Packs the messages that one shard sends to another in a window. A numeric list, which most protocols send,
 * is stored in the row; any other body goes into `bodies`.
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
    const { from, to, seq, kind, body, bytes, transport, sentTick, dueTick } = messages[i] as Message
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
  }
  return bodies.length === 0 ? row : { row, bodies }
}

/** Returns the window in which a block was sent. */
export function blockWindow(block: MessageBlock): number {
  return blockRow(block)[0] as number
}

/** Reads the messages of a block. */
export function unpackBlock(block: MessageBlock): Message[] {
  const row = blockRow(block)
  const bodies = 'row' in block ? block.bodies : []
  const messages: Message[] = []
  let bodyIndex = 0
  for (let at = 1; at < row.length; ) {
    const length = row[at + 8] as number
    const list = at + MESSAGE_HEAD
    messages.push({
      from: row[at] as number,
      to: row[at + 1] as number,
      seq: row[at + 2] as number,
      kind: row[at + 3] as number,
      body: length === NO_LIST ? bodies[bodyIndex++] : listIn(row, list, length),
      bytes: row[at + 4] as number,
      transport: row[at + 5] === 1 ? 'stream' : 'datagram',
      sentTick: row[at + 6] as number,
      dueTick: row[at + 7] as number,
    })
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
