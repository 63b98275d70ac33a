/** Finds where a line may break. Chinese has no spaces, and a browser would break it between any two characters. */

// Firefox has had it only since version 125.
const segmenter = Intl.Segmenter && new Intl.Segmenter('zh', { granularity: 'word' })

/**
 * A line may start with an opening mark, a prefix, or a word of several characters. Other single characters stay with
 * what precedes them, because the dictionary takes terms apart that it does not know, such as 时间戳 and 宕机.
 */
const STARTS_LINE = /^(\p{Script=Han}{2}|[（“《已未不被本较])/u
const ENDS_LINE = /[ ，。、：；！？]$/
const CANNOT_END_LINE = /[（“《已未不被本较\u00a0]$/
const CANNOT_START_LINE = /^[ ，。、：；！？）”》]/

export function hasChinese(text: string): boolean {
  return /\p{Script=Han}/u.test(text)
}

/** Splits a text into the pieces that each stay on one line. A piece includes the space after it. */
export function unbreakablePieces(text: string): string[] {
  if (!hasChinese(text)) return text.split(/(?<= )/)
  const words = segmenter ? Array.from(segmenter.segment(text), ({ segment }) => segment) : [...text]
  const pieces: string[] = []
  let piece = ''
  for (const word of words) {
    const isBoundary = ENDS_LINE.test(piece) || STARTS_LINE.test(word)
    if (piece && isBoundary && !CANNOT_END_LINE.test(piece) && !CANNOT_START_LINE.test(word)) {
      pieces.push(piece)
      piece = ''
    }
    piece += word
  }
  return [...pieces, piece]
}
