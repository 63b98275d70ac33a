import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { liveShare, readPairs } from '../../../src/model/pairs.ts'
import { sampleBeliefBlocks } from '../../../src/sim/engine/fast/belief-blocks.ts'
import { createLargeClusterEngine } from '../../../src/sim/engine/fast/large-cluster.ts'
import { readRoundSample } from '../../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

test('a failed member that the blocks do not sample still keeps their share below 100%', () => {
  const params = { exchange: 'push-pull', tFailMs: 5000, tCleanupMs: 60_000 }
  const scenario = scenarioOf({ nodes: 300, params, actions: [{ at: 300, kind: 'kill', node: 2 }] })
  const engine = createLargeClusterEngine(scenario, LOCAL_REGISTRY)
  const run = openLocalRun(scenarioOf({ nodes: 2 }))
  const shareAt = (round, member) => {
    engine.run(round * scenario.params.ticksPerRound)
    const blocks = sampleBeliefBlocks(engine, { row: 0, column: 0 })
    expect(liveShare(blocks.counts), 'the blocks miss n2').toBe(1)
    const samples = { member, current: { ...readRoundSample(engine, member, round), blocks } }
    const simulation = Object.create(run, { samples: { value: samples }, schedule: { value: { scenario } } })
    return /^In (\S+) /.exec(readPairs({ simulation }, null, en).lead)[1]
  }
  expect([shareAt(29, 2), shareAt(35, 2), shareAt(60, 2), shareAt(60, 7)]).toEqual([
    '100%',
    '100%',
    '>99%',
    '>99%',
  ])
})
