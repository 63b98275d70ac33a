/** Worker entry: checks a protocol script against the invariants and posts the results after each run. */
import '../../sim/engine/workers/sandbox.ts'
import { checkScriptInvariants, type ScriptCheckRequest } from '../fuzz/check-script.ts'

declare const self: DedicatedWorkerGlobalScope

self.onmessage = ({ data }: MessageEvent<ScriptCheckRequest>) => {
  for (const verdict of checkScriptInvariants(data)) self.postMessage(verdict)
}
