/**
 * Messages that travel together from one shard to another: one row of numbers, since a thread posts and reads one row
 * much faster than many objects. A list of numbers, which most protocols send, stands in the row; any other body goes beside it.
 *
 * | numbers       |                                                                                    |
 * | ------------- | ---------------------------------------------------------------------------------- |
 * | 1             | the window in which they were posted                                               |
 * | 9 a message   | from, to, number, kind, bytes, transport, sent tick, due tick, length of the list  |
 * | its list      | behind each message; one of length −1 is none, and goes beside the row             |
 */
import type { Message } from '../../core/protocol.ts'
import type { Room } from './room.ts'

export type Block = Float64Array | { readonly row: Float64Array; readonly bodies: readonly unknown[] }

const HEAD = 9
const NO_LIST = -1

/** Packs messages that were posted in a window. */
export function packBlock(window: number, messages: readonly Message[], room: Room<Float64Array>): Block {
  let length = 1 + HEAD * messages.length
  for (let i = 0; i < messages.length; i++) {
    const { body } = messages[i] as Message
    if (body instanceof Float64Array) length += body.length
  }
  const row = room(length)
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
    at += HEAD
    if (isList) {
      row.set(body, at)
      at += body.length
    } else bodies.push(body)
  }
  return bodies.length === 0 ? row : { row, bodies }
}

/** The window in which a block was posted. */
export function windowOf(block: Block): number {
  return rowOf(block)[0] as number
}

/** Reads the messages of a block. */
export function unpackBlock(block: Block): Message[] {
  const row = rowOf(block)
  const bodies = 'row' in block ? block.bodies : []
  const messages: Message[] = []
  let beside = 0
  for (let at = 1; at < row.length; ) {
    const length = row[at + 8] as number
    const list = at + HEAD
    messages.push({
      from: row[at] as number,
      to: row[at + 1] as number,
      seq: row[at + 2] as number,
      kind: row[at + 3] as number,
      body: length === NO_LIST ? bodies[beside++] : listIn(row, list, length),
      bytes: row[at + 4] as number,
      transport: row[at + 5] === 1 ? 'stream' : 'datagram',
      sentTick: row[at + 6] as number,
      dueTick: row[at + 7] as number,
    })
    at = list + Math.max(0, length)
  }
  return messages
}

/** A checkpoint takes the whole row along with a part of it: so a list is copied, unless it is alone there. */
function listIn(row: Float64Array, at: number, length: number): Float64Array {
  return row.length === 1 + HEAD + length ? row.subarray(at) : row.slice(at, at + length)
}

/** The numbers of a block. */
export function rowOf(block: Block): Float64Array {
  return 'row' in block ? block.row : block
}
