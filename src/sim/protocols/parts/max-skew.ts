/**
 * A limit on clock skew. A stamp from far in the future, caused by a wrong clock or a flipped bit, would
 * override every correct one until then, so a receiver may reject it (Cassandra's Gossiper does beyond a
 * year).
 */
import { number } from '../../core/parameters/parameter.ts'
import type { Env } from '../../core/protocol.ts'

/** Zero accepts any stamp, however far ahead of the receiver's wall clock it is. */
export const MAX_FUTURE = number('maxFutureMs', {
  unit: 'ms',
  default: 0,
  minimum: 0,
  maximum: 1_000_000_000,
  rare: true,
})

/** Returns the highest stamp that the receiver accepts now. */
export function maxAcceptedStamp(
  { maxFutureMs }: { readonly maxFutureMs: number },
  { clockMs }: Env,
): number {
  return maxFutureMs === 0 ? Number.POSITIVE_INFINITY : clockMs + maxFutureMs
}
