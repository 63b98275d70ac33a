/** Compares a name in a download with one in a sheet. */

/** Chinese, Japanese and Korean names have no spaces, unless a platform joins the two parts with one. */
const CJK = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u
/** It includes the replacement character, which stands for a letter that was lost before the export. */
const WORD = /[\p{L}\p{M}\p{N}\ufffd]+/gu
const NON_ASCII = /[^a-z\d]+/gu

/** Platforms drop apostrophes and other punctuation from file names. */
export function wordsOf(name: string): string[] {
  return name.normalize().toLowerCase().replace(/['’]/g, '').match(WORD) ?? []
}

/**
 * Whether both have the same words, with the family name first or last. Accents count.
 * The `name` `isJoined` if the platform left out its spaces, as Canvas does.
 */
export function isSameName(name: string, other: string, isJoined = false): boolean {
  const separator = isJoined || CJK.test(name) ? '' : ' '
  const wanted = wordsOf(name).join(separator)
  const words = wordsOf(other)
  return words.some(
    (_, first) => [...words.slice(first), ...words.slice(0, first)].join(separator) === wanted,
  )
}

/** Whether a text, such as `Ada Berg - gossip`, has every word of a name. */
export function containsName(text: string, name: string): boolean {
  const words = wordsOf(text)
  const isInText = (word: string): boolean => (CJK.test(word) ? text.includes(word) : words.includes(word))
  return name !== '' && wordsOf(name).every(isInText)
}

/** Whether they may have a word in common, even if one of them is transliterated or has lost its accents. */
export function maySharePart(name: string, other: string, isJoined: boolean): boolean {
  const hasWordOf = (text: string, source: string, isTextJoined: boolean): boolean =>
    wordsOf(source).some((word) => {
      const spelling = word.replace(NON_ASCII, '(?:$&|[a-z]*)')
      const pattern = new RegExp(
        isTextJoined || CJK.test(text) ? `^${spelling}|${spelling}$` : `^${spelling}$`,
      )
      return wordsOf(text).some((one) => pattern.exec(one)?.[0])
    })
  return hasWordOf(name, other, isJoined) || hasWordOf(other, name, false)
}
