/** Reads the extra values that a protocol records per member, such as SWIM's health score. */
import type { Source } from './presenter.ts'

/** Returns an observer's named note about a member, or null if it is not recorded. */
export function noteOf(
  { run, frame }: Pick<Source, 'run' | 'frame'>,
  name: string,
  observer: number,
  member: number,
): number | null {
  const at = run.protocol.notes?.indexOf(name) ?? -1
  return frame.notes[at]?.[observer * frame.nodes + member] ?? null
}
