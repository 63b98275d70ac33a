/** Reads the addresses, ports and payload of an IP packet. */
import { ipFromBytes } from '../address.ts'

export interface Packet {
  /** Milliseconds since the first packet. */
  readonly ms: number
  readonly protocol: 'udp' | 'tcp'
  readonly from: { readonly host: string; readonly port: number }
  readonly to: { readonly host: string; readonly port: number }
  /** TCP only: the sequence number, and whether SYN is set. */
  readonly sequence: number
  readonly isSyn: boolean
  readonly payload: Uint8Array
}

const TCP = 6
const UDP = 17

/** Returns null for anything but a UDP or TCP packet. */
export function readIpPacket(bytes: Uint8Array): Omit<Packet, 'ms'> | null {
  const version = (bytes[0] ?? 0) >> 4
  if (version === 4) return readIpv4(bytes)
  return version === 6 ? readIpv6(bytes) : null
}

function readIpv4(bytes: Uint8Array): Omit<Packet, 'ms'> | null {
  const start = 4 * ((bytes[0] ?? 0) & 15)
  if (start < 20 || bytes.length < start) return null
  const view = viewOf(bytes)
  // Skip fragments, which have no ports.
  if ((view.getUint16(6) & 0x3fff) !== 0) return null
  const end = Math.min(bytes.length, Math.max(start, view.getUint16(2)))
  return readSegment(bytes[9], bytes.subarray(12, 16), bytes.subarray(16, 20), bytes.subarray(start, end))
}

function readIpv6(bytes: Uint8Array): Omit<Packet, 'ms'> | null {
  if (bytes.length < 40) return null
  const end = Math.min(bytes.length, 40 + viewOf(bytes).getUint16(4))
  return readSegment(bytes[6], bytes.subarray(8, 24), bytes.subarray(24, 40), bytes.subarray(40, end))
}

function readSegment(
  protocol: number | undefined,
  source: Uint8Array,
  target: Uint8Array,
  bytes: Uint8Array,
): Omit<Packet, 'ms'> | null {
  const headBytes = protocol === UDP ? 8 : 20
  if ((protocol !== UDP && protocol !== TCP) || bytes.length < headBytes) return null
  const view = viewOf(bytes)
  const from = { host: ipFromBytes(source) ?? '', port: view.getUint16(0) }
  const to = { host: ipFromBytes(target) ?? '', port: view.getUint16(2) }
  if (protocol === UDP)
    return { protocol: 'udp', from, to, sequence: 0, isSyn: false, payload: bytes.subarray(headBytes) }
  const start = 4 * (view.getUint8(12) >> 4)
  const isSyn = (view.getUint8(13) & 2) !== 0
  return { protocol: 'tcp', from, to, sequence: view.getUint32(4), isSyn, payload: bytes.subarray(start) }
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
}
