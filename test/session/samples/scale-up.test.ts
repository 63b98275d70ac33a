import { expect, test } from 'vitest'
import { scaleUp, timeoutRoundsOf, withTimeoutRounds } from '../../../src/session/samples/scale-up.ts'
import { safeTimeoutRounds } from '../../../src/sim/core/parameters/timeouts.ts'
import { createLargeClusterEngine } from '../../../src/sim/engine/fast/large-cluster.ts'
import { readRoundSample } from '../../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { slowTest } from '../../support/cases.ts'
import { scenarioOf } from '../../support/play.ts'

slowTest.each(['push', 'push-pull'])(
  'hundreds of nodes that %s their lists have no false positives with the longer timeout',
  (exchange) => {
    const short = scenarioOf({
      nodes: 256,
      params: { exchange, tFailMs: 2000 },
    })
    const rounds = 30
    const [doubted, trusted] = [short, withTimeoutRounds(short, safeTimeoutRounds(short))].map((scenario) => {
      const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY)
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

test('scaling up raises a short timeout, acquaints SWIM nodes, and changes nothing else', () => {
  const short = scenarioOf({ nodes: 4096, seed: 9, params: { fanout: 4, tFailMs: 2000 } })
  expect(scaleUp(short)).toEqual({ ...short, params: { ...short.params, tFailMs: 9000, tCleanupMs: 18_000 } })
  const swim = scenarioOf({ protocol: 'swim', nodes: 4096 })
  expect(scaleUp(swim)).toEqual({ ...swim, params: { ...swim.params, acquainted: true } })
  for (const suited of [scaleUp(short), scaleUp(swim), scenarioOf({ protocol: 'rumour', nodes: 4096 })])
    expect(scaleUp(suited)).toBe(suited)
})

slowTest(
  'while nodes join, the replies of a seed take a stamp to hundreds in a round; later it grows gradually',
  () => {
    const params = { exchange: 'push-pull', tFailMs: 60_000, latencyMinTicks: 4, latencyMaxTicks: 4 }
    const engine = createLargeClusterEngine(scenarioOf({ nodes: 1024, params }), LOCAL_REGISTRY)
    const holdersAfter = (round: number): number => {
      engine.run(round * 10)
      const { has, stamps } = readRoundSample(engine, 597, round)
      return has.filter((index) => index === stamps.length - 1).length
    }
    expect(holdersAfter(1)).toBeGreaterThan(50)
    expect(holdersAfter(20)).toBeLessThan(10)
  },
)
