/** Up to edition 8, a timeout's default was the same for every cluster. What was stored then gets it written out. */
import type { Params } from '../sim/core/parameters/parameter.ts'
import { isRecord } from '../sim/core/scenario.ts'
import type { RawScenario } from '../sim/core/scenario-variation.ts'

/** The last edition with fixed timeouts. */
export const FIXED_TIMEOUTS_EDITION = 8

const FIXED_TIMEOUTS = new Map<unknown, Params>([
  ['timestamps', { tFailMs: 5000 }],
  ['heartbeats', { tFailMs: 5000 }],
  ['phi', { pauseMs: 3000 }],
  ['all-to-all', { tFailMs: 1000 }],
  ['ring', { tFailMs: 1000 }],
  ['central', { tFailMs: 1000 }],
  ['anti-entropy', { tombstoneMs: 10_000 }],
])

/** Writes out the timeout that an earlier edition gave the scenario, if it sets none. */
export function withFixedTimeouts(scenario: RawScenario, rules?: number): RawScenario {
  const { rules: edition = rules, params = {} } = scenario
  const isOlder = typeof edition === 'number' && edition <= FIXED_TIMEOUTS_EDITION
  return isOlder && isRecord(params)
    ? { ...scenario, params: { ...fixedTimeoutsOf(scenario), ...params } }
    : scenario
}

/** Leaves out a timeout that has its fixed default, as earlier editions did when they wrote a scenario. */
export function withoutFixedTimeouts(scenario: RawScenario): RawScenario {
  if (!isRecord(scenario.params)) return scenario
  const fixed = fixedTimeoutsOf(scenario)
  const others = Object.entries(scenario.params).filter(([name, value]) => fixed[name] !== value)
  return { ...scenario, params: Object.fromEntries(others) }
}

export function fixedTimeoutsOf({ protocol = 'timestamps' }: RawScenario): Params {
  return FIXED_TIMEOUTS.get(protocol) ?? {}
}
