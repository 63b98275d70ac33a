import { expect, test } from 'vitest'
import { newestStamp, stampIndexIn } from '../../../../src/app/playground/crowd/counts.ts'
import { curveStartOf } from '../../../../src/app/playground/crowd/summary.ts'
import type { CrowdState } from '../../../../src/session/crowd/crowd.ts'
import { createCrowdEngine } from '../../../../src/sim/engine/fast/large-cluster.ts'
import { readRoundSample } from '../../../../src/sim/engine/fast/round-sample.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { scenarioOf } from '../../../support/play.ts'

const NODES = 64
const MEMBER = 40

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'an update followed after a partition stays on the side where it started (seed %i)',
  (seed) => {
    const actions = [{ at: 200, kind: 'partition', members: '0-31' }]
    const scenario = scenarioOf({ nodes: NODES, seed, params: { tFailMs: 60_000 }, actions })
    const engine = createCrowdEngine(scenario, LOCAL_REGISTRY)
    const samples = Array.from({ length: 41 }, (_, round) => {
      engine.run(round * scenario.params.ticksPerRound)
      return readRoundSample(engine, MEMBER, round)
    })
    const now = samples[40] as (typeof samples)[number]
    const { updateRound } = curveStartOf({ scenario, marks: [0] } as unknown as CrowdState, now)
    const stamp = newestStamp(samples[updateRound] as typeof now)
    const having = [...now.has.keys()].filter((node) => (now.has[node] as number) >= stampIndexIn(now, stamp))
    expect(having.length).toBeGreaterThan(NODES / 4)
    expect(having.filter((node) => node < NODES / 2)).toEqual([])
  },
)
