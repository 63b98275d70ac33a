import type { Code } from '../../../core/code.ts'
import { readOwnCode } from '../../../run/own-code.ts'
import { BLANK } from './blank.ts'

/** The protocol that somebody has made in this browser, or one to begin with. */
export function ownCode(): Code {
  const declares = { stamp: 'timestamp', settings: [], messages: ['push'] } as const
  return readOwnCode() ?? { text: BLANK, members: '', declares }
}
