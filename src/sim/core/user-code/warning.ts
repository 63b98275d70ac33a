import type { Diagnostic } from './diagnostic.ts'

/** A likely mistake in a script. The locales turn it into a sentence. */
export interface Warning extends Pick<Diagnostic, 'line' | 'column' | 'length' | 'piece'> {
  readonly code: WarningCode
  /** The name that was probably meant, or the name or feature that is missing. Empty if there is none. */
  readonly hint: string
}

export type WarningCode =
  | 'never-called'
  | 'nested-handler'
  | 'no-timer'
  | 'no-handler'
  | 'changes-seeds'
  | 'never-sent'
  | 'no-effect'
  | 'only-compares'
  | 'assigns-in-condition'
  | 'shadowed'
  | 'early-send'
  | 'in-list'
  | 'unset-variable'
  | 'list-of-ids'
  | 'own-beliefs'
  | 'record-as-stamp'
  | 'handler-as-method'
  | 'handler-as-variable'
  | 'will-crash'
