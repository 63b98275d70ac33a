import { firstDifference, sameVariables } from '../../code/first-difference.ts'
import { protocolListingOf } from '../../code/texts/registry.ts'
import type { Scenario } from '../../core/scenario.ts'
import { followRun } from '../../fleet/follow/follow-calls.ts'
import { LOCAL_REGISTRY } from '../../fleet/registry.ts'
import { type CallStep, callBefore, lastCall } from '../../trace/questions/calls.ts'
import type { TraceDivergence } from '../../trace/questions/parting.ts'
import type { Trace } from '../../trace/trace.ts'

/** The script line at which a bug shows, and the node that runs it. */
export interface DivergentLine extends CallStep {
  readonly node: number
}

/**
 * Violating runs are usually short. In a long one, only this many calls before the divergence are searched.
 */
const MAX_CALLS = 200

/**
 * Returns the line at which a script first differs from the built-in listing before their runs diverge, or
 * null.
 */
export function findDivergentLine(
  scenario: Scenario,
  trace: Trace,
  parting: TraceDivergence,
): DivergentLine | null {
  const listing = protocolListingOf(scenario.protocol)
  const node = (parting.first ?? parting.second)?.node
  if (!scenario.code || !listing || node === undefined) return null
  const { code, ...builtIn } = scenario
  const run = followRun(scenario, code.text, LOCAL_REGISTRY)
  const referenceRun = followRun(builtIn, listing.text, LOCAL_REGISTRY)
  let found: DivergentLine | null = null
  let call = lastCall(trace, parting.tick + 1, node)
  for (let calls = 0; call !== null && calls < MAX_CALLS; calls++) {
    const [steps, referenceSteps] = [run.follow(call)?.steps, referenceRun.follow(call)?.steps]
    // A call that only one run reaches is the result of an earlier difference.
    if (steps?.[0] && referenceSteps?.[0]) {
      const step = firstDifference({ text: code.text, steps }, { text: listing.text, steps: referenceSteps })
      if (step !== null) found = { node, position: call.position, step }
      // The node's state may have differed before that became visible, so go back until it matches.
      if (found && sameVariables(steps[0].globals, referenceSteps[0].globals)) break
    }
    call = callBefore(trace, call, node)
  }
  return found
}
