/** The starting point of a custom protocol: the saved script, or a blank one. */

import { readOwnCode } from '../../../session/drafts.ts'
import type { Code } from '../../../sim/core/custom-protocol.ts'

/** Returns the custom protocol saved in this browser, or a blank one. */
export function savedOrBlankScript(): Code {
  const declares = { stamp: 'timestamp', settings: [], messages: ['push'] } as const
  return readOwnCode() ?? { text: BLANK_SCRIPT, members: '', declares }
}

/** The template of a custom protocol: each node knows only itself and sends nothing. */
export const BLANK_SCRIPT = `let memberList = perMember(ABSENT)
let beliefs = perMember(UNKNOWN)

function start() {
  memberList[self] = now()
  beliefs[self] = LIVE
}

function onRound() {
  memberList[self] = now()
}

function onMessage(from, kind, list) {
}
`
