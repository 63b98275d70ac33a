import { useState } from 'react'
import { lastValue } from '../../model/last-value.ts'
import { comparisonManagerOf } from '../../model/race/comparison-manager.ts'
import { areInSync } from '../../model/race/divergence.ts'
import { useLive } from '../../model/use-run.ts'
import type { Run, RunHandle } from '../../session/session.ts'

/**
 * Reads both runs a few times a second. Figures from different times would not compare, so the last result stands
 * while the comparison run catches up. Null until it first has.
 */
export function useBothRuns<Value>(
  handle: RunHandle,
  otherHandle: RunHandle | null,
  read: (run: Run, otherRun: Run) => Value,
): Value | null {
  const run = useLive(handle)
  const otherRun = useLive(otherHandle ?? handle)
  const [memory] = useState(lastValue<{ value: Value | null }>)
  const last = memory([otherHandle], () => ({ value: null }))
  if (otherHandle && areInSync(run, otherRun) && !comparisonManagerOf(run).isUpdating)
    last.value = read(run, otherRun)
  return last.value
}
