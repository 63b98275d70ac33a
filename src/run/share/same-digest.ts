import { err, ok, type Result } from '../../core/problem.ts'
import type { SharedRun } from './link.ts'

/**
 * Checks a run against the digest that was shared with it. A mismatch is an error, with a separate code if
 * the link used other rules. Nothing is compared if the user cancelled the seek or acted in the meantime.
 */
export function checkSharedDigest(
  here: SharedRun,
  { scenario, tick, digest: expected, rules }: SharedRun,
): Result<SharedRun> {
  const { digest } = here
  const isSame = here.tick === tick && here.scenario === scenario
  if (!isSame || expected === null || digest === null || digest === expected) return ok(here)
  return err(rules === here.rules ? 'other-digest' : 'other-rules', { digest, expected })
}
