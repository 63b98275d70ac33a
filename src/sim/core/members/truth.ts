/** A node's actual state, and whether a belief about it is correct. */

import type { ProcessChange } from '../actions/fault.ts'
import { LIVE, SUSPECT, UNKNOWN } from './belief.ts'
import { firstHalf, formatMembers } from './member-set.ts'

/** A node's actual state. A frozen node exists but cannot respond. */
export type Truth = 'up' | 'frozen' | 'down'

/** How a belief compares with the actual state: right, out of date, a false positive, or not applicable. */
export type Correctness = 'right' | 'behind' | 'false-alarm' | 'none'

/**
 * Classifies a belief. Suspecting a frozen node is right but taking it for dead is not; merely suspecting a
 * dead node is still behind.
 *
 * | node   | unknown | live   | stale       | suspect     | dead, removed |
 * | ------ | ------- | ------ | ----------- | ----------- | ------------- |
 * | up     | behind  | right  | false alarm | false alarm | false alarm   |
 * | frozen | behind  | behind | false alarm | right       | false alarm   |
 * | down   | none    | behind | right       | behind      | right         |
 */
export function classifyBelief(truth: Truth, belief: number): Correctness {
  if (truth === 'down') {
    if (belief === UNKNOWN) return 'none'
    return belief === LIVE || belief === SUSPECT ? 'behind' : 'right'
  }
  if (belief === UNKNOWN) return 'behind'
  if (truth === 'up') return belief === LIVE ? 'right' : 'false-alarm'
  if (belief === LIVE) return 'behind'
  return belief === SUSPECT ? 'right' : 'false-alarm'
}

/** Returns a node's actual state after a process fault. */
export function truthAfter(before: Truth, { does }: ProcessChange): Truth {
  switch (does) {
    case 'kill':
    case 'crash':
      return 'down'
    case 'leave':
      return before === 'frozen' ? 'frozen' : 'down'
    case 'restart':
    case 'impersonate':
      return 'up'
    case 'join':
      return before === 'down' ? 'up' : before
    case 'freeze':
      return before === 'down' ? 'down' : 'frozen'
    case 'thaw':
      return before === 'frozen' ? 'up' : before
    case 'remove':
    case 'write':
      return before
  }
}

/** Returns the first members, as a member set that holds half of those that are not down. */
export function firstRunningHalf(truths: readonly Truth[]): string {
  const running = [...truths.keys()].filter((node) => truths[node] !== 'down')
  const last = running[Math.floor(running.length / 2) - 1]
  return last === undefined ? firstHalf(truths.length) : formatMembers(Array(last + 1).keys())
}
