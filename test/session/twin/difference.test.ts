import { expect, test } from 'vitest'
import {
  type Difference,
  differenceOf,
  msPerTick,
  NO_DIFFERENCE,
  twinOf,
} from '../../../src/session/twin/comparison.ts'
import type { ParameterValue } from '../../../src/sim/core/parameter.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { CASES } from '../../support/cases.ts'
import { drawScenario } from '../../support/numbered-scenarios.ts'
import { scenarioOf } from '../../support/play.ts'

const twinWith = (scenario: Scenario, difference: Partial<Difference>): Scenario => {
  const twin = twinOf(scenario, { ...NO_DIFFERENCE, ...difference }, LOCAL_REGISTRY)
  if (!twin.ok) throw new Error(twin.error.code)
  return twin.value
}
const changed = (raw: object, name: string, value: ParameterValue): Scenario =>
  twinWith(scenarioOf(raw), { changes: [{ name, value }] })
const KILLED = { actions: [{ at: 200, kind: 'kill', node: 4 }] }

test('a node dies at the same time in the twin, even with another tick length', () => {
  const own = { ...KILLED, params: { exchange: 'push-pull', tFailMs: 2000 } }
  for (const protocol of ['timestamps', 'swim', 'phi']) {
    const twin = changed(own, 'protocol', protocol)
    const [kill] = twin.actions
    expect((kill?.at ?? 0) * msPerTick(twin)).toBe(5000)
  }
  expect(changed(KILLED, 'ticksPerRound', 20).actions[0]?.at).toBe(400)
})

test('a twin without actions has only the initial nodes', () => {
  const joined = scenarioOf({
    nodes: 6,
    actions: [{ at: 50, kind: 'join', node: 5, through: 0 }, ...KILLED.actions],
  })
  expect(joined.nodes).toBe(6)
  expect(twinWith(joined, { without: joined.actions })).toMatchObject({ nodes: 5, actions: [] })
})

test('a twin with an invalid scenario is rejected', () => {
  expect(() => changed({}, 'tFailMs', 0)).toThrow('out-of-range')
  expect(() => changed({}, 'preset', 'none such')).toThrow('not-a-choice')
})

test('the difference between any two scenarios turns one into the other', () => {
  for (let number = 0; number < CASES.plain; number++) {
    const [{ scenario }, other] = [drawScenario(number), drawScenario(number + 1)]
    const near = scenarioOf({ ...scenario, params: { ...scenario.params, fanout: 4 }, seed: 5 })
    for (const twin of [other.scenario, near, scenario])
      expect(twinWith(scenario, differenceOf(scenario, twin, LOCAL_REGISTRY))).toEqual(twin)
    expect(differenceOf(scenario, scenario, LOCAL_REGISTRY)).toEqual(NO_DIFFERENCE)
  }
})

test('only differences are stored, so everything else follows the main run’s edits', () => {
  const scenario = scenarioOf(KILLED)
  const twin = scenarioOf({ params: { tFailMs: 1000 } })
  const difference = differenceOf(scenario, twin, LOCAL_REGISTRY)
  expect(difference).toEqual({
    changes: [{ name: 'tFailMs', value: 1000 }],
    without: scenario.actions,
    also: [],
  })
  const later = scenarioOf({ actions: [...KILLED.actions, { at: 300, kind: 'kill', node: 5 }] })
  expect(twinWith(later, difference)).toMatchObject({
    params: { tFailMs: 1000 },
    actions: [{ at: 300, kind: 'kill', node: 5 }],
  })
})
