/** The invariants of every run, for any scenario and actions. The fuzzer checks the same ones. */

import { describe } from 'vitest'
import { findProtocol } from '../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { INVARIANTS } from '../../src/sim/invariants/registry.ts'
import { CASES } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { play } from '../support/play.ts'

const { faults } = LOCAL_REGISTRY

describe('in every run', () => {
  for (const { sentence, protocols, check } of INVARIANTS)
    invariant(sentence, CASES.invariant, { protocols }, ({ scenario, rounds }) => {
      const chunks = play(scenario, rounds)
      check({ scenario, rounds, chunks, faults, protocol: findProtocol(scenario, LOCAL_REGISTRY) })
    })
})
