/** Checks a protocol script against the invariants in a worker, on behalf of the page. */
import { startWorker } from '../../fleet/thread/script-url.ts'
import type { ScriptCheckRequest, ScriptCheckResult } from '../storm/own-text.ts'
import textScript from './text.worker.ts?worker&url'

export type { ScriptCheckRequest, ScriptCheckResult } from '../storm/own-text.ts'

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
