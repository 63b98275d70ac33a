import { firstDifference, isAlike } from '../../code/first-difference.ts'
import { teachingTextOf } from '../../code/texts/registry.ts'
import type { Scenario } from '../../core/scenario.ts'
import { followRun } from '../../fleet/follow/follow-calls.ts'
import { LOCAL_REGISTRY } from '../../fleet/registry.ts'
import { type CallStep, callBefore, lastCall } from '../../trace/questions/calls.ts'
import type { Parting } from '../../trace/questions/parting.ts'
import type { Trace } from '../../trace/trace.ts'

/** The line that shows a mistake, and the node at which it runs. */
export interface TellingLine extends CallStep {
  readonly node: number
}

/** Runs in which laws fall are short. Of a long one the calls right before it parts are looked through. */
const MOST_CALLS = 200

/** The line by which a text does something else than the protocol as it is, before their runs part; null when none is found. */
export function tellingLineOf(scenario: Scenario, trace: Trace, parting: Parting): TellingLine | null {
  const told = teachingTextOf(scenario.protocol)
  const node = (parting.first ?? parting.second)?.node
  if (!scenario.code || !told || node === undefined) return null
  const { code, ...asItIs } = scenario
  const run = followRun(scenario, code.text, LOCAL_REGISTRY)
  const toldRun = followRun(asItIs, told.text, LOCAL_REGISTRY)
  let found: TellingLine | null = null
  let call = lastCall(trace, parting.tick + 1, node)
  for (let calls = 0; call !== null && calls < MOST_CALLS; calls++) {
    const [steps, itsSteps] = [run.follow(call)?.steps, toldRun.follow(call)?.steps]
    // A call that only one of the runs comes to follows from another.
    if (steps?.[0] && itsSteps?.[0]) {
      const step = firstDifference({ text: code.text, steps }, { text: told.text, steps: itsSteps })
      if (step !== null) found = { node, position: call.position, step }
      // What the node keeps may have been another before anybody could see that.
      if (found && isAlike(steps[0].kept, itsSteps[0].kept)) break
    }
    call = callBefore(trace, call, node)
  }
  return found
}
