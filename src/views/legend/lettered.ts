import { kindsInUse } from '../../core/protocol.ts'

/** Up to this many kinds can be distinguished by shape alone, if their shapes differ. */
const UNLETTERED_KINDS = 2

/** Whether envelopes need a letter to distinguish the message kinds in use. */
export function needsKindLetters(...inUse: Parameters<typeof kindsInUse>): boolean {
  const kinds = kindsInUse(...inUse)
  const shapes = new Set(kinds.map(({ shape }) => shape))
  return kinds.length > UNLETTERED_KINDS || shapes.size < kinds.length
}
