/** The compression of long links, in zlib's format. */
import { strFromU8, strToU8, Unzlib, zlibSync } from 'fflate'

/** This much inflates to a megabyte at most. */
const CHUNK_BYTES = 1024

/** Returns a binary string, which has a character for each byte. */
export function deflate(text: string): string {
  return strFromU8(zlibSync(strToU8(text), { level: 9 }), true)
}

/**
 * Inflates as much of a binary string as is there, and ignores what follows its end. Stops soon after `maxBytes`.
 * Returns null if it is not in that format. The caller must check that the input has the returned `checksum`.
 */
export function inflate(binary: string, maxBytes: number): { binary: string; checksum: string } | null {
  let inflated = ''
  const stream = new Unzlib((bytes) => {
    inflated += strFromU8(bytes, true)
  })
  try {
    for (let at = 0; at < binary.length && inflated.length <= maxBytes; at += CHUNK_BYTES)
      stream.push(strToU8(binary.slice(at, at + CHUNK_BYTES), true))
  } catch {
    return null
  }
  // fflate writes the checksum but never checks it, and a damaged stream can still inflate to valid JSON.
  const checksum = zlibSync(strToU8(inflated, true), { level: 0 }).subarray(-4)
  return { binary: inflated, checksum: strFromU8(checksum, true) }
}
