/** Reassembles the TCP streams of a capture. */
import { writeAddress } from '../address.ts'
import { type Decoded, refused } from '../codec/refusal.ts'
import { MOST_BYTES, readStream, type Speech } from '../codec/stream.ts'
import { createTape, type Tape } from '../codec/tape.ts'
import type { Packet } from './pcap.ts'

interface Stream {
  /** The next expected sequence number. */
  next: number
  readonly tape: Tape
}

/** Returns a function that takes packets in order and returns a stream's message once it is complete. */
export function createStreams(): (packet: Packet) => Decoded<Speech> | null {
  const streams = new Map<string, Stream>()
  return ({ from, to, sequence, isSyn, payload }) => {
    const direction = `${writeAddress(from)} ${writeAddress(to)}`
    if (isSyn) streams.set(direction, { next: (sequence + 1) >>> 0, tape: createTape(MOST_BYTES) })
    const stream = streams.get(direction)
    // Skip retransmissions, and out-of-order segments, which will be sent again.
    if (stream === undefined || payload.length === 0 || stream.next !== sequence) return null
    stream.next = (sequence + payload.length) >>> 0
    const decoded = stream.tape.add(payload) ? readStream(stream.tape.bytes) : refused('too-much')
    if (!decoded.ok && decoded.why === 'truncated') return null
    // Each direction carries one message.
    streams.delete(direction)
    return decoded
  }
}
