/** Compile-time and run-time errors in a script, and their conversion to diagnostics. */
import type { Diagnostic, DiagnosticCode, MissingFeature } from '../core/user-code/diagnostic.ts'

/** A source range, as character offsets. */
export interface SourceRange {
  readonly start: number
  readonly end: number
}

/** The range of an error with no particular location. */
export const NO_RANGE: SourceRange = { start: 0, end: 0 }

/** Thrown at an error in a script, and caught where the program was compiled or called. */
export class ScriptError extends Error {
  readonly code: DiagnosticCode
  readonly at: SourceRange
  readonly values: Diagnostic['values']

  constructor(at: SourceRange, code: DiagnosticCode, values: Diagnostic['values'] = {}) {
    super(code)
    this.code = code
    this.at = at
    this.values = values
  }
}

/** Throws a script error. */
export function fail(at: SourceRange, code: DiagnosticCode, values?: Diagnostic['values']): never {
  throw new ScriptError(at, code, values)
}

/** Refuses a part of JavaScript. Naming the feature ensures that the message says what to write instead. */
export function refuse(at: SourceRange, feature: MissingFeature): never {
  return fail(at, 'not-in-language', { feature })
}

/** Returns the 1-based line and column of an offset. */
export function lineAndColumn(
  text: string,
  offset: number,
): { readonly line: number; readonly column: number } {
  const before = text.slice(0, offset).split('\n')
  return { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 }
}

const PIECE_CHARACTERS = 30

/** Returns the start of a range's first line, cut at a word boundary. */
function excerptOf(text: string, { start, end }: SourceRange): string {
  const [line = ''] = text.slice(start, end).split('\n')
  const short = line.slice(0, PIECE_CHARACTERS)
  return short === line ? line : `${short.replace(/(?<=\W)\w+$/, '').trimEnd()} …`
}

/** Converts a script error to a diagnostic. */
export function toDiagnostic(text: string, { code, at, values }: ScriptError): Diagnostic {
  const length = Math.max(1, at.end - at.start)
  return { code, ...lineAndColumn(text, at.start), length, piece: excerptOf(text, at), values }
}

/** A value that the script may catch. If it does not, the node crashes with the message. */
export class Thrown extends ScriptError {
  readonly value: unknown

  constructor(at: SourceRange, value: unknown, message: string) {
    super(at, 'thrown', { message })
    this.value = value
  }
}
