/** Worker entry: grades a protocol script, or checks it against the invariants, and posts the results. */
import '../../../sim/engine/workers/sandbox.ts'
import { emitEvent, serveCalls } from '../../../sim/engine/workers/rpc.ts'
import { checkScriptInvariants, type ScriptCheckCalls } from '../grading/check-script.ts'
import { type GradeCalls, gradeScript } from '../grading/grade.ts'

declare const self: DedicatedWorkerGlobalScope

serveCalls<ScriptCheckCalls & GradeCalls>(self, {
  check(request) {
    for (const result of checkScriptInvariants(request)) emitEvent(self, result)
  },
  grade: (request) =>
    emitEvent(
      self,
      gradeScript(request, (soFar) => emitEvent(self, soFar)),
    ),
})
