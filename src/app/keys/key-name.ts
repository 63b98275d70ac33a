/** Symbols that other layouts put elsewhere, by their physical key on the layout that the help describes. */
const KEYS_BY_CODE: Readonly<Record<string, string>> = { BracketLeft: '[', BracketRight: ']' }

/**
 * Returns a key's name for command lookup: its character or, on a non-Latin layout, its physical position. Returns
 * an empty string while an input method is composing.
 */
export function keyName({
  key,
  code,
  isComposing,
}: Pick<KeyboardEvent, 'key' | 'code' | 'isComposing'>): string {
  if (isComposing) return ''
  if (key.length > 1) return key
  const isLatin = key <= '\u024f'
  const [, letter] = /^Key(.)$/.exec(code) ?? []
  return (isLatin ? key : (letter ?? KEYS_BY_CODE[code] ?? key)).toLowerCase()
}
