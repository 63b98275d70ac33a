import { useState } from 'react'
import { lastValue } from '../../model/last-value.ts'
import { comparisonManagerOf } from '../../model/race/comparison-manager.ts'
import { areInSync } from '../../model/race/divergence.ts'
import { useLive } from '../../model/use-run.ts'
import type { Run, RunHandle } from '../../session/session.ts'

/**
 * Calls `read` with both runs a few times a second, and returns the result. While the comparison run is catching up,
 * it returns the previous result, because figures from different times are not comparable. Null until the runs are
 * first in sync.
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
