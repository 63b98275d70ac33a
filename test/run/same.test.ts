import { expect, test } from 'vitest'
import { keyOf, leftOver, sameScenario } from '../../src/run/same.ts'
import { scenarioOf } from '../support/play.ts'

const kill = { at: 50, kind: 'kill', node: 3 }
const heal = { at: 90, kind: 'heal' }

test('records are equal regardless of field order', () => {
  expect(keyOf(kill)).toBe(keyOf({ node: 3, kind: 'kill', at: 50 }))
  expect(keyOf(kill)).not.toBe(keyOf({ ...kill, node: 4 }))
})

test('scenarios are equal if all their fields are', () => {
  const scenario = scenarioOf({ actions: [kill] })
  expect(sameScenario(scenario, scenarioOf({ actions: [kill] }))).toBe(true)
  for (const other of [{}, { actions: [kill, heal] }, { actions: [kill], seed: 8 }])
    expect(sameScenario(scenario, scenarioOf(other))).toBe(false)
  expect(sameScenario(scenario, scenarioOf({ actions: [kill], params: { fanout: 2 } }))).toBe(false)
})

test('one action cancels only one equal action', () => {
  expect(leftOver([kill, heal, kill, kill], [kill, { ...kill }])).toEqual([heal, kill])
  expect(leftOver([kill], [heal])).toEqual([kill])
  expect(leftOver([kill], [kill])).toEqual([])
})
