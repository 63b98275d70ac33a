/** Worker entry: checks a protocol script against the invariants and posts the results after each run. */
import '../../sim/engine/workers/sandbox.ts'
import { emitEvent, serveCalls } from '../../sim/engine/workers/rpc.ts'
import { checkScriptInvariants, type ScriptCheckCalls } from '../fuzz/check-script.ts'

declare const self: DedicatedWorkerGlobalScope

serveCalls<ScriptCheckCalls>(self, {
  check(request) {
    for (const result of checkScriptInvariants(request)) emitEvent(self, result)
  },
})
