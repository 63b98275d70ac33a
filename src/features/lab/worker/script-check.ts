/** Tests a protocol script in a worker, on behalf of the page. */
import { connectWorker } from '../../../sim/engine/workers/rpc.ts'
import { startWorker } from '../../../sim/engine/workers/start-worker.ts'
import type { ScriptCheckCalls, ScriptCheckResult } from '../grading/check-script.ts'
import type { Grade, GradeCalls, GradeRequest } from '../grading/grade.ts'
import { LAB_TESTS } from '../grading/test-names.ts'
import checkScript from './script-check.worker.ts?worker&url'

export type { ScriptCheckResult } from '../grading/check-script.ts'

const FUZZ_RUNS = 50

/**
 * Starts testing the scenario's script. A task or a protocol of its own is graded. Any other script is an edited
 * listing, and is checked against its protocol's invariants. The callback gets each result, or null if the worker fails.
 */
export function startScriptCheck(
  { scenario, task, tests = LAB_TESTS, seed }: GradeRequest,
  onResult: (result: Grade | ScriptCheckResult | null) => void,
): { end(): void } {
  const { call, dispose } = connectWorker<ScriptCheckCalls & GradeCalls, Grade | ScriptCheckResult>(
    () => startWorker(checkScript, 'script check'),
    {
      onEvent: onResult,
      onLost: () => onResult(null),
    },
  )
  if (task !== undefined || scenario.code?.declares) void call('grade', { scenario, task, tests, seed })
  else void call('check', { scenario, runs: FUZZ_RUNS })
  return { end: dispose }
}
