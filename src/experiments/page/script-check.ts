/** Checks a protocol script against the invariants in a worker, on behalf of the page. */
import { connectWorker } from '../../sim/engine/workers/rpc.ts'
import { startWorker } from '../../sim/engine/workers/start-worker.ts'
import type { ScriptCheckCalls, ScriptCheckRequest, ScriptCheckResult } from '../fuzz/check-script.ts'
import checkScript from './script-check.worker.ts?worker&url'

export type { ScriptCheckRequest, ScriptCheckResult } from '../fuzz/check-script.ts'

/**
 * Starts checking the scenario's script. The callback gets each interim result, or null if the worker fails.
 */
export function startScriptCheck(
  request: ScriptCheckRequest,
  onResult: (verdict: ScriptCheckResult | null) => void,
): { end(): void } {
  const { call, dispose } = connectWorker<ScriptCheckCalls, ScriptCheckResult>(
    () => startWorker(checkScript, 'script check'),
    {
      onEvent: onResult,
      onLost: () => onResult(null),
    },
  )
  void call('check', request)
  return { end: dispose }
}
