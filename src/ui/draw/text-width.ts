/** Text widths from a table, so that a layout is the same before the typeface has loaded, and without a browser. */

const LETTERS =
  ' !"#$%&\'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~\u00a0’“”–·…×−'

/** Inter's advance widths for those letters at weights 400 and 650, in hundredths of an em. The digits are tabular. */
const REGULAR = [
  28, 29, 47, 63, 64, 98, 64, 30, 36, 36, 50, 66, 29, 46, 29, 36, 65, 65, 65, 65, 65, 65, 65, 65, 65, 65, 29,
  30, 66, 66, 66, 51, 97, 69, 65, 73, 72, 60, 59, 75, 74, 27, 57, 67, 57, 90, 75, 76, 64, 76, 64, 64, 65, 74,
  69, 99, 68, 68, 63, 36, 36, 36, 47, 46, 32, 56, 61, 57, 61, 58, 37, 61, 59, 24, 24, 55, 24, 88, 59, 60, 61,
  61, 38, 53, 33, 59, 56, 82, 55, 56, 55, 43, 33, 43, 66, 28, 26, 44, 44, 50, 29, 86, 66, 66,
]
const BOLD = [
  24, 33, 54, 65, 65, 101, 67, 33, 38, 38, 55, 68, 33, 47, 33, 38, 65, 65, 65, 65, 65, 65, 65, 65, 65, 65, 33,
  34, 68, 68, 68, 55, 101, 74, 66, 74, 72, 61, 59, 75, 75, 28, 58, 71, 57, 93, 76, 77, 65, 77, 65, 65, 66, 73,
  74, 103, 73, 72, 66, 38, 38, 38, 48, 47, 36, 58, 63, 59, 63, 59, 39, 63, 62, 27, 27, 57, 27, 91, 62, 61, 63,
  63, 40, 55, 36, 62, 59, 84, 57, 60, 57, 46, 37, 46, 68, 24, 30, 52, 52, 50, 33, 98, 68, 68,
]

/** Arrows, mathematical signs and Chinese start here. They come from other typefaces, and take up to an em. */
const FIRST_WIDE_LETTER = '\u2190'
const OTHER_WIDTH = 70

export function widthInEms(text: string, isBold = false): number {
  const widths = isBold ? BOLD : REGULAR
  let hundredths = 0
  for (const letter of text)
    hundredths += widths[LETTERS.indexOf(letter)] ?? (letter >= FIRST_WIDE_LETTER ? 100 : OTHER_WIDTH)
  return hundredths / 100
}

const LABEL_REM = 0.8125

/** Returns the width of a label of the timeline or the legend, in pixels. */
export function labelWidth(text: string): number {
  return widthInEms(text) * LABEL_REM * 16 * fontScale()
}

/** Returns the root font size relative to the default. It is larger in presentation mode. */
export function fontScale(): number {
  if (typeof document === 'undefined') return 1
  return Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16
}
