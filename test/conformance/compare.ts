/** Assertions shared by all vector adapters. */
import { type Reader, readFields } from './vector.ts'

/** Throws if the check fails. */
export function claim(holds: boolean, otherwise: string): void {
  if (!holds) throw new Error(otherwise)
}

/** A list of names must match exactly, ignoring the node itself. */
export function compareNames(
  fields: Reader,
  key: string,
  found: readonly string[],
  self: string | undefined,
): void {
  if (!fields.has(key)) return
  const wanted = fields.names(key).filter((name) => name !== self)
  claim([...wanted].sort().join() === [...found].sort().join(), `${key} are ${found.join(', ') || 'none'}`)
}

/** Checks the contacted members, given as a count or as names. */
export function compareCalled(
  fields: Reader,
  key: string,
  called: readonly number[],
  names: readonly string[],
): void {
  if (!fields.has(key)) return
  const wanted = fields.take(key)
  if (typeof wanted === 'number') claim(wanted === called.length, `${called.length} messages were sent`)
  else if (Array.isArray(wanted)) {
    const found = called.map((to) => names[to]).sort()
    claim([...wanted].sort().join() === found.join(), `called were ${found.join(', ') || 'none'}`)
  } else throw new Error(`${key} is neither a number nor a list of names`)
}

/** Fractional seconds may be inexact in binary, and a clock reads whole milliseconds. */
export function milliseconds(seconds: number): number {
  return Math.round(seconds * 1000)
}

/** The steps of a sequence. */
export function stepsOf(fields: Reader, what: string): readonly unknown[] {
  const steps = fields.take('steps')
  if (!Array.isArray(steps)) throw new Error(`${what}.steps is no list`)
  return steps
}

/** Returns the node's initial clock reading: the time plus the clock's offset. */
export function clockOf(fields: Reader, self: string | undefined): number {
  const trueMs = milliseconds(fields.has('clock') ? fields.number('clock') : fields.number('now', 100))
  if (!fields.has('clockOffset')) return trueMs
  const offset = fields.take('clockOffset')
  if (typeof offset === 'number') return trueMs + milliseconds(offset)
  return trueMs + milliseconds(readFields(offset, 'clockOffset').number(self ?? '', 0))
}

/** Checks that the last list sent holds exactly these entries. */
export function compareSent(
  fields: Reader,
  sent: Float64Array | null,
  names: readonly string[],
  read: (entry: unknown, name: string) => number | undefined,
): void {
  if (!fields.has('sentTable')) return
  const wanted = Object.entries(fields.object('sentTable'))
  claim(sent !== null, 'nothing was sent')
  for (const [name, entry] of wanted) {
    const found = sent?.[names.indexOf(name)]
    claim(found === read(entry, name), `${name} was sent as ${found}`)
  }
  const others = names.filter(
    (name, i) => Number.isFinite(sent?.[i]) && !wanted.some(([one]) => one === name),
  )
  claim(others.length === 0, `${others.join(', ')} were sent too`)
}
