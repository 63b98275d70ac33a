/** Decodes a packet capture into text, one line per memberlist message. */
import { writeAddress } from '../address.ts'
import { readDatagram } from '../codec/datagram.ts'
import type { Part } from '../codec/part.ts'
import type { Decoded } from '../codec/refusal.ts'
import type { Member, Speech } from '../codec/stream.ts'
import { plain, refusalInWords } from '../words.ts'
import type { Packet } from './pcap.ts'
import { createStreams } from './streams.ts'

/** Yields the lines for a capture. Packets that complete no message yield none. */
export function* linesOf(packets: readonly Packet[]): Generator<string> {
  const reassemble = createStreams()
  for (const packet of packets) {
    const { protocol, payload } = packet
    if (protocol === 'udp') {
      const parts = readDatagram(payload)
      yield line(packet, '→', parts.ok ? parts.value.map(formatPart).join('; ') : refusalInWords(parts.why))
      continue
    }
    const decoded = reassemble(packet)
    if (decoded !== null) yield line(packet, '⇒', formatStreamMessage(decoded))
  }
}

function line({ ms, from, to }: Packet, arrow: string, words: string): string {
  return `${(ms / 1000).toFixed(3).padStart(9)}  ${writeAddress(from)} ${arrow} ${writeAddress(to)}  ${words}`
}

function formatStreamMessage(decoded: Decoded<Speech>): string {
  if (!decoded.ok) return refusalInWords(decoded.why)
  const message = decoded.value
  switch (message.kind) {
    case 'push-pull': {
      const { join, members, user } = message
      const more = user.length > 0 ? `; ${user.length} bytes more` : ''
      return `${join ? 'joins with' : 'exchanges'} a list of ${members.length}: ${members.map(formatMember).join(', ')}${more}`
    }
    case 'error':
      return `complains: ${plain(message.text)}`
    default:
      return formatPart(message)
  }
}

function formatMember({ name, address, incarnation, state }: Member): string {
  return `${plain(name)} at ${writeAddress(address)} ${state} in incarnation ${incarnation}`
}

function formatPart(part: Part): string {
  switch (part.kind) {
    case 'ping':
      return `ping ${part.seq} for ${plain(part.node)}`
    case 'indirect-ping':
      return `asks for a ping of ${plain(part.node)} at ${writeAddress(part.target)}, ${part.seq}${part.nack ? ', or a nack' : ''}`
    case 'ack':
    case 'nack':
      return `${part.kind} ${part.seq}`
    case 'alive':
      return `${plain(part.node)} at ${writeAddress(part.address)} is alive in incarnation ${part.incarnation}`
    case 'suspect':
      return `${plain(part.from)} suspects ${plain(part.node)} in incarnation ${part.incarnation}`
    case 'dead':
      return part.from === part.node
        ? `${plain(part.node)} leaves in incarnation ${part.incarnation}`
        : `${plain(part.from)} holds ${plain(part.node)} dead in incarnation ${part.incarnation}`
    case 'user':
      return `${part.bytes.length} bytes of the program that runs there`
  }
}
