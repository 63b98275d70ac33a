/**
 * Replays one handler call of a node line by line in the protocol's script, and formats the steps as JSON for
 * the `follow` command.
 */

import { findProtocol } from '../sim/core/protocol.ts'
import type { Scenario } from '../sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { createLocalEngine } from '../sim/engine/traced/local-engine.ts'
import type { ProtocolListing } from '../sim/script/listings/registry.ts'
import { compile } from '../sim/script/program.ts'
import { interceptCalls, type ReplayedCall, replayCall } from '../sim/script/replay-call.ts'
import { scriptProtocol } from '../sim/script/script-protocol.ts'
import type { Value } from '../sim/script/value.ts'

/** A running node is called again within this many rounds. */
const TIMEOUT_ROUNDS = 100

/**
 * Traces the node's first call at or after `tick` through the protocol's script. Null if it is never called.
 */
export function followNode(
  scenario: Scenario,
  { text }: ProtocolListing,
  node: number,
  tick: number,
): object | null {
  const protocol = findProtocol(scenario, LOCAL_REGISTRY)
  const compiled = compile(text, protocol)
  if (!compiled.ok) throw new Error(`the script of ${protocol.name} does not compile`)
  const found: ReplayedCall[] = []
  const instrumented = interceptCalls(scriptProtocol(compiled.program, protocol), (call, state, env) => {
    if (found.length === 0 && env.self === node && env.tick >= tick)
      found.push(replayCall(text, protocol, call, structuredClone(state), env))
  })
  const engine = createLocalEngine({ scenario, registry: { ...LOCAL_REGISTRY, protocols: [instrumented] } })
  for (let round = 0; found.length === 0 && round < TIMEOUT_ROUNDS; round++)
    engine.run(tick + round * scenario.params.ticksPerRound + 1)
  const [followed] = found
  return followed ? formatSteps(followed, text) : null
}

/** Formats the steps for JSON output in a terminal. */
function formatSteps({ steps, isWhole, diagnostic }: ReplayedCall, text: string): object {
  const lines = steps.map(({ line, start, end, locals, answer, changes, rng, sent }) => ({
    line,
    code: text.slice(start, end),
    ...(answer !== undefined && { answer: toJson(answer) }),
    ...(locals.length > 0 && {
      locals: Object.fromEntries(locals.map(({ name, value }) => [name, toJson(value)])),
    }),
    ...(changes.length > 0 && { changes: changes.map(({ path, after }) => [path, toJson(after ?? null)]) }),
    ...(rng.length > 0 && { rng }),
    ...(sent.length > 0 && { sentTo: sent.map(({ to }) => to) }),
  }))
  return { steps: lines, isWhole, complaint: diagnostic }
}

/** Converts a script value for JSON, which has no typed arrays or non-finite numbers. */
function toJson(value: Value): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value)
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value) || value instanceof Float64Array) return Array.from(value as Value[], toJson)
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, toJson(field)]))
}
