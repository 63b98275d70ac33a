/** Puts the segments of the streams in a capture together again. */
import { writeAddress } from '../address.ts'
import { type Decoded, refused } from '../codec/refusal.ts'
import { MOST_BYTES, readStream, type Speech } from '../codec/stream.ts'
import { createTape, type Tape } from '../codec/tape.ts'
import type { Packet } from './pcap.ts'

interface Stream {
  /** The number of the byte that comes next. */
  next: number
  readonly tape: Tape
}

/** Takes one packet after the other, and answers with what a stream has said once that is whole. */
export function createStreams(): (packet: Packet) => Decoded<Speech> | null {
  const streams = new Map<string, Stream>()
  return ({ from, to, sequence, begins, payload }) => {
    const way = `${writeAddress(from)} ${writeAddress(to)}`
    if (begins) streams.set(way, { next: (sequence + 1) >>> 0, tape: createTape(MOST_BYTES) })
    const stream = streams.get(way)
    // What was sent again has been heard, and what comes too soon will be sent again.
    if (stream === undefined || payload.length === 0 || stream.next !== sequence) return null
    stream.next = (sequence + payload.length) >>> 0
    const said = stream.tape.add(payload) ? readStream(stream.tape.bytes) : refused('too-much')
    if (!said.ok && said.why === 'truncated') return null
    // Each end says one thing.
    streams.delete(way)
    return said
  }
}
