/** Reads the UDP and TCP packets of a tcpdump capture (pcap, not pcapng). */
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

/** Why a file cannot be read as a capture. */
export type CaptureError = 'no-capture' | 'pcapng' | 'link-type'

const HEADER_BYTES = 24
const RECORD_BYTES = 16
const PCAPNG = 0x0a0d0d0a
/** Timestamp units per millisecond, by magic number: microseconds or nanoseconds. */
const UNITS_PER_MS: Readonly<Record<number, number>> = { 2712847316: 1000, 2712812621: 1_000_000 }
/** Link header size by link type: loopback, Ethernet, raw IP and Linux's two "any" formats. */
const LINK_BYTES: Readonly<Record<number, number>> = { 0: 4, 1: 14, 101: 0, 113: 16, 276: 20 }
const TCP = 6
const UDP = 17

/** Parses a capture. Skips a truncated last record and packets that are neither UDP nor TCP. */
export function readCapture(bytes: Uint8Array): readonly Packet[] | CaptureError {
  if (bytes.length < HEADER_BYTES) return 'no-capture'
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  if (view.getUint32(0) === PCAPNG) return 'pcapng'
  const little = UNITS_PER_MS[view.getUint32(0, true)] !== undefined
  const unitsPerMs = UNITS_PER_MS[view.getUint32(0, little)]
  if (unitsPerMs === undefined) return 'no-capture'
  const linkBytes = LINK_BYTES[view.getUint32(20, little) & 0xffff]
  if (linkBytes === undefined) return 'link-type'

  const packets: Packet[] = []
  let firstMs = Number.NaN
  let at = HEADER_BYTES
  while (at + RECORD_BYTES <= bytes.length) {
    const ms = 1000 * view.getUint32(at, little) + view.getUint32(at + 4, little) / unitsPerMs
    if (Number.isNaN(firstMs)) firstMs = ms
    const start = at + RECORD_BYTES
    const end = start + view.getUint32(at + 8, little)
    if (end > bytes.length) break
    const packet = readPacket(bytes.subarray(Math.min(start + linkBytes, end), end))
    if (packet !== null) packets.push({ ms: ms - firstMs, ...packet })
    at = end
  }
  return packets
}

function readPacket(bytes: Uint8Array): Omit<Packet, 'ms'> | null {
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

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
}
