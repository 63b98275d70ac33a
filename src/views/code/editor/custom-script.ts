/** The starting point of a custom protocol. */
import { readOwnCode } from '../../../session/storage/drafts.ts'
import { type Code, EMPTY_DECLARATION } from '../../../sim/core/user-code/custom-protocol.ts'
import { SKELETON_SCRIPT } from '../../../sim/script/templates.ts'

/** Returns the custom protocol saved in this browser, or the lab's skeleton. */
export function savedOrStarterScript(): Code {
  return readOwnCode() ?? { text: SKELETON_SCRIPT, members: '', declares: EMPTY_DECLARATION }
}
