import { expect, test } from 'vitest'
import { createLargeClusterEngine } from '../../../../../src/sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../../../../../src/sim/engine/registry.ts'
import { createListLimit } from '../../../../../src/sim/engine/workers/large-cluster/cluster-thread.ts'
import { PING, PUSH_PULL } from '../../../../../src/sim/protocols/swim/messages.ts'
import { scenarioOf } from '../../../../support/play.ts'

test('push/pull entries are counted per round, and gossip is not counted', () => {
  const show = createListLimit(10, 4)
  const body = { updates: [1, 2] }
  for (const sentTick of [0, 9, 10, 19]) show({ kind: PUSH_PULL, body, sentTick })
  show({ kind: PING, body, sentTick: 19 })
  expect(() => show({ kind: PUSH_PULL, body, sentTick: 19 })).toThrow(RangeError)
})

test('a mass SWIM join hits the limit while a converged cluster continues', () => {
  const run = (acquainted: boolean) => () => {
    const scenario = scenarioOf({ protocol: 'swim', nodes: 16, params: { acquainted } })
    const { ticksPerRound } = scenario.params
    createLargeClusterEngine(scenario, LOCAL_REGISTRY, createListLimit(ticksPerRound, 30)).run(
      2 * ticksPerRound,
    )
  }
  expect(run(false)).toThrow(RangeError)
  expect(run(true)).not.toThrow()
})
