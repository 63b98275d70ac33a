import type { TimeBase } from '../../core/clock.ts'
import type { Params } from '../../core/parameter.ts'
import type { Run } from '../../run/run.ts'
import { runTimeBase } from '../moment.ts'
import { hasMeaningfulAge, stampAges } from '../stamp.ts'

/** For protocols without a timeout, a stamp counts as old after this many rounds. */
const OLD_ROUNDS = 20

/** Returns a function from a pair index to its stamp's age at the cursor, as a fraction of the timeout. */
export function relativeAges(run: Run): (pair: number) => number {
  if (!hasMeaningfulAge(run.protocol)) return () => 0
  const oldMs = oldAgeMs(run.store.get().scenario.params, runTimeBase(run))
  const ageMs = stampAges(run)
  return (pair) => ageMs(pair) / oldMs
}

/** Returns the age at which a stamp counts as old, in ms. */
export function oldAgeMs({ tFailMs }: Params, { roundMs }: TimeBase): number {
  return typeof tFailMs === 'number' ? Math.max(1, tFailMs) : OLD_ROUNDS * roundMs
}
