/** Creates errors. One is an object with the fields `name` and `message`, and its built-in class under a hidden key. */
import { memberNamed } from './class-members.ts'
import type { Machine } from './machine.ts'
import type { SourceRange } from './script-error.ts'
import { toText } from './text.ts'
import { ERROR, type Fields, isRecordValue, type Value } from './value.ts'

/** The built-in classes that a script can create and extend. */
export const ERROR_CLASSES: readonly string[] = ['Error', 'TypeError', 'RangeError']

/** Does the work of a built-in error's constructor. */
export function initialiseError(
  error: Fields,
  className: string,
  [message, options]: readonly Value[],
  machine: Machine,
  at: SourceRange,
): Fields {
  // A field would hide a subclass's getter.
  if (!memberNamed(error, 'name')) error.name = className
  if (message !== undefined) error.message = toText(message, machine, at)
  else if (!memberNamed(error, 'message')) error.message = ''
  if (isRecordValue(options) && Object.hasOwn(options, 'cause')) error.cause = options.cause
  error[ERROR] = className
  return error
}
