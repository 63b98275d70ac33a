/**
 * Reads the extra values that a protocol records per member, such as SWIM's health score and suspicion
 * confirmations.
 */
import type { Declaration } from '../../sim/core/protocol.ts'
import type { Frame } from '../../sim/trace/frame.ts'

type WithNotes = Pick<Declaration, 'notes'>

/** Returns an observer's named note about a member, or null if the protocol has no such note. */
export function noteOf(
  { notes }: WithNotes,
  frame: Frame,
  name: string,
  observer: number,
  member: number,
): number | null {
  const at = notes?.indexOf(name) ?? -1
  return at < 0 ? null : (frame.notes[at]?.[observer * frame.nodes + member] ?? null)
}
