import { parametersOf } from '../../core/cluster-parameters.ts'
import { createRng, type Rng } from '../../core/dice.ts'
import { defaultOf, type Parameter, type ParameterValue } from '../../core/parameter.ts'
import { type Registry, readScenario, type Scenario } from '../../core/scenario.ts'
import { randomFaults } from '../../core/storm.ts'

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
