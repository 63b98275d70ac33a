/** The belief states shown for a protocol, and their names in declarations and style sheets. */
import { BELIEFS, type Belief, UNKNOWN } from '../core/belief.ts'
import type { Declaration } from '../core/protocol.ts'

const shown = new WeakMap<object, readonly number[]>()

/** Returns the protocol's belief states, healthiest first, followed by UNKNOWN. */
export function beliefsShown(protocol: Pick<Declaration, 'beliefs'>): readonly number[] {
  const cached = shown.get(protocol)
  if (cached) return cached
  const beliefs = [...protocol.beliefs, UNKNOWN]
  // Return the same array each time, so that memoised rows do not re-render.
  shown.set(protocol, beliefs)
  return beliefs
}

export function beliefName(belief: number): Belief {
  return BELIEFS[belief] ?? 'unknown'
}
