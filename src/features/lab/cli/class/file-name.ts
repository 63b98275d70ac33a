import { isUtf8 } from 'node:buffer'

/** Decodes a file's name. If it is not UTF-8, each byte becomes a character, so that different names stay different. */
export function decodeFileName(bytes: Buffer): string {
  // macOS stores accents as characters of their own.
  return isUtf8(bytes) ? bytes.toString().normalize() : bytes.toString('latin1')
}
