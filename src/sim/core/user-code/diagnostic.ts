/**
 * A compile-time or run-time error in a user's script, with its position. The locales turn `code` and
 * `values` into a sentence.
 */
export interface Diagnostic {
  readonly code: DiagnosticCode
  /** 1-based. */
  readonly line: number
  /** 1-based. */
  readonly column: number
  /** The length of the offending source range, in characters. */
  readonly length: number
  /** The beginning of that range. */
  readonly piece: string
  readonly values: Readonly<Record<string, string | number>>
}

export type DiagnosticCode =
  // Compile-time errors.
  | 'syntax'
  | 'no-end'
  | 'too-long'
  | 'too-deep'
  | 'not-in-language'
  | 'otherwise'
  | 'lonely-else'
  | 'lonely-super'
  | 'wrong-character'
  | 'invisible'
  | 'reserved'
  | 'unknown-name'
  | 'new-name'
  | 'unknown-function'
  | 'used-early'
  | 'taken-name'
  | 'constant'
  | 'arguments'
  | 'missing-name'
  // Run-time errors.
  | 'wrong-kind'
  | 'thrown'
  | 'no-number'
  | 'not-whole'
  | 'no-entry'
  | 'no-field'
  | 'no-method'
  | 'not-inherited'
  | 'super-call'
  | 'no-this'
  | 'no-private'
  | 'no-setter'
  | 'function-field'
  | 'not-a-class'
  | 'wrong-access'
  | 'stored-function'
  | 'not-a-key'
  | 'too-many-steps'
  | 'too-many-calls'
  | 'too-large'
  | 'no-receiver'
  | 'to-itself'
  | 'not-a-member'
  | 'not-entries'
  | 'unknown-kind'
  | 'unknown-transport'
  | 'not-per-member'
  | 'not-to-be-shown'
  // A built-in node failed on a message from a scripted one.
  | 'no-sense'

/** A part of JavaScript that the teaching language leaves out. The locales say what to write instead of each. */
export type MissingFeature =
  | 'inheritance'
  | 'prototype'
  | 'overload'
  | 'computed-member'
  | 'object-accessor'
  | 'global-this'
  | 'async'
  | 'timeout'
  | 'interval'
  | 'generator'
  | 'module'
  | 'regex'
  | 'locale'
  | 'date'
  | 'nan'
  | 'bigint'
  | 'symbol'
  | 'arguments'
  | 'host'
  | 'namespace'
  | 'reserved-key'
  | 'key-list'
  | 'hole'
  | 'tag'
  | 'delete'
  | 'other'

const MARK = 'code:'

/** Encodes a diagnostic as an exception message, which is all that a crashing worker can report. */
export function packDiagnostic(diagnostic: Diagnostic): string {
  return MARK + JSON.stringify(diagnostic)
}

/** Decodes a diagnostic from an exception message, skipping any prefix. Returns null if there is none. */
export function unpackDiagnostic(message: string): Diagnostic | null {
  const start = message.indexOf(MARK)
  try {
    return start < 0 ? null : JSON.parse(message.slice(start + MARK.length))
  } catch {
    return null
  }
}
