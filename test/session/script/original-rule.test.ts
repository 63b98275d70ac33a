import { expect, test } from 'vitest'
import { en as t } from '../../../src/locales/en.ts'
import { isStorm, stormRounds } from '../../../src/model/storm.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { STORM_DEMONSTRATION } from '../../../src/sim/script/listings/always-relay.ts'
import { slowTest } from '../../support/cases.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const open = (raw) =>
  openLocalRun(scenarioOf(raw), { startEngine: (next) => createLocalRun(next, LOCAL_REGISTRY) })

async function playUntilPaused(run) {
  run.player.play()
  while (run.player.store.get().playing) {
    run.player.draw(100, true)
    await new Promise((resolve) => setTimeout(resolve))
  }
}

test.each([5, 12, 64])(
  'the demonstration pauses by itself with %i nodes, beside gossip’s count',
  async (nodes) => {
    const run = open({ ...STORM_DEMONSTRATION, nodes: 4 })
    await run.resize(nodes)
    await playUntilPaused(run)
    const { messages } = stormRounds(run).at(-1)
    expect(messages).toBeGreaterThan(10 * nodes)
    expect(messages).toBeLessThan(20_000)
    expect(run.player.end, 'no later round is computed').toBe(run.shownTick)
    expect(run.store.get().error).toBeNull()

    const gossip = open({ nodes, params: STORM_DEMONSTRATION.params })
    await drawAt(gossip, run.shownTick)
    expect(isStorm(gossip)).toBe(false)
    expect(readTracedCluster(run, t).caption().text).toBe(
      t.spread.storm.sent(messages, stormRounds(gossip).at(-1).messages),
    )
  },
)

slowTest('Play adds one round after the end', async () => {
  const run = open(STORM_DEMONSTRATION)
  await playUntilPaused(run)
  const { rounds } = run.trace
  await playUntilPaused(run)
  expect([stormRounds(run).length, run.trace.rounds]).toEqual([rounds + 1, rounds + 1])
})

test('the rule is not called a storm with two nodes, or on one node alone', () => {
  const onOne = { ...STORM_DEMONSTRATION.code, members: '0' }
  const runs = [{}, { nodes: 2 }, { code: onOne }].map((change) =>
    open({ ...STORM_DEMONSTRATION, ...change }),
  )
  expect(runs.map(isStorm)).toEqual([true, false, false])
})
