import { expect, test } from 'vitest'
import {
  comparisonScenario,
  type Difference,
  differenceOf,
  msPerTick,
  NO_DIFFERENCE,
} from '../../../src/session/comparison/comparison.ts'
import type { ParameterValue } from '../../../src/sim/core/parameters/parameter.ts'
import type { Scenario } from '../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { CASES } from '../../support/cases.ts'
import { drawScenario } from '../../support/numbered-scenarios.ts'
import { scenarioOf } from '../../support/play.ts'

const variedBy = (scenario: Scenario, difference: Partial<Difference>): Scenario => {
  const varied = comparisonScenario(scenario, { ...NO_DIFFERENCE, ...difference }, LOCAL_REGISTRY)
  if (!varied.ok) throw new Error(varied.error.code)
  return varied.value
}
const changed = (raw: object, name: string, value: ParameterValue): Scenario =>
  variedBy(scenarioOf(raw), { changes: [{ name, value }] })
const KILLED = { actions: [{ at: 200, kind: 'kill', node: 4 }] }

test('a node dies at the same time in the comparison run, even with another tick length', () => {
  const own = { ...KILLED, params: { exchange: 'push-pull', tFailMs: 2000 } }
  for (const protocol of ['timestamps', 'swim', 'phi']) {
    const varied = changed(own, 'protocol', protocol)
    const [kill] = varied.actions
    expect((kill?.at ?? 0) * msPerTick(varied)).toBe(5000)
  }
  expect(changed(KILLED, 'ticksPerRound', 20).actions[0]?.at).toBe(400)
})

test('a comparison run without actions has only the initial nodes', () => {
  const joined = scenarioOf({
    nodes: 6,
    actions: [{ at: 50, kind: 'join', node: 5, through: 0 }, ...KILLED.actions],
  })
  expect(joined.nodes).toBe(6)
  expect(variedBy(joined, { without: joined.actions })).toMatchObject({ nodes: 5, actions: [] })
})

test('a comparison run with an invalid scenario is rejected', () => {
  expect(() => changed({}, 'tFailMs', 0)).toThrow('out-of-range')
  expect(() => changed({}, 'preset', 'none such')).toThrow('not-a-choice')
})

test('the difference between any two scenarios turns one into the other', () => {
  for (let number = 0; number < CASES.plain; number++) {
    const [{ scenario }, other] = [drawScenario(number), drawScenario(number + 1)]
    const near = scenarioOf({ ...scenario, params: { ...scenario.params, fanout: 4 }, seed: 5 })
    for (const varied of [other.scenario, near, scenario])
      expect(variedBy(scenario, differenceOf(scenario, varied, LOCAL_REGISTRY))).toEqual(varied)
    expect(differenceOf(scenario, scenario, LOCAL_REGISTRY)).toEqual(NO_DIFFERENCE)
  }
})

test('only differences are stored, so everything else follows the main run’s edits', () => {
  const scenario = scenarioOf(KILLED)
  const varied = scenarioOf({ params: { tFailMs: 1000 } })
  const difference = differenceOf(scenario, varied, LOCAL_REGISTRY)
  expect(difference).toEqual({
    changes: [{ name: 'tFailMs', value: 1000 }],
    without: scenario.actions,
    also: [],
  })
  const later = scenarioOf({ actions: [...KILLED.actions, { at: 300, kind: 'kill', node: 5 }] })
  expect(variedBy(later, difference)).toMatchObject({
    params: { tFailMs: 1000 },
    actions: [{ at: 300, kind: 'kill', node: 5 }],
  })
})
