/** One call of a node, line by line, by the text that tells its protocol. */
import { type FollowedInvocation, followCall } from '../code/follow.ts'
import { overhear } from '../code/overhear.ts'
import { compile } from '../code/program.ts'
import { codeProtocol } from '../code/protocol.ts'
import { type TeachingText, teachingTextOf } from '../code/texts/registry.ts'
import type { Value } from '../code/value.ts'
import { number } from '../core/parameter.ts'
import { bad, good, type Result } from '../core/problem.ts'
import { findProtocol } from '../core/protocol.ts'
import { readScenario, type Scenario } from '../core/scenario.ts'
import { createLocalFleet } from '../fleet/local.ts'
import { LOCAL_REGISTRY } from '../fleet/registry.ts'
import { command } from './command.ts'
import { readJson } from './read-json.ts'

export const follow = command({
  name: 'follow',
  summary: 'Follows the first call of a node from a tick on through the lines that tell its protocol.',
  operand: 'SCENARIO.json',
  options: [
    number('node', { unit: 'member', default: 0, minimum: 0, maximum: LOCAL_REGISTRY.maximumNodes - 1 }),
    number('tick', { unit: 'ticks', default: 0, minimum: 0, maximum: 1_000_000 }),
  ],
  run({ node, tick }, text) {
    const raw = readJson(text)
    if (!raw.ok) return raw
    const scenario = readScenario(raw.value, LOCAL_REGISTRY)
    if (!scenario.ok) return scenario
    const told = teachingTextOf(scenario.value.protocol)
    return told
      ? followIn(scenario.value, told, node, tick)
      : bad('missing', { name: `a text that tells ${scenario.value.protocol}` })
  },
})

/** A node that runs is called again within this time. */
const PATIENCE_ROUNDS = 100

/** Runs a scenario by a text until the node is called at a tick or later, and follows that call. */
function followIn(scenario: Scenario, { text }: TeachingText, node: number, tick: number): Result<object> {
  const protocol = findProtocol(scenario, LOCAL_REGISTRY)
  const compiled = compile(text, protocol)
  if (!compiled.ok) throw new Error(`the text of ${protocol.name} is no program`)
  const found: FollowedInvocation[] = []
  const heard = overhear(codeProtocol(compiled.program, protocol), (call, state, env) => {
    if (found.length === 0 && env.self === node && env.tick >= tick)
      found.push(followCall(text, protocol, call, structuredClone(state), env))
  })
  const fleet = createLocalFleet({ scenario, registry: { ...LOCAL_REGISTRY, protocols: [heard] } })
  for (let round = 0; found.length === 0 && round < PATIENCE_ROUNDS; round++)
    fleet.run(tick + round * scenario.params.ticksPerRound + 1)
  const [followed] = found
  return followed ? good(readable(followed, text)) : bad('missing', { name: `a call of node ${node}` })
}

/** What was followed, as somebody can read it in a terminal. */
function readable({ steps, isWhole, complaint }: FollowedInvocation, text: string): object {
  const lines = steps.map(({ line, start, end, locals, answer, changes, dice, sent }) => ({
    line,
    code: text.slice(start, end),
    ...(answer !== undefined && { answer: plain(answer) }),
    ...(locals.length > 0 && {
      locals: Object.fromEntries(locals.map(({ name, value }) => [name, plain(value)])),
    }),
    ...(changes.length > 0 && { changes: changes.map(({ path, after }) => [path, plain(after ?? null)]) }),
    ...(dice.length > 0 && { dice }),
    ...(sent.length > 0 && { sentTo: sent.map(({ to }) => to) }),
  }))
  return { steps: lines, isWhole, complaint }
}

/** JSON has neither lists of numbers for each member nor what is beyond all numbers. */
function plain(value: Value): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value)
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value) || value instanceof Float64Array) return Array.from(value as Value[], plain)
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, plain(field)]))
}
