/** When a host was writing, by all its lines. Reading every line's time would be slow, so only a few are read. */
import { unwrap } from './envelope.ts'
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

/** A time further on belongs to the message. */
const MAX_PREFIX_LENGTH = 120
/** Each keeps two lines in memory. */
const MAX_SECTIONS = 1000

function stampOf({ text, heading }: TimedLine): Stamp | null {
  const { text: plain, label = heading } = unwrap(text)
  const time = findTime(plain.slice(0, MAX_PREFIX_LENGTH))
  return time && { time, label }
}

/** Follows the lines of one file that have a time. */
export function createActivityReader(): {
  push(text: string, heading?: string): void
  /** The first and the last line under each heading. */
  edges(): Stamp[]
} {
  const sections = new Map<string | undefined, { first: TimedLine; last: TimedLine }>()
  return {
    push(text, heading) {
      const line = { text, heading }
      const section = sections.get(heading)
      if (section) section.last = line
      else if (sections.size < MAX_SECTIONS) sections.set(heading, { first: line, last: line })
    },
    edges: () =>
      [...sections.values()].flatMap(({ first, last }) =>
        [first, last].flatMap((line) => stampOf(line) ?? []),
      ),
  }
}
