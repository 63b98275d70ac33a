import { bad, good, type Result } from '../../core/problem.ts'
import type { Shared } from './link.ts'

/**
 * Whether a run has the digest that was shared with it. The same scenario gives the same digest everywhere; where it does
 * not, nobody should be left in the dark, and who made it by older rules is told so. Where the run is not what was shared, because somebody broke the way there off
 * or acted meanwhile, there is nothing to compare.
 */
export function sameDigest(
  here: Shared,
  { scenario, tick, digest: expected, rules }: Shared,
): Result<Shared> {
  const { digest } = here
  const isSame = here.tick === tick && here.scenario === scenario
  if (!isSame || expected === null || digest === null || digest === expected) return good(here)
  return bad(rules === here.rules ? 'other-digest' : 'other-rules', { digest, expected })
}
