/** The outcomes that count accusations must not read as healthy while members stay accused. */
import { expect, test } from 'vitest'
import { TRIAL_RUNNERS } from '../../../../src/features/experiments/sweep/run-trial.ts'
import { scenarioOf } from '../../../support/play.ts'

const outcomesOf = (measure: string, raw: object) =>
  TRIAL_RUNNERS[measure]?.({ scenario: scenarioOf(raw), tick: 2100, node: 0 })

const TOO_SHORT = { nodes: 24, params: { tFailMs: 500 } }

test('calm counts each member that stays accused from the warm-up on', () => {
  const outcomes = outcomesOf('calm', TOO_SHORT)
  expect(outcomes?.falseAlarms).toBe(24)
  expect(outcomes?.falseDeaths).toBeGreaterThanOrEqual(24)
})

test('so does weighing', () => {
  const outcomes = outcomesOf('weighing', TOO_SHORT)
  expect(outcomes?.falseDeaths).toBeGreaterThanOrEqual(24)
  expect(outcomes?.pausedFlaps).toBeGreaterThanOrEqual(24)
})

const pause = (at: number, forTicks: number) => ({ at, kind: 'freeze', node: 3, forTicks })
const kill = (at: number) => ({ at, kind: 'kill', node: 3 })

test.each([
  ['nothing in a healthy cluster', [], 0],
  ['an accusation that lasts from the warm-up to the end', [pause(300, 0)], 1],
  ['nothing for a member that was killed in the warm-up', [kill(300)], 0],
  ['nothing for a member that is killed later', [kill(900)], 0],
  ['nothing for a member that has left', [{ at: 300, kind: 'leave', node: 3 }], 0],
  [
    'nothing for the accusations of a node that has since restarted',
    [
      { at: 100, kind: 'partition', members: '3', forTicks: 300 },
      { at: 400, kind: 'restart', node: 3 },
    ],
    0,
  ],
])('calm counts %s', (_, actions, count) => {
  expect(outcomesOf('calm', { nodes: 5, actions })).toMatchObject({ falseAlarms: count, falseDeaths: count })
})
