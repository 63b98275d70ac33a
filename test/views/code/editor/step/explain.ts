/** Runs a scenario, and returns what the editor shows for one of its calls. */
import { en } from '../../../../../src/locales/en.ts'
import { LOCAL_REGISTRY as registry } from '../../../../../src/sim/engine/registry.ts'
import { followRun } from '../../../../../src/sim/engine/traced/call-replay.ts'
import { createLocalEngine } from '../../../../../src/sim/engine/traced/local-engine.ts'
import { createTrace } from '../../../../../src/sim/trace/trace.ts'
import { describeDecision } from '../../../../../src/views/code/editor/step/describe-decision.ts'
import { decidingStep, marksOfDecision } from '../../../../../src/views/code/editor/step/line-marks.ts'

export function traceOf(scenario, untilTick: number) {
  const { ticksPerRound } = scenario.params
  const trace = createTrace({ nodes: scenario.nodes, ticksPerRound })
  const end = (Math.floor(untilTick / ticksPerRound) + 1) * ticksPerRound
  for (const chunk of createLocalEngine({ scenario, registry }).run(end)) trace.append(chunk)
  return trace
}

/** Each mark is its line's code, followed by its notes. */
export function explainCall(scenario, call, member: number) {
  const { text } = scenario.code
  const followed = followRun(scenario, text, registry).follow(call, member)
  const { explanation, steps } = followed
  const at = decidingStep(explanation)
  const marks = at === null ? [] : marksOfDecision({ text, followed, messages: en }, explanation, at)
  return {
    followed,
    sentence: describeDecision(steps, explanation, en),
    marks: marks.map(({ line, notes }) => [text.split('\n')[line - 1].trim(), ...notes]),
  }
}
