import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../../src/sim/core/scenario.ts'
import {
  createFastEngine,
  type FastEngine,
  supportsFastEngine,
} from '../../../../src/sim/engine/fast/fast-engine.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { someOf } from '../../../support/cases.ts'
import { scenarioOf } from '../../../support/play.ts'

const registry = LOCAL_REGISTRY

/**
 * Every fault that the fast engine supports, with messages in flight and pauses that expire, end in a kill,
 * or never end.
 */
const TROUBLE = [
  { at: 23, kind: 'freeze', node: 1, forTicks: 31 },
  { at: 30, kind: 'freeze', node: 1, forTicks: 44 },
  { at: 41, kind: 'kill', node: 2 },
  { at: 47, kind: 'restart', node: 2, memory: true },
  { at: 60, kind: 'duplicates', from: '0-4', to: '0-4', percent: 50, forTicks: 60 },
  { at: 85, kind: 'freeze', node: 3, forTicks: 50 },
  { at: 99, kind: 'kill', node: 3 },
  { at: 120, kind: 'partition', members: '0,1', forTicks: 45 },
  { at: 151, kind: 'restart', node: 3 },
  { at: 180, kind: 'loss', from: '0-4', to: '0-4', percent: 40, forTicks: 50 },
  { at: 195, kind: 'restart', node: 4 },
  { at: 240, kind: 'freeze', node: 0, forTicks: 0 },
]
/** Includes ticks within a round, and one at which an action happens. */
const STOPS = [1, 24, 52, 75, 98, 100, 137, 200, 241, 260, 303]

/** Returns the full state of each node, and the number of messages in flight. */
const stateOf = (engine: FastEngine) => ({
  hosts: engine.hosts.map(
    (host) =>
      host &&
      structuredClone({ memory: host.memory(), members: host.members(), summarize: host.summarize(1) }),
  ),
  bodies: [...engine.bodies()].length,
})

const names = registry.protocols.map(({ name }) => name)

describe.each(someOf(names, 4))('the fast engine, with %s', (protocol) => {
  const scenario = scenarioOf({ nodes: 5, seed: 3, protocol, actions: TROUBLE })

  test('matches the traced engine at every point', () => {
    const whole = createLocalEngine({ scenario, registry, records: false })
    const lean = createFastEngine({ scenario, registry })
    for (const tick of STOPS) {
      for (const engine of [whole, lean]) engine.run(tick)
      expect(stateOf(lean).hosts, `at tick ${tick}`).toEqual(stateOf(whole).hosts)
    }
  })

  test('continues with added actions, and from a checkpoint', () => {
    const earlier: Scenario = { ...scenario, actions: scenario.actions.filter(({ at }) => at < 110) }
    const [early, late] = [
      createFastEngine({ scenario: earlier, registry }),
      createFastEngine({ scenario, registry }),
    ]
    for (const engine of [early, late]) engine.run(112)
    expect(stateOf(early)).toEqual(stateOf(late))
    early.follow(scenario)
    for (const engine of [early, late]) engine.run(303)
    expect(stateOf(early)).toEqual(stateOf(late))
    const whole = createLocalEngine({ scenario, registry })
    whole.run(200)
    const further = createFastEngine({ scenario, registry, from: whole.checkpoint() })
    further.run(303)
    expect(stateOf(further)).toEqual(stateOf(late))
  })
})

test('the fast engine does not support clock faults, joins, leaves or scripts', () => {
  const scenario = scenarioOf({ nodes: 5, actions: TROUBLE })
  expect(supportsFastEngine(scenario, registry)).toBe(true)
  for (const action of [
    { at: 5, kind: 'offset', node: 1, aheadMs: 1200 },
    { at: 5, kind: 'slow', node: 1 },
    { at: 5, kind: 'leave', node: 1 },
    { at: 5, kind: 'drop', from: 1, seq: 0 },
  ])
    expect(supportsFastEngine(scenarioOf({ nodes: 5, actions: [action] }), registry), action.kind).toBe(false)
  expect(supportsFastEngine({ ...scenario, code: { text: '', members: '' } }, registry)).toBe(false)
})

test('a protocol that never lets a tick end is stopped', () => {
  const protocols = registry.protocols.map((protocol) => ({ ...protocol, onTick: () => [] }))
  const engine = createFastEngine({
    scenario: scenarioOf({ nodes: 1 }),
    registry: { ...registry, protocols },
  })
  expect(() => engine.run(20)).toThrow('node 0 does not let tick 0 end')
})
