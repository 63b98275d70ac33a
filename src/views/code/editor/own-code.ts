import type { Code } from '../../../core/code.ts'
import { readOwnCode } from '../../../run/own-code.ts'
import { BLANK } from './blank.ts'

/** Returns the custom protocol saved in this browser, or a blank one. */
export function ownCode(): Code {
  const declares = { stamp: 'timestamp', settings: [], messages: ['push'] } as const
  return readOwnCode() ?? { text: BLANK, members: '', declares }
}
