/** Reassembles the TCP streams of a capture. */
import { formatHostPort } from '../address.ts'
import { type Decoded, decodeErr } from '../codec/refusal.ts'
import { MAX_STREAM_BYTES, readStream, type StreamMessage } from '../codec/stream.ts'
import { createStreamBuffer, type StreamBuffer } from '../codec/tape.ts'
import type { Packet } from './pcap.ts'

interface Stream {
  /** The next expected sequence number. */
  next: number
  readonly tape: StreamBuffer
}

/** Returns a function that takes packets in order and returns a stream's message once it is complete. */
export function createReassembler(): (packet: Packet) => Decoded<StreamMessage> | null {
  const streams = new Map<string, Stream>()
  return ({ from, to, sequence, isSyn, payload }) => {
    const direction = `${formatHostPort(from)} ${formatHostPort(to)}`
    if (isSyn)
      streams.set(direction, { next: (sequence + 1) >>> 0, tape: createStreamBuffer(MAX_STREAM_BYTES) })
    const stream = streams.get(direction)
    // Skip retransmissions, and out-of-order segments, which will be sent again.
    if (stream === undefined || payload.length === 0 || stream.next !== sequence) return null
    stream.next = (sequence + payload.length) >>> 0
    const decoded = stream.tape.add(payload) ? readStream(stream.tape.bytes) : decodeErr('too-much')
    if (!decoded.ok && decoded.why === 'truncated') return null
    // Each direction carries one message.
    streams.delete(direction)
    return decoded
  }
}
