/** Decodes the bytes of a file in the encodings that editors and shells save. */
import { err, ok, type Result } from '../sim/core/result.ts'
import { positionIn } from './json.ts'

const REPLACEMENT = '\ufffd'
/** How many bytes are examined to tell one legacy encoding from another. */
const SAMPLE_BYTES = 1_000_000

/** Decodes UTF-8, UTF-16, Windows-1252 or GBK. Anything else is an error rather than garbled text. */
export function decodeText(bytes: Uint8Array): Result<string> {
  const unicode = unicodeEncodingOf(bytes)
  const text = decodeStrictly(bytes, unicode) ?? (unicode === 'utf-8' ? decodeLegacy(bytes) : null)
  // No text has a NUL, but images, archives and UTF-32 do.
  if (text !== null && !text.includes('\0')) return ok(text)
  const lossy = new TextDecoder(unicode).decode(bytes)
  if (lossy.includes('\0')) return err('not-text')
  return err('unknown-encoding', positionIn(lossy, lossy.indexOf(REPLACEMENT)))
}

/** A text that starts with an ASCII character, as JSON does, shows UTF-16 even without a byte order mark. */
export function unicodeEncodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le'
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8'
}

/** Returns null if the bytes are not valid in the encoding. */
function decodeStrictly(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/** Decodes what Windows calls ANSI in Western Europe, the Americas and China; null if it is neither. */
function decodeLegacy(bytes: Uint8Array): string | null {
  const start = bytes.findIndex((byte) => byte >= 0x80)
  const sample = bytes.subarray(Math.max(0, start - 1), start + SAMPLE_BYTES)
  const asUtf8 = new TextDecoder('utf-8', { ignoreBOM: true }).decode(sample)
  // More valid characters than invalid ones: this is UTF-8 that was damaged.
  if (count(asUtf8, /[\u0080-\ufffc]/g) > count(asUtf8, /\ufffd/g)) return null
  const binary = Array.from(sample, (byte) => String.fromCharCode(byte)).join('')
  if (isChinese(binary)) return decodeStrictly(bytes, 'gb18030')
  // Western words have few accented letters in a row. Cyrillic, Greek and Japanese ones have nothing else.
  return /[\x80-\xff]{4}/.test(binary) ? null : decodeStrictly(bytes, 'windows-1252')
}

/** Whether most non-ASCII bytes pair up into GBK's punctuation and its 3,755 common characters. */
function isChinese(binary: string): boolean {
  // A lone pair inside a Latin word is two accented letters.
  const pairs = binary.replace(/[a-z][\xc0-\xff]{2}[a-z]/gi, '').match(/[\x81-\xfe]./gs) ?? []
  const common = pairs.filter((pair) => /[\xa1-\xa3\xb0-\xd7][\xa1-\xfe]/.test(pair))
  return common.length > 0.8 * pairs.length
}

function count(text: string, pattern: RegExp): number {
  return text.match(pattern)?.length ?? 0
}
