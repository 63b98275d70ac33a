import type { Run } from '../../run/run.ts'
import { hasSent } from '../../trace/questions/shared.ts'
import type { Beside } from '../beside.ts'
import { differencesAbout } from '../different.ts'
import { areTogether, haveOnePace } from './parting-words.ts'

/** Describes `other` relative to `run`. `formatBadge` formats the number of differing beliefs. */
export function besideOf(run: Run, other: Run, formatBadge: (count: number) => string): Beside {
  return {
    run: other,
    badgeOf(node) {
      const count = areTogether(run, other) ? differencesAbout(run.frame, other.frame, node) : 0
      return count === 0 ? null : formatBadge(count)
    },
    lacks(message) {
      const { trace } = other
      const isKnown =
        haveOnePace(run, other) && trace.holds(Math.floor(message.sentTick / trace.ticksPerRound))
      return isKnown && !hasSent(trace, message)
    },
  }
}
