/** Makes control characters visible, so that a name from a file cannot drive a terminal or reverse a line. */

const CONTROL = /[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu

/** Returns a character as JSON escapes it, such as `\u001b`. */
export function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
}

/** Escapes all control characters except those in `kept`. Compact JSON keeps its meaning. */
export function showControls(text: string, kept = ''): string {
  return text.replace(CONTROL, (character) =>
    kept.includes(character) ? character : unicodeEscape(character),
  )
}
