/** Generates, runs and shrinks a single fuzz case. */

import { randomFaults } from '../../sim/core/actions/random-faults.ts'
import { createRng, type Rng } from '../../sim/core/math/rng.ts'
import { parametersOf } from '../../sim/core/parameters/cluster-parameters.ts'
import { defaultOf, type Parameter, type ParameterValue } from '../../sim/core/parameters/parameter.ts'
import { type Registry, readScenario, type Scenario } from '../../sim/core/scenario.ts'
import { scenarioDeclaration } from '../../sim/core/user-code/custom-protocol.ts'
import { readStorm } from '../../sim/core/user-code/message-storm.ts'
import type { EngineRegistry } from '../../sim/engine/registry.ts'
import { createLocalEngine } from '../../sim/engine/traced/local-engine.ts'
import { type FinishedRun, type Invariant, InvariantViolation } from '../../sim/invariants/invariant.ts'

/** The invariant that a run violated. */
export interface Violation {
  /** The invariant's name, or "exception" if the run threw. */
  readonly invariant: string
  readonly message: string
  /** The tick of the violation, or 0 if unknown. */
  readonly tick: number
}

/** The name of the implicit invariant that no run throws. */
const EXCEPTION = 'exception'

/** The name of the invariant that the engine itself checks: messages do not multiply. */
export const NO_STORM = 'storm'

/** Runs a fuzz case. */
export function runFuzzCase({ scenario, rounds }: FuzzCase, registry: EngineRegistry): FinishedRun {
  const engine = createLocalEngine({ scenario, registry })
  const chunks = engine.run(rounds * scenario.params.ticksPerRound)
  return {
    scenario,
    rounds,
    chunks,
    faults: registry.faults,
    protocol: scenarioDeclaration(scenario, registry),
  }
}

/** A function that runs a fuzz case. Tests replace it to plant bugs. */
export type FuzzCaseRunner = typeof runFuzzCase

/** Runs a fuzz case and checks the invariants. Returns the run, or the first violation. */
export function checkFuzzCase(
  schedule: FuzzCase,
  registry: EngineRegistry,
  invariants: readonly Invariant[],
  play: FuzzCaseRunner = runFuzzCase,
):
  | { readonly played: FinishedRun; readonly violation: null }
  | { readonly played: null; readonly violation: Violation } {
  let invariant = EXCEPTION
  try {
    const played = play(schedule, registry)
    for (const { name, protocols, check } of invariants) {
      if (protocols && !protocols.includes(schedule.scenario.protocol)) continue
      invariant = name
      check(played)
    }
    return { played, violation: null }
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    const storm = readStorm(error)
    if (storm) return { played: null, violation: { invariant: NO_STORM, message, tick: storm.values.tick } }
    return {
      played: null,
      violation: { invariant, message, tick: error instanceof InvariantViolation ? error.tick : 0 },
    }
  }
}

/** Removes actions from a case for as long as it still violates the same invariant. */
export function shrink(
  schedule: FuzzCase,
  registry: EngineRegistry,
  invariants: readonly Invariant[],
  invariant: string,
  play: FuzzCaseRunner = runFuzzCase,
): FuzzCase {
  const breaks = (candidate: FuzzCase): boolean =>
    checkFuzzCase(candidate, registry, invariants, play).violation?.invariant === invariant
  let smallest = schedule
  for (let size = Math.max(1, schedule.scenario.actions.length >> 1); size >= 1;) {
    const smaller = withoutChunks(smallest, size).find(breaks)
    if (smaller) smallest = smaller
    else size = size === 1 ? 0 : size >> 1
  }
  return smallest
}

/** Returns the variants of a case that each omit one chunk of `size` actions. */
function withoutChunks({ scenario, rounds }: FuzzCase, size: number): FuzzCase[] {
  const { actions } = scenario
  const all: FuzzCase[] = []
  for (let at = 0; at < actions.length; at += size)
    all.push({
      rounds,
      scenario: { ...scenario, actions: [...actions.slice(0, at), ...actions.slice(at + size)] },
    })
  return all
}

/** A scenario and the number of rounds to run it for. */
export interface FuzzCase {
  readonly scenario: Scenario
  readonly rounds: number
}

const MAX_NODES = 7
const MIN_ROUNDS = 8
const MORE_ROUNDS = 16
const MAX_FAULTS = 12

/** Upper bounds for random values, by unit. Larger values would only make runs longer. */
const UPPER_BOUNDS = { count: 3, ms: 4000, ticks: 12, member: 0, percent: 100, ppt: 100, bit: 10, message: 0 }

/** Generates fuzz case `number` of a seed: a small cluster with a random protocol, parameters and faults. */
export function generateFuzzCase(seed: number, number: number, registry: Registry): FuzzCase {
  for (let attempt = 0; ; attempt++) {
    const rng = createRng(seed, number & 0x3fff, number >>> 14, 'schedule', attempt)
    const protocol = registry.protocols[rng.below(registry.protocols.length)] as Registry['protocols'][number]
    const nodes = 2 + rng.below(MAX_NODES - 1)
    const rounds = MIN_ROUNDS + rng.below(MORE_ROUNDS)
    const params: Record<string, ParameterValue> = {}
    for (const parameter of parametersOf(protocol))
      if (rng.below(3) === 0) params[parameter.name] = randomValue(parameter, rng)
    params.ticksPerRound = 2 + rng.below(11)
    const until = rounds * params.ticksPerRound
    const plan = {
      faults: registry.faults,
      protocol,
      nodes,
      seed: rng.next(),
      from: 0,
      until,
      count: 1 + rng.below(MAX_FAULTS),
    }
    const raw = { protocol: protocol.name, nodes, seed: rng.next(), params, actions: randomFaults(plan) }
    const read = readScenario(raw, registry)
    if (read.ok) return { scenario: read.value, rounds }
  }
}

/** Returns the case with about one random call a round, or null if it takes none. */
export function withRandomCalls({ scenario, rounds }: FuzzCase, registry: Registry): FuzzCase | null {
  const { nodes, seed, params } = scenario
  const rng = createRng(seed, 0, 0, 'calls')
  const calls = Array.from({ length: rounds }, () => {
    const node = rng.below(nodes)
    const to = (node + 1 + rng.below(nodes - 1)) % nodes
    return { at: rng.below(rounds * params.ticksPerRound), kind: 'call', node, to }
  })
  const read = readScenario({ ...scenario, actions: [...scenario.actions, ...calls] }, registry)
  return read.ok ? { scenario: read.value, rounds } : null
}

function randomValue(parameter: Parameter, rng: Rng): ParameterValue {
  switch (parameter.kind) {
    case 'switch':
      return rng.below(2) === 1
    case 'choice':
      return parameter.choices[rng.below(parameter.choices.length)] as string
    case 'members':
      return defaultOf(parameter, {})
    case 'number': {
      const { minimum, maximum, unit } = parameter
      return minimum + rng.below(Math.max(1, Math.min(maximum, UPPER_BOUNDS[unit]) - minimum + 1))
    }
  }
}
