/** Decodes a packet capture into text, one line per memberlist message, reassembling its TCP streams. */
import { formatHostPort } from '../address.ts'
import { readDatagram } from '../codec/datagram.ts'
import type { Part } from '../codec/part.ts'
import { type Decoded, decodeErr } from '../codec/result.ts'
import {
  createStreamBuffer,
  MAX_STREAM_BYTES,
  type Member,
  readStream,
  type StreamBuffer,
  type StreamMessage,
} from '../codec/stream.ts'
import { formatDecodeError, sanitizeForTerminal } from '../format.ts'
import type { Packet } from './pcap.ts'

/** Yields the lines for a capture. Packets that complete no message yield none. */
export function* formatCapture(packets: readonly Packet[]): Generator<string> {
  const reassemble = createReassembler()
  for (const packet of packets) {
    const { protocol, payload } = packet
    if (protocol === 'udp') {
      const parts = readDatagram(payload)
      yield line(
        packet,
        '→',
        parts.ok ? parts.value.map(formatPart).join('; ') : formatDecodeError(parts.why),
      )
      continue
    }
    const decoded = reassemble(packet)
    if (decoded !== null) yield line(packet, '⇒', formatStreamMessage(decoded))
  }
}

function line({ ms, from, to }: Packet, arrow: string, words: string): string {
  return `${(ms / 1000).toFixed(3).padStart(9)}  ${formatHostPort(from)} ${arrow} ${formatHostPort(to)}  ${words}`
}

function formatStreamMessage(decoded: Decoded<StreamMessage>): string {
  if (!decoded.ok) return formatDecodeError(decoded.why)
  const message = decoded.value
  switch (message.kind) {
    case 'push-pull': {
      const { join, members, user } = message
      const more = user.length > 0 ? `; ${user.length} bytes more` : ''
      return `${join ? 'joins with' : 'exchanges'} a list of ${members.length}: ${members.map(formatMember).join(', ')}${more}`
    }
    case 'error':
      return `complains: ${sanitizeForTerminal(message.text)}`
    default:
      return formatPart(message)
  }
}

function formatMember({ name, address, incarnation, state }: Member): string {
  return `${sanitizeForTerminal(name)} at ${formatHostPort(address)} ${state} in incarnation ${incarnation}`
}

function formatPart(part: Part): string {
  switch (part.kind) {
    case 'ping':
      return `ping ${part.seq} for ${sanitizeForTerminal(part.node)}`
    case 'indirect-ping':
      return `asks for a ping of ${sanitizeForTerminal(part.node)} at ${formatHostPort(part.target)}, ${part.seq}${part.nack ? ', or a nack' : ''}`
    case 'ack':
    case 'nack':
      return `${part.kind} ${part.seq}`
    case 'alive':
      return `${sanitizeForTerminal(part.node)} at ${formatHostPort(part.address)} is alive in incarnation ${part.incarnation}`
    case 'suspect':
      return `${sanitizeForTerminal(part.from)} suspects ${sanitizeForTerminal(part.node)} in incarnation ${part.incarnation}`
    case 'dead':
      return part.from === part.node
        ? `${sanitizeForTerminal(part.node)} leaves in incarnation ${part.incarnation}`
        : `${sanitizeForTerminal(part.from)} holds ${sanitizeForTerminal(part.node)} dead in incarnation ${part.incarnation}`
    case 'user':
      return `${part.bytes.length} bytes of the program that runs there`
  }
}

interface Stream {
  /** The next expected sequence number. */
  next: number
  readonly tape: StreamBuffer
}

/** Returns a function that takes packets in order and returns a stream's message once it is complete. */
function createReassembler(): (packet: Packet) => Decoded<StreamMessage> | null {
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
