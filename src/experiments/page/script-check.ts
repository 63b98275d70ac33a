/** Checks a protocol script against the invariants in a worker, on behalf of the page. */
import { startWorker } from '../../sim/engine/workers/start-worker.ts'
import type { ScriptCheckRequest, ScriptCheckResult } from '../fuzz/check-script.ts'
import textScript from './script-check.worker.ts?worker&url'

export type { ScriptCheckRequest, ScriptCheckResult } from '../fuzz/check-script.ts'

/**
 * Starts checking the scenario's script. The callback gets each interim result, or null if the worker fails.
 */
export function startScriptCheck(
  order: ScriptCheckRequest,
  onResult: (verdict: ScriptCheckResult | null) => void,
): { end(): void } {
  const worker = startWorker(textScript, 'text')
  worker.onmessage = ({ data }: MessageEvent<ScriptCheckResult>) => onResult(data)
  worker.onerror = () => onResult(null)
  worker.postMessage(order)
  return { end: () => worker.terminate() }
}
