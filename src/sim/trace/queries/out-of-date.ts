/** Finds the verdicts that are still held after their member has come back. */

import { eventOffsetAt } from '../event-offset.ts'
import type { Trace } from '../trace.ts'
import { failureRecordOf, isOpenAt } from './failure-record.ts'

/** Returns the pairs, as observer · nodes + member, whose verdict is out of date at a position. */
export function outOfDateAt(trace: Trace, position: number): ReadonlySet<number> {
  const pairs = new Set<number>()
  const now = eventOffsetAt(trace, position)
  failureRecordOf(trace, position)?.outOfDate.forEach((verdicts, member) => {
    for (const verdict of verdicts)
      if (isOpenAt(verdict, now)) pairs.add(verdict.observer * trace.nodes + member)
  })
  return pairs
}
