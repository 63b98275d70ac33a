/** Decodes a packet capture into text, one line per memberlist message, reassembling its TCP streams. */
import { formatHostPort } from '../address.ts'
import { readDatagram } from '../codec/datagram.ts'
import { type Envelope, looksEncrypted, openDatagram, openStream, splitLabel } from '../codec/envelope.ts'
import { ENCRYPTED, type Part } from '../codec/part.ts'
import { type Decoded, decodeErr, decodeOk } from '../codec/result.ts'
import {
  createStreamBuffer,
  MAX_STREAM_BYTES,
  type Member,
  type StreamBuffer,
  type StreamMessage,
} from '../codec/stream.ts'
import { formatDecodeError, sanitizeForTerminal } from '../format.ts'
import type { Packet } from './packet.ts'

export interface CaptureOptions {
  /** Keeps only the messages with this label. By default every label is read. */
  readonly label?: string | undefined
  readonly keys?: Envelope['keys']
}

/** A decoded message and the label of its cluster. */
interface Labelled<T> {
  readonly label: string
  readonly decoded: Decoded<T>
}

/** Yields the lines for a capture. Packets that complete no message yield none. */
export function* formatCapture(
  packets: readonly Packet[],
  { label: wanted, keys = [] }: CaptureOptions = {},
): Generator<string> {
  const reassemble = createReassembler(keys)
  for (const packet of packets) {
    const isDatagram = packet.protocol === 'udp'
    const read = isDatagram ? decodeDatagram(packet.payload, keys) : reassemble(packet)
    if (read === null || (wanted !== undefined && read.label !== wanted)) continue
    const { label, decoded } = read
    const text = decoded.ok ? decoded.value.map(formatMessage).join('; ') : formatDecodeError(decoded.why)
    const route = `${formatHostPort(packet.from)} ${isDatagram ? '→' : '⇒'} ${formatHostPort(packet.to)}`
    const prefix = label === '' ? '' : `[${sanitizeForTerminal(label)}] `
    yield `${(packet.ms / 1000).toFixed(3).padStart(9)}  ${route}  ${prefix}${text}`
  }
}

/** A capture may hold several clusters, so plain messages are read whether or not there is a key. */
function decodeDatagram(bytes: Uint8Array, keys: Envelope['keys']): Labelled<readonly StreamMessage[]> {
  const split = splitLabel(bytes)
  if (!split.ok) return { label: '', decoded: split }
  const { label, rest } = split.value
  const decrypted = keys.length > 0 ? openDatagram(bytes, { label, keys }) : decodeErr('encrypted')
  if (decrypted.ok) return { label, decoded: readDatagram(decrypted.value) }
  const plain = readDatagram(rest)
  return { label, decoded: !plain.ok && looksEncrypted(rest) ? decrypted : plain }
}

function formatMessage(message: StreamMessage): string {
  switch (message.kind) {
    case 'push-pull': {
      const { join, members, user } = message
      const more = user.length > 0 ? `; ${user.length} bytes more` : ''
      return `${join ? 'joins with' : 'exchanges'} a list of ${members.length}: ${members.map(formatMember).join(', ')}${more}`
    }
    case 'error':
      return `error: ${sanitizeForTerminal(message.text)}`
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
      return `ping-req for ${sanitizeForTerminal(part.node)} at ${formatHostPort(part.target)}, ${part.seq}${part.nack ? ', or a nack' : ''}`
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
        : `${sanitizeForTerminal(part.from)} declares ${sanitizeForTerminal(part.node)} dead in incarnation ${part.incarnation}`
    case 'user':
      return `${part.bytes.length} bytes of application data`
  }
}

interface Stream {
  /** The next expected sequence number. */
  next: number
  readonly buffer: StreamBuffer
}

/** Returns a function that takes packets in order and returns a stream's message once it is complete. */
function createReassembler(
  keys: Envelope['keys'],
): (packet: Packet) => Labelled<readonly StreamMessage[]> | null {
  const streams = new Map<string, Stream>()
  /** By the direction of a reply: the label of its request, which the reply does not repeat. */
  const labels = new Map<string, string>()
  return ({ from, to, sequence, isSyn, payload }) => {
    const direction = `${formatHostPort(from)} ${formatHostPort(to)}`
    if (isSyn) {
      streams.set(direction, { next: (sequence + 1) >>> 0, buffer: createStreamBuffer(MAX_STREAM_BYTES) })
      labels.delete(direction)
    }
    const stream = streams.get(direction)
    // Skip retransmissions, and out-of-order segments, which will be sent again.
    if (stream === undefined || payload.length === 0 || stream.next !== sequence) return null
    stream.next = (sequence + payload.length) >>> 0
    const split = stream.buffer.add(payload) ? splitLabel(stream.buffer.bytes) : decodeErr('too-much')
    const label = (split.ok && split.value.label) || (labels.get(direction) ?? '')
    if (label !== '') labels.set(`${formatHostPort(to)} ${formatHostPort(from)}`, label)
    const decoded = split.ok
      ? openStream(split.value.rest, { label, keys: split.value.rest[0] === ENCRYPTED ? keys : [] }, 'reply')
      : split
    if (!decoded.ok && decoded.why === 'truncated') return null
    // Each direction carries one message.
    streams.delete(direction)
    return { label, decoded: decoded.ok ? decodeOk([decoded.value]) : decoded }
  }
}
