/** Joins the lines that a terminal wrapped. It breaks every long line at the same column, even within a name. */
import { isLogLine } from './entries.ts'
import { startsLogLine } from './envelope.ts'
import { headingIn, isPreamble } from './headings.ts'

type OnLine = (text: string, isPadding: boolean) => void

const MIN_WIDTH = 60
/** One line of the greatest length, with other text below it, is no sign of wrapping. */
const MIN_WRAPS = 2

function mayContinue(text: string): boolean {
  if (!/^ {0,3}\S/.test(text) || startsLogLine(text) || isPreamble(text)) return false
  // The end of a refutation, `from: alder)`, is no heading.
  return text.endsWith(')') || headingIn(text, { usesHeadings: true, afterGap: false }) === undefined
}

/** Returns the terminal's width, if the first lines of a file show that it was wrapped. */
export function wrapWidthOf(lines: readonly string[]): number | undefined {
  const width = lines.reduce((most, line) => (line.length > most && isLogLine(line) ? line.length : most), 0)
  const below = lines.filter((_, index) => lines[index - 1]?.length === width)
  // A line with a time may be whole, in a format whose start is not recognised.
  const wraps = below.filter((line) => mayContinue(line) && !isLogLine(line)).length
  const isWrapped = wraps >= MIN_WRAPS && wraps > below.filter(startsLogLine).length
  return width >= MIN_WIDTH && isWrapped ? width : undefined
}

/** Passes on whole lines. Blank padding before the next log line keeps its number. */
export function createLineJoiner(width: number, onLine: OnLine): { push(text: string): void; end(): void } {
  let held: string | undefined
  let isOpen = false
  let joined = 0
  function end(): void {
    if (held !== undefined) onLine(held, false)
    held = undefined
  }
  return {
    push(text) {
      if (isOpen && mayContinue(text)) {
        held += text
        joined++
      } else {
        end()
        if (startsLogLine(text)) for (; joined > 0; joined--) onLine('', true)
        held = text
      }
      isOpen = text.length === width
    },
    end,
  }
}
