import type { Code } from '../../../core/code.ts'
import { readOwnCode } from '../../../run/own-code.ts'
import { BLANK_SCRIPT } from './blank.ts'

/** Returns the custom protocol saved in this browser, or a blank one. */
export function savedOrBlankScript(): Code {
  const declares = { stamp: 'timestamp', settings: [], messages: ['push'] } as const
  return readOwnCode() ?? { text: BLANK_SCRIPT, members: '', declares }
}
