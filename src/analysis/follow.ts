/**
 * Replays one handler call of a node line by line in the protocol's script, and formats the steps as JSON for
 * the `follow` command.
 */

import { absentNodes } from '../sim/core/actions/schedule.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { scriptDeclaration } from '../sim/core/user-code/custom-protocol.ts'
import { type EngineRegistry, LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { createLocalEngine } from '../sim/engine/traced/local-engine.ts'
import { compileProtocol } from '../sim/script/compile-protocol.ts'
import {
  type CallListener,
  interceptCalls,
  type ReplayedCall,
  replayCall,
} from '../sim/script/replay-call.ts'
import type { Value } from '../sim/script/value.ts'
import { emptyFrame, foldFrame, truthOf } from '../sim/trace/frame.ts'
import { lastEventRound } from './run-length.ts'

/** How long to wait for a call after the last action, which may start or resume the node. */
export const TIMEOUT_ROUNDS = 100

/**
 * Traces the node's first call at or after `tick` through `text`, the script that gives the scenario's run. If there
 * is no such call, returns whether the node is idle or not running.
 */
export function followNode(
  scenario: Scenario,
  text: string,
  node: number,
  tick: number,
): object | 'idle' | 'not-running' {
  const protocol = scriptDeclaration(scenario, LOCAL_REGISTRY)
  const { ticksPerRound } = scenario.params
  const found: ReplayedCall[] = []
  const listener: CallListener = (call, state, env) => {
    if (found.length === 0 && env.self === node && env.tick >= tick)
      found.push(replayCall(text, protocol, call, structuredClone(state), env))
  }
  const registry: EngineRegistry = {
    ...LOCAL_REGISTRY,
    compile: (script, base) => interceptCalls(compileProtocol(script, base), listener),
  }
  const engine = createLocalEngine({ scenario: { code: { members: '', text }, ...scenario }, registry })
  const frame = emptyFrame(scenario.nodes, 0, absentNodes(scenario.actions, registry.faults))
  const untilLastAction = Math.max(0, (lastEventRound(scenario, registry) ?? 0) - tick / ticksPerRound)
  for (let round = 0; round < untilLastAction + TIMEOUT_ROUNDS; round++) {
    const chunks = engine.run(tick + round * ticksPerRound + 1)
    if (found[0]) return formatSteps(found[0], text)
    for (const chunk of chunks) foldFrame(frame, chunk.words, (chunk.round + 1) * ticksPerRound)
  }
  return node < scenario.nodes && truthOf(frame, node) === 'up' ? 'idle' : 'not-running'
}

/** Formats the steps for JSON output in a terminal. */
function formatSteps({ steps, isWhole, diagnostic }: ReplayedCall, text: string): object {
  const lines = steps.map(({ line, start, end, locals, answer, changes, rng, sent, logged }) => ({
    line,
    code: text.slice(start, end),
    ...(answer !== undefined && { answer: toJson(answer) }),
    ...(locals.length > 0 && {
      locals: Object.fromEntries(locals.map(({ name, value }) => [name, toJson(value)])),
    }),
    ...(changes.length > 0 && { changes: changes.map(({ path, after }) => [path, toJson(after ?? null)]) }),
    ...(logged.length > 0 && { logged }),
    ...(rng.length > 0 && { rng }),
    ...(sent.length > 0 && { sentTo: sent.map(({ to }) => to) }),
  }))
  return { steps: lines, isWhole, complaint: diagnostic }
}

/** Converts a script value for JSON, which has no typed arrays or non-finite numbers. */
function toJson(value: Value): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value)
  if (typeof value !== 'object' || value === null) return value ?? null
  if (value instanceof Map || value instanceof Set) return [...value].map(toJson)
  if (Array.isArray(value) || value instanceof Float64Array) return Array.from(value as Value[], toJson)
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, toJson(field)]))
}
