import { expect, test } from 'vitest'
import { falsePositivesIn } from '../../../src/model/sampled/false-positives.ts'
import { scheduleOf } from '../../../src/sim/core/actions/schedule.ts'
import { DEAD, LIVE, REMOVED, STALE, SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { scenarioOf } from '../../support/play.ts'
import { sampleOf } from '../../support/samples.ts'

/** Counts the false positives of n1 about the healthy n0, given its belief in each round. */
function countsOf(beliefs) {
  const samples = beliefs.map((belief, round) => sampleOf(2, { round, beliefs: Uint8Array.of(LIVE, belief) }))
  const schedule = scheduleOf(scenarioOf({ nodes: 2 }), FAULTS)
  const run = { schedule, events: [], samples: { at: (round) => samples[round] ?? null } }
  return falsePositivesIn(run, samples.at(-1)).falsePositives
}

test('a verdict or a suspicion counts once, however many rounds it lasts', () => {
  expect(countsOf([LIVE, STALE, STALE, STALE, REMOVED])).toMatchObject({ givenUp: 1, suspected: 0 })
  expect(countsOf([LIVE, SUSPECT, SUSPECT, DEAD, DEAD])).toMatchObject({ givenUp: 1, suspected: 1 })
})

test('a verdict counts again after it was taken back', () => {
  expect(countsOf([LIVE, STALE, STALE, LIVE, STALE]).givenUp).toBe(2)
})
