import { readFileSync } from 'node:fs'
import type { Packet } from '../../../../src/features/live/capture/packet.ts'
import { readCapture } from '../../../../src/features/live/capture/pcap.ts'

const file = new URL('../../../interop/captures/serf-five-agents.pcap', import.meta.url)

/** Nineteen seconds of five real Serf agents and one more member, on loopback. */
export const CAPTURE = Uint8Array.from(readFileSync(file))

export function packetsOf(bytes = CAPTURE): readonly Packet[] {
  const packets = readCapture(bytes)
  if (typeof packets === 'string') throw new Error(packets)
  return packets
}

/** The contents of its datagrams. */
export const DATAGRAMS = packetsOf()
  .filter(({ protocol }) => protocol === 'udp')
  .map(({ payload }) => payload)

/** The contents of its streams, each message in one segment. */
export const STREAMS = packetsOf()
  .filter(({ protocol, payload }) => protocol === 'tcp' && payload.length > 0)
  .map(({ payload }) => payload)
