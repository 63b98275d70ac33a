/**
 * Joins the lines that a terminal, `fold` or a mail program wrapped. They are joined on trial, as if broken at a column and
 * as if broken between words. A trial is kept if the lines then say more about members, or if several go on in lower case.
 */
import { mayHaveMessage, parseEntry } from '../parsing/parse.ts'
import { hasTime, isLogLine } from './entries.ts'
import { startsLogLine } from './envelope.ts'
import { isProgramOutput, isWordedHeading, mayBeRestOfLine } from './headings.ts'
import { areAllWhole, isFromLog, MAX_WIDTH, type Run, runsIn, unquoted, widthOf } from './possible-wraps.ts'
import { hasOpenQuoteOrParenthesis } from './unreadable.ts'

type OnLine = (text: string, isPadding: boolean) => void

/** Each block of this many characters is judged by itself, since the long lines of a log may come late. */
const BLOCK_LENGTH = 65_536
/** The last lines of a block are judged again with the next one, which may continue them. */
const OVERLAP_LINES = 32
/** Mail is wrapped at this column or before, and few logs have only lines that are so short. */
const MAIL_WIDTH = 80
/** If both trials say as much, this share of short lines shows that the breaks are between words. */
const RAGGED_SHARE = 0.2

const LOWER_CASE = /^ ?[.:,/'-]? ?[a-z\d]/
/** A wrongly joined name has a space, runs into a field or an address, or goes on after a whole address or Redis id. */
const MISJOINED =
  /[ =(]|^"[\w.-]*[a-z][\w-]*(?:\.\d+){3}[:"]|^"(?:\d+\.){3}(?:\d{4}|\d+[a-z]|\d+\.\d)|[\da-f]{40}[^"]/i
/** The last words of long messages. Their last letters alone on a line would be taken for a host's name. */
const LAST_WORD = /\b(?:agents|connection|misconfigured|received|refused|timeout|unreachable)$/
const QUOTED_CELL = /^(?:[^{="]*[,;])?"/
const CELL_QUOTES = /"("?)/g

interface Trial {
  readonly width: number
  readonly runs: Run[]
  /** The lines that end at a removed break. */
  readonly broken: readonly string[]
  readonly gain: number
  /** The index of the first line that says more once it is joined. */
  readonly firstGain?: number
}

/** What a line says about members: its kind, its time, its names and so on. */
function factsIn(text: string): string[] {
  if (!mayHaveMessage(text)) return []
  const isRow = QUOTED_CELL.test(text)
  const values = parseEntry(isRow ? text.replace(CELL_QUOTES, '$1') : text).flatMap((statement) =>
    Object.values(statement),
  )
  const facts = values
    .flatMap((value) => (value ? JSON.stringify(value) : []))
    .filter((fact) => !MISJOINED.test(fact))
  // The writer may be in the last cell of a row.
  if (isRow) facts.push(...(text.match(/","/g) ?? []))
  const isOpen = hasOpenQuoteOrParenthesis(text) || text.endsWith('",')
  if (!isOpen) facts.push('closed')
  return facts
}

/** How much more the pieces say once they are joined. */
function gainOf({ pieces, text }: Run, startsWithHeading: boolean): number {
  const [first, ...rest] = pieces as [string, string, ...string[]]
  const [apart, joined] = [pieces.flatMap(factsIn), factsIn(text)]
  const gain = joined.length - apart.length
  // The end of a line can also show that it is no event, as `use of closed network connection` does.
  if (gain <= 0 && mayHaveMessage(first) && joined[0] !== apart[0] && !rest.some(mayHaveMessage)) return 1
  // A name or a number at the end of a line would get longer with any text, even with a remark.
  const isLonger =
    joined.some((fact) => !apart.includes(fact)) &&
    (hasTime(rest[0]) || !isLogLine(rest[0])) &&
    mayBeRestOfLine(rest[0], startsWithHeading)
  const hasLastWord = LAST_WORD.test(text) && !LAST_WORD.test(first) && !rest[0].includes(' ')
  return gain + Number(isLonger) / 2 + Number(hasLastWord)
}

/** Whether the breaks alone show wrapping. Lines about other things are joined too, or their ends would pass for headings. */
function looksWrapped({ runs, width }: Trial): boolean {
  const rests = runs.flatMap(({ pieces }) =>
    pieces.slice(1).filter((piece, index) => {
      const before = pieces[index] as string
      const isAtEdge = width <= MAIL_WIDTH || index > 0 || before.length >= width - 1 || before.endsWith(' ')
      return (
        isAtEdge &&
        !isWordedHeading(piece) &&
        LOWER_CASE.test(piece) &&
        !isProgramOutput(piece) &&
        !isLogLine(piece)
      )
    }),
  )
  return rests.length > 1
}

function trialOn(lines: readonly string[], keepsWords: boolean): Trial {
  const startsWithHeading = !isFromLog(lines.find((line) => line !== '') ?? '')
  const width = widthOf(lines, keepsWords)
  const runs = runsIn(lines, width, keepsWords)
  const broken = runs.flatMap(({ pieces }) => pieces.slice(0, -1))
  const gains = runs.map((run) => gainOf(run, startsWithHeading))
  const firstGain = runs[gains.findIndex((gain) => gain > 0)]?.from
  return { width, runs, broken, gain: gains.reduce((sum, gain) => sum + gain, 0), firstGain }
}

/** One break that only makes a name longer may as well be a remark below that name. */
const isUndecided = (trial: Trial): boolean => trial.gain < 1 && !looksWrapped(trial)

function chosenTrial(lines: readonly string[]): Trial | undefined {
  if (areAllWhole(lines)) return undefined
  const [atColumn, atSpaces] = [trialOn(lines, false), trialOn(lines, true)]
  const cut = atColumn.broken.filter((line) => line.length === atColumn.width).length
  const short = atSpaces.broken.filter(
    (line) => line.length < atColumn.width - 2 && !line.endsWith(' '),
  ).length
  const lead = atSpaces.gain - atColumn.gain
  const trials =
    lead > 0 || short > (lead === 0 ? cut * RAGGED_SHARE : cut) ? [atSpaces, atColumn] : [atColumn, atSpaces]
  return trials.find((trial) => trial.gain > 0 || looksWrapped(trial))
}

/**
 * Returns the index of a line that would say more with the piece below it, or without a space that was put at a break.
 * Such a log was wrapped twice.
 */
function misjoinedIn(lines: readonly string[], { runs }: Trial): number | undefined {
  return runs.find(({ from, pieces, text }, index) => {
    const [at, next] = [from + pieces.length, runs[index + 1]]
    const below = unquoted(next?.from === at ? next.text : (lines[at] ?? ''))
    // A closing bracket ends one of Akka's lists.
    const longer = /^[^\s\]]/.test(below) && !isFromLog(below) ? [text + below, `${text} ${below}`] : []
    const tighter = pieces.slice(1).map((piece) => text.replace(` ${unquoted(piece)}`, () => unquoted(piece)))
    const count = factsIn(text).length
    return [...longer, ...tighter].some((other) => factsIn(other).length > count)
  })?.from
}

/**
 * Passes on whole lines. Blank padding before the next log line keeps its number. `onUndecided` gets the number of a
 * line that may or may not go on below.
 */
export function createLineJoiner(
  onLine: OnLine,
  onUndecided: (line: number) => void,
): { push(text: string): void; end(): void } {
  let lines: string[] = []
  let length = 0
  let joined = 0
  let passed = 0

  function passOn(keptLines: number): void {
    const trial = chosenTrial(lines)
    if (trial && isUndecided(trial)) onUndecided(passed + (trial.firstGain ?? 0) + 1)
    const misjoined = trial && misjoinedIn(lines, trial)
    if (misjoined !== undefined) onUndecided(passed + misjoined + 1)
    const runs = trial?.runs.toReversed() ?? []
    let index = 0
    while (index < lines.length) {
      const run = runs.at(-1)?.from === index ? runs.pop() : undefined
      const text = run?.text ?? (lines[index] as string)
      const count = run?.pieces.length ?? 1
      const mayGoOn = run !== undefined || text.length <= MAX_WIDTH
      if (mayGoOn && index + count > lines.length - keptLines) break
      if (joined > 0 && (hasTime(text) || startsLogLine(text))) for (; joined > 0; joined--) onLine('', true)
      onLine(text, false)
      joined += count - 1
      index += count
    }
    lines = lines.slice(index)
    passed += index
    length = 0
  }

  return {
    push(text) {
      lines.push(text)
      length += text.length + 1
      if (length > BLOCK_LENGTH) passOn(OVERLAP_LINES)
    },
    end: () => passOn(0),
  }
}
