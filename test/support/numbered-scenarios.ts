import { randomFaults } from '../../src/sim/core/actions/random-faults.ts'
import { createRng, pickSome, type Rng } from '../../src/sim/core/math/rng.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { FAULTS } from '../../src/sim/faults/registry.ts'
import { scenarioOf } from './play.ts'

/** A scenario and its number of rounds, generated deterministically from a number. */
export interface Drawn {
  readonly scenario: Scenario
  readonly rounds: number
}

/** Generates the scenario for a number: sizes, all parameters, kills, restarts and other faults. */
export function drawScenario(number: number): Drawn {
  const rng = createRng(number, 0, 0, 'drawn scenario')
  // Most clusters are small, because many cases find more bugs than large ones.
  const nodes = number % 40 === 39 ? 64 : 2 + rng.below(15)
  const rounds = nodes > 16 ? 12 : 15 + rng.below(30)
  const ticksPerRound = 2 + rng.below(39)
  const latencyMinTicks = 1 + rng.below(ticksPerRound)
  const tFailMs = 250 + rng.below(6000)
  const params = {
    spread: pick(rng, ['gossip', 'gossip', 'gossip', 'broadcast']),
    exchange: pick(rng, ['push', 'pull', 'push-pull']),
    fanout: 1 + rng.below(3),
    tFailMs,
    tCleanupMs: tFailMs * (1 + rng.below(3)),
    maxFutureMs: rng.below(2) * 1000,
    snapshot: rng.below(4) === 0,
    roundMs: 50 + rng.below(1000),
    ticksPerRound,
    stagger: rng.below(2) === 0,
    latencyMinTicks,
    latencyMaxTicks: latencyMinTicks + rng.below(2 * ticksPerRound),
    seeds: 2 + rng.below(4),
  }
  const deaths = Array.from({ length: rng.below(5) }, () => ({
    at: rng.below(rounds * ticksPerRound),
    kind: pick(rng, ['kill', 'kill', 'restart', 'restart', 'crash']),
    node: rng.below(nodes),
  }))
  const until = rounds * ticksPerRound
  // Half of the scenarios, including every second large one, have only kills, so that updates can spread far.
  const isQuiet = number % 80 !== 79 && number % 2 === 1
  const count = isQuiet ? 0 : 1 + rng.below(6)
  const faults = randomFaults({ faults: FAULTS, nodes, seed: rng.next(), from: 0, until, count })
  const actions = [...deaths, ...faults]
  return { scenario: scenarioOf({ nodes, seed: rng.next(), params, actions }), rounds }
}

function pick(rng: Rng, choices: readonly string[]): string {
  return pickSome(choices, 1, rng)[0] as string
}
