/** Worker entry: checks a protocol script against the invariants and posts the results after each run. */
import '../../fleet/thread/bare-thread.ts'
import { checkScriptInvariants, type ScriptCheckRequest } from '../storm/own-text.ts'

declare const self: DedicatedWorkerGlobalScope

self.onmessage = ({ data }: MessageEvent<ScriptCheckRequest>) => {
  for (const verdict of checkScriptInvariants(data)) self.postMessage(verdict)
}
