/** Signs that other layouts have elsewhere, by where they are on the one that the help speaks of. */
const PLACES: Readonly<Record<string, string>> = { BracketLeft: '[', BracketRight: ']' }

/**
 * What a key is called among the page's commands: by the letter that it writes, and where the layout has no Latin letters by
 * its place. Empty while an input method composes, for then it is part of another word.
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
  return (isLatin ? key : (letter ?? PLACES[code] ?? key)).toLowerCase()
}
