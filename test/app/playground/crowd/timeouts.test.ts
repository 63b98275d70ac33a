import { expect, test } from 'vitest'
import {
  safeTimeoutRounds,
  timeoutRoundsOf,
  withTimeoutRounds,
} from '../../../../src/app/playground/crowd/timeouts.ts'
import { createCrowdEngine } from '../../../../src/sim/engine/fast/large-cluster.ts'
import { readRoundSample } from '../../../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { IS_FULL } from '../../../support/cases.ts'
import { scenarioOf } from '../../../support/play.ts'

test.each(['push', 'push-pull'])(
  'hundreds of nodes that %s their lists have no false positives with the longer timeout',
  (exchange) => {
    const short = scenarioOf({
      nodes: IS_FULL || exchange === 'push-pull' ? 256 : 128,
      params: { exchange, tFailMs: 2000 },
    })
    const rounds = 30
    const [doubted, trusted] = [short, withTimeoutRounds(short, safeTimeoutRounds(short))].map((scenario) => {
      const engine = createCrowdEngine(scenario, LOCAL_REGISTRY)
      engine.run(rounds * scenario.params.ticksPerRound)
      return readRoundSample(engine, 0, rounds).live
    })
    expect(doubted).toBeLessThan(1)
    expect(trusted).toBe(1)
  },
)

test('a longer timeout delays the cleanup by the same amount', () => {
  const scenario = withTimeoutRounds(scenarioOf({ params: { tFailMs: 2000, tCleanupMs: 6000 } }), 20)
  expect(timeoutRoundsOf(scenario)).toBe(20)
  expect(scenario.params).toMatchObject({ tFailMs: 5000, tCleanupMs: 15_000 })
})
