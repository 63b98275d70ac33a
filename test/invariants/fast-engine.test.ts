/** The fast engine reaches the same result without a trace. */
import { describe, expect } from 'vitest'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import {
  createFastEngine,
  type FastEngine,
  supportsFastEngine,
} from '../../src/sim/engine/fast/fast-engine.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { CASES } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'

const registry = LOCAL_REGISTRY

/** Returns the scenario without the faults that the fast engine does not support. */
const known = (scenario: Scenario): Scenario => ({
  ...scenario,
  actions: scenario.actions.filter((action) =>
    supportsFastEngine({ ...scenario, actions: [action] }, registry),
  ),
})

/** Returns the full state of each node. */
const memories = ({ hosts }: FastEngine) =>
  hosts.map((host) => host && structuredClone({ memory: host.memory(), members: host.members() }))

describe('the fast engine matches the traced engine', () => {
  invariant('round by round', CASES.invariant, { actions: 10 }, ({ scenario: any, rounds }) => {
    const scenario = known(any)
    const whole = createLocalEngine({ scenario, registry, records: false })
    const fast = createFastEngine({ scenario, registry })
    for (let round = 1; round <= rounds; round++) {
      whole.run(round * scenario.params.ticksPerRound)
      fast.run(round * scenario.params.ticksPerRound)
      expect(memories(fast)).toEqual(memories(whole))
    }
  })

  invariant('and so does one that resumes from a checkpoint', CASES.costly, { actions: 0 }, (one) => {
    const { scenario, rounds } = one
    const { ticksPerRound } = scenario.params
    const whole = createLocalEngine({ scenario, registry })
    whole.run(rounds * ticksPerRound)
    const fast = createFastEngine({ scenario, registry, from: whole.checkpoint() })
    for (const engine of [whole, fast]) engine.run((rounds + 5) * ticksPerRound)
    expect(memories(fast)).toEqual(memories(whole))
  })
})
