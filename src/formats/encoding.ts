/** Turns the bytes of a user's file into text: UTF-8, or UTF-16 by its byte order mark. Code pages are not guessed. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-browser.js'
import { err, ok, type Result } from '../sim/core/result.ts'
import { positionIn } from './json.ts'

const REPLACEMENT = '\ufffd'

/** Puts U+FFFD in place of invalid bytes. For a file of which only the ASCII matters, or only the start is at hand. */
export function decodeLossily(bytes: Uint8Array): string {
  return legacyHookDecode(bytes)
}

/**
 * Invalid bytes are an error that names the first one's place. If some of them do no harm, `significantPartOf` blanks
 * those parts of the text and keeps its length.
 */
export function decodeText(bytes: Uint8Array, significantPartOf = (text: string) => text): Result<string> {
  const text = decodeLossily(bytes)
  // No text has a NUL, but images, archives and UTF-32 do.
  if (text.includes('\0')) return err('not-text')
  if (!text.includes(REPLACEMENT) || isValid(bytes)) return ok(text)
  const offset = significantPartOf(text).indexOf(REPLACEMENT)
  return offset < 0 ? ok(text) : err('unknown-encoding', positionIn(text, offset))
}

/** A valid file may hold U+FFFD itself, as an incident does that quotes a damaged log. */
function isValid(bytes: Uint8Array): boolean {
  try {
    new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes)
    return true
  } catch {
    return false
  }
}
