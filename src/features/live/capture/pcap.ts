/** Reads the UDP and TCP packets of a capture in pcap or pcapng format. */
import { type Packet, readIpPacket, viewOf } from './packet.ts'

/** Why a file cannot be read as a capture. */
export type CaptureError = 'no-capture' | 'link-type'

/** One captured link-layer frame. */
interface LinkFrame {
  readonly ms: number
  readonly linkType: number
  readonly bytes: Uint8Array
}

/** Link header size by link type: loopback, Ethernet, raw IP and Linux's two "any" formats. */
const LINK_BYTES: Readonly<Record<number, number>> = { 0: 4, 1: 14, 101: 0, 113: 16, 276: 20 }

/** Parses a capture. Skips a truncated last record and packets that are neither UDP nor TCP. */
export function readCapture(bytes: Uint8Array): readonly Packet[] | CaptureError {
  if (bytes.length < PCAP_HEADER_BYTES) return 'no-capture'
  const frames = viewOf(bytes).getUint32(0) === SECTION_BLOCK ? readPcapng(bytes) : readPcap(bytes)
  if (frames === null) return 'no-capture'
  if (frames.length > 0 && !frames.some(({ linkType }) => linkType in LINK_BYTES)) return 'link-type'
  const firstMs = frames[0]?.ms ?? 0
  return frames.flatMap(({ ms, linkType, bytes: frame }) => {
    const packet = readIpPacket(frame.subarray(LINK_BYTES[linkType] ?? frame.length))
    return packet === null ? [] : { ms: ms - firstMs, ...packet }
  })
}

const PCAP_HEADER_BYTES = 24
const RECORD_BYTES = 16
/** Timestamp units per millisecond, by magic number: microseconds or nanoseconds. */
const UNITS_PER_MS: Readonly<Record<number, number>> = { 2712847316: 1000, 2712812621: 1_000_000 }

function readPcap(bytes: Uint8Array): LinkFrame[] | null {
  const view = viewOf(bytes)
  const little = UNITS_PER_MS[view.getUint32(0, true)] !== undefined
  const unitsPerMs = UNITS_PER_MS[view.getUint32(0, little)]
  if (unitsPerMs === undefined) return null
  const linkType = view.getUint32(20, little) & 0xffff
  const frames: LinkFrame[] = []
  for (let at = PCAP_HEADER_BYTES; at + RECORD_BYTES <= bytes.length;) {
    const ms = 1000 * view.getUint32(at, little) + view.getUint32(at + 4, little) / unitsPerMs
    const start = at + RECORD_BYTES
    at = start + view.getUint32(at + 8, little)
    if (at <= bytes.length) frames.push({ ms, linkType, bytes: bytes.subarray(start, at) })
  }
  return frames
}

const SECTION_BLOCK = 0x0a0d0d0a
const INTERFACE_BLOCK = 1
const PACKET_BLOCK = 6
const BYTE_ORDER_MAGIC = 0x1a2b3c4d
/** A block has its type and length before its body, and the length again after it. */
const BLOCK_BYTES = 12
const PACKET_HEADER_BYTES = 20
const RESOLUTION_OPTION = 9

interface CaptureInterface {
  readonly linkType: number
  readonly unitsPerMs: number
}

/** Each section of the file has its own byte order and its own interfaces. */
function readPcapng(bytes: Uint8Array): LinkFrame[] | null {
  const view = viewOf(bytes)
  const frames: LinkFrame[] = []
  let interfaces: CaptureInterface[] = []
  let little = true
  for (let at = 0, length = 0; at + BLOCK_BYTES <= bytes.length; at += length) {
    const type = view.getUint32(at, little)
    if (type === SECTION_BLOCK) {
      little = view.getUint32(at + 8, true) === BYTE_ORDER_MAGIC
      if (view.getUint32(at + 8, little) !== BYTE_ORDER_MAGIC) return at === 0 ? null : frames
      interfaces = []
    }
    length = view.getUint32(at + 4, little)
    if (length < BLOCK_BYTES || at + length > bytes.length) break
    const body = bytes.subarray(at + 8, at + length - 4)
    if (type === INTERFACE_BLOCK && body.length >= 8) interfaces.push(readInterface(viewOf(body), little))
    if (type !== PACKET_BLOCK || body.length < PACKET_HEADER_BYTES) continue
    const word = (index: number): number => view.getUint32(at + 8 + 4 * index, little)
    const source = interfaces[word(0)]
    if (source === undefined) continue
    frames.push({
      ms: (word(1) * 0x1_0000_0000 + word(2)) / source.unitsPerMs,
      linkType: source.linkType,
      bytes: body.subarray(PACKET_HEADER_BYTES, PACKET_HEADER_BYTES + word(3)),
    })
  }
  return frames
}

function readInterface(view: DataView, little: boolean): CaptureInterface {
  let unitsPerSecond = 1e6
  // Options are padded to 32 bits.
  for (let at = 8; at + 5 <= view.byteLength; at += 4 + 4 * Math.ceil(view.getUint16(at + 2, little) / 4))
    if (view.getUint16(at, little) === RESOLUTION_OPTION) {
      const resolution = view.getUint8(at + 4)
      const exponent = resolution & 0x7f
      unitsPerSecond = resolution & 0x80 ? Number(1n << BigInt(exponent)) : Number(`1e${exponent}`)
    }
  return { linkType: view.getUint16(0, little), unitsPerMs: unitsPerSecond / 1000 }
}
