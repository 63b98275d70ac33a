import { type Code, readCode } from '../core/code.ts'

const PROTOCOL_KEY = 'gossip-playground-protocol'

/** Returns the user's most recent protocol, or null. */
export function readOwnCode(): Code | null {
  try {
    const read = readCode(JSON.parse(localStorage.getItem(PROTOCOL_KEY) ?? 'null'))
    return read.ok && read.value.declares ? read.value : null
  } catch {
    return null
  }
}

/** Saves the user's protocol: its script and declaration. */
export function saveOwnCode(code: Code): void {
  try {
    localStorage.setItem(PROTOCOL_KEY, JSON.stringify(code))
  } catch {
    // Without storage, it lasts until the page is closed.
  }
}
