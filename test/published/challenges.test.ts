/** A program that plays a challenge relies on how it opens. The JSON file was written by commit e10c007d's own code. */
import { expect, test } from 'vitest'
import { CHALLENGES } from '../../src/lessons/challenges/registry.ts'
import { withFixedTimeouts } from '../../src/migrations/default-timeouts.ts'
import { scenarioOf } from '../support/play.ts'
import published from './challenges-e10c007d.json' with { type: 'json' }

test.each(published)('the challenge $name opens with the same run, at the same tick', (old) => {
  const { scenario, startTick = 0 } = CHALLENGES.find(({ name }) => name === old.name)
  expect(scenarioOf(scenario)).toEqual(scenarioOf(withFixedTimeouts(old.scenario, 8)))
  expect(startTick).toBe(old.startTick)
})
