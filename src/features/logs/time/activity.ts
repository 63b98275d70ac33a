/** Finds the period that each host's log covers. Parsing every line's time would be slow, so only a few are read. */
import { unwrap } from '../text/envelope.ts'
import { findTime, type LogTime } from './time.ts'

/** The time and the writer of a line, which need not be about members. */
export interface Stamp {
  readonly time: LogTime
  readonly label?: string
}

interface TimedLine {
  readonly text: string
  readonly heading?: string
}

/** Only this many characters are searched for a line's time, because a later time would be part of the message. */
const MAX_PREFIX_LENGTH = 120
/** Limits memory use, since each section keeps its first and its last line. */
const MAX_SECTIONS = 1000

export function stampOf(line: TimedLine): Stamp | null {
  const { text, times, label = line.heading } = unwrap(line.text)
  const time = findTime(times ?? text.slice(0, MAX_PREFIX_LENGTH))
  return time && { time, label }
}

/** Remembers the first and the last timestamped line under each heading of one file. */
export function createActivityReader(): {
  push(text: string, heading?: string): void
  /** Returns the first and the last line under each heading. */
  end(): Stamp[]
} {
  const sections = new Map<string | undefined, { first: TimedLine; last: TimedLine }>()
  return {
    push(text, heading) {
      const line = { text, heading }
      const section = sections.get(heading)
      if (section) section.last = line
      else if (sections.size < MAX_SECTIONS) sections.set(heading, { first: line, last: line })
    },
    end() {
      return [...sections.values()].flatMap(({ first, last }) =>
        [first, last].flatMap((line) => stampOf(line) ?? []),
      )
    },
  }
}
