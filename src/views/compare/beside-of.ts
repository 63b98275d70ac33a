import type { Run } from '../../run/run.ts'
import { hasSent } from '../../trace/questions/shared.ts'
import type { ComparedRun } from '../beside.ts'
import { countDifferingBeliefs } from '../different.ts'
import { areInSync, haveSameTimeBase } from './parting-words.ts'

/** Describes `other` relative to `run`. `formatBadge` formats the number of differing beliefs. */
export function createComparedRun(run: Run, other: Run, formatBadge: (count: number) => string): ComparedRun {
  return {
    run: other,
    badgeOf(node) {
      const count = areInSync(run, other) ? countDifferingBeliefs(run.frame, other.frame, node) : 0
      return count === 0 ? null : formatBadge(count)
    },
    lacks(message) {
      const { trace } = other
      const isKnown =
        haveSameTimeBase(run, other) && trace.holds(Math.floor(message.sentTick / trace.ticksPerRound))
      return isKnown && !hasSent(trace, message)
    },
  }
}
