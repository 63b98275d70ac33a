/**
 * Validation errors and the Result type. An error is a value, not an exception: the locales turn its `code`
 * and `values` into a sentence.
 */
export interface InputError {
  readonly code: InputErrorCode
  /**
   * The file reader adds the place, as `line` and `column` or as a `path`. It may add a `suggestion`, and a
   * `validEdition` under which the file has no error.
   */
  readonly values: Readonly<Record<string, string | number>>
}

export type InputErrorCode =
  | FileErrorCode
  | 'not-a-scenario'
  | 'unknown-version'
  | 'unknown-key'
  | 'unknown-protocol'
  | 'unknown-parameter'
  | 'unknown-action'
  | 'not-a-number'
  | 'not-whole'
  | 'too-fine'
  | 'not-a-choice'
  | 'not-a-switch'
  | 'not-members'
  | 'not-a-name'
  | 'not-some'
  | 'out-of-range'
  | 'out-of-order'
  | 'missing'
  | 'too-many-actions'
  | 'call-unsupported'
  | 'call-only-unsupported'
  | 'call-without-draw'
  | 'call-too-large'
  | 'no-such-action'
  | 'already-there'
  | 'not-there-yet'
  | 'to-itself'
  | 'not-json'
  | 'not-a-lesson'
  | 'too-long'
  | 'too-long-for-file'
  | 'too-long-for-link'
  | 'link-cut-short'
  | 'link-damaged'
  | 'link-inflates-too-far'
  | 'other-digest'
  | 'other-rules'
  | 'corrected-rules'
  | 'silence-too-short'
  | 'answer-too-late'
  | 'help-too-late'
  | 'intervals-too-long'
  | 'too-many-branches'
  | 'no-cluster'
  | 'needs-trace'
  | 'incident-open'
  | 'truth-hidden'
  | 'nothing-to-break'
  | 'frame-too-large'
  | 'too-large-for-protocol'
  | 'too-large-for-script'
  | 'needs-members'
  | 'relay-replaced'
  | 'too-large-for-relay'
  | 'too-large-for-broadcast'
  | 'too-large-for-device'
  | 'out-of-memory'
  | 'worker-lost'
  | 'message-storm'

/** The errors and warnings of the file reader. */
export type FileErrorCode =
  | 'empty-file'
  | 'not-text'
  | 'unknown-encoding'
  | 'bad-syntax'
  | 'too-deep'
  | 'too-many-values'
  | 'wrong-kind'
  | 'duplicate-key'
  | 'duplicate-value'
  | 'missing-key'
  | 'not-an-object'
  | 'not-a-list'
  | 'not-a-text'
  | 'not-a-time'
  | 'not-an-index'
  | 'not-a-block'
  | 'wrong-length'
  | 'text-too-long'
  | 'two-readings'
  | 'two-editions'
  | 'unit-not-allowed'
  | 'between-ticks'
  | 'too-many-trials'
  | 'too-many-trials-for-page'
  | 'plan-too-large'
  | 'ignored-key'
  | 'ignored-value'
  | 'other-branch'
  | 'foreign-results'

/** The `cause` of a syntax error. */
export type SyntaxCause =
  | 'bracket'
  | 'colon'
  | 'comma'
  | 'comment'
  | 'end'
  | 'escape'
  | 'extra'
  | 'key'
  | 'number'
  | 'quotes'
  | 'string'
  | 'unquoted'
  | 'value'

/** The `kind` of a file that is not the expected one. A `table` is an experiment's CSV, JSON or SVG. */
export type FileKind =
  'scenario' | 'run' | 'lesson' | 'plan' | 'results' | 'incident' | 'table' | 'report' | 'export' | 'other'

/** A value or a validation error. */
export type Result<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: InputError }

export function ok<T>(value: T): Result<T> {
  return { ok: true, value }
}

export function err(
  code: InputErrorCode,
  values: InputError['values'] = {},
): { ok: false; error: InputError } {
  return { ok: false, error: { code, values } }
}

/**
 * Shortens an untrusted value for an error message. Objects are not stringified, since their `toString` could
 * do anything.
 */
export function abbreviateValue(value: unknown): string {
  return typeof value === 'object' && value !== null ? 'object' : String(value).slice(0, 40)
}
