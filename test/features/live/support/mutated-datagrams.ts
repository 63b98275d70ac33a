import { encode } from '@msgpack/msgpack'
import { compress } from '../../../../src/features/live/codec/lzw.ts'
import type { Rng } from '../../../../src/sim/core/math/rng.ts'

export const packed = (text: Uint8Array) =>
  Buffer.concat([Uint8Array.of(9), encode({ Algo: 0, Buf: compress(text) })])

/** A corrupted or forged datagram. */
export function mutateDatagram(datagrams: readonly Uint8Array[], rng: Rng): Uint8Array {
  let bytes = Buffer.from(datagrams[rng.below(datagrams.length)] as Uint8Array)
  // A checksum would reject the mutation before any other code ran.
  if (bytes[0] === 12) bytes = bytes.subarray(5)
  for (let i = 1 + rng.below(3); i > 0; i--) {
    const at = rng.below(bytes.length + 1)
    const end = Math.min(bytes.length, at + rng.below(12))
    const put = [
      () => Buffer.alloc(0),
      () => Buffer.of(rng.below(256)),
      () => Buffer.of(0xdc + rng.below(4), 0xff, 0xff, 0xff, 0xff),
      () => Buffer.concat([bytes.subarray(at, end), bytes.subarray(at, end)]),
    ][rng.below(4)] as () => Buffer
    bytes = Buffer.concat([bytes.subarray(0, at), put(), bytes.subarray(rng.below(2) === 0 ? at : end)])
  }
  if (rng.below(8) === 0) bytes = packed(bytes)
  return bytes
}
