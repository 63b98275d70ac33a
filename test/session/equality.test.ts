import { expect, test } from 'vitest'
import { subtractActions } from '../../src/session/equality.ts'
import { recordKey, sameScenario } from '../../src/sim/core/same-scenario.ts'
import { scenarioOf } from '../support/play.ts'

const kill = { at: 50, kind: 'kill', node: 3 }
const heal = { at: 90, kind: 'heal' }

test('records are equal regardless of field order', () => {
  expect(recordKey(kill)).toBe(recordKey({ node: 3, kind: 'kill', at: 50 }))
  expect(recordKey(kill)).not.toBe(recordKey({ ...kill, node: 4 }))
})

test('scenarios are equal if all their fields are', () => {
  const scenario = scenarioOf({ actions: [kill] })
  expect(sameScenario(scenario, scenarioOf({ actions: [kill] }))).toBe(true)
  for (const other of [{}, { actions: [kill, heal] }, { actions: [kill], seed: 8 }])
    expect(sameScenario(scenario, scenarioOf(other))).toBe(false)
  expect(sameScenario(scenario, scenarioOf({ actions: [kill], params: { fanout: 2 } }))).toBe(false)
})

test('one action cancels only one equal action', () => {
  expect(subtractActions([kill, heal, kill, kill], [kill, { ...kill }])).toEqual([heal, kill])
  expect(subtractActions([kill], [heal])).toEqual([kill])
  expect(subtractActions([kill], [kill])).toEqual([])
})
