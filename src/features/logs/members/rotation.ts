/** Finds the files into which one host's log was rotated. Only the oldest of them may name its writer. */
import { groupBy } from '../../../sim/core/lists.ts'
import type { LogTime } from '../time/time.ts'

/** A date or a Unix time, perhaps with a counter. */
const DATE = String.raw`(?:\d{10,19}|20\d\d-?\d\d-?\d\d(?:[._-]\d{1,10})?)`
/** An address or a port in this place tells hosts apart, so a counter has at most three digits. */
const COUNTER = String.raw`\.\d{1,3}`
const SUFFIX = String.raw`(?:${COUNTER}|[.-]${DATE})?(?:\.gz)?$`
/** As in consul.log.1, consul-1741000000.log, app.2026-03-04.0.log and messages-20260304. */
const ROTATION = new RegExp(String.raw`(?:(?:[.-]${DATE})?\.log|(?<=\bsyslog|\bmessages))${SUFFIX}`)

export const withoutRotation = (file: string): string => file.replace(ROTATION, '')

const IN_GREP = new RegExp(String.raw`^\S{1,300}?\.log(${COUNTER}|[.-]${DATE})(?:\.gz)?[:-]`)

/** Returns the suffix of the rotated file that grep names at the start of a line, if it does. */
export const rotationInGrep = (line: string): string => IN_GREP.exec(line)?.[1] ?? ''

interface TimedFile {
  readonly name: string
  /** Its first and last lines. */
  readonly edges: readonly { readonly time: LogTime }[]
}

const startOf = ({ edges }: TimedFile): number => Math.min(...edges.map(({ time }) => time.ms))
const endOf = ({ edges }: TimedFile): number => Math.max(...edges.map(({ time }) => time.ms))
/** Threads may write their lines slightly out of order. */
const MAX_OVERLAP_MS = 1000

/** Returns the files of each log, oldest first. Files that cover the same time are different logs, whatever their names. */
export function logsAmong<File extends TimedFile>(files: readonly File[]): File[][] {
  const names = new Set(files.map(({ name }) => name))
  // A repeated name is numbered. Nothing then shows which host's files belong together.
  const canJoin = ({ name, edges }: File): boolean => edges.length > 0 && !names.has(`${name} (2)`)
  const alike = groupBy(files, (file) => (canJoin(file) ? withoutRotation(file.name) : file))
  return [...alike.values()].flatMap((own) => {
    const log = own.toSorted((a, b) => startOf(a) - startOf(b) || endOf(a) - endOf(b))
    const isSequence = log
      .slice(1)
      .every((file, index) => endOf(log[index] as File) <= startOf(file) + MAX_OVERLAP_MS)
    return isSequence ? [log] : own.map((file) => [file])
  })
}
