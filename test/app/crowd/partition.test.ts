import { expect, test } from 'vitest'
import { sinceOf } from '../../../src/app/crowd/account/since.ts'
import { newestStamp, newsIn } from '../../../src/app/crowd/counts.ts'
import { readColumn } from '../../../src/fleet/crowd/column.ts'
import { createCrowdFleet } from '../../../src/fleet/crowd/crowd-fleet.ts'
import { LOCAL_REGISTRY } from '../../../src/fleet/registry.ts'
import type { CrowdState } from '../../../src/run/crowd/crowd.ts'
import { scenarioOf } from '../../support/play.ts'

const NODES = 64
const MEMBER = 40

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'an update followed after a partition stays on the side where it started (seed %i)',
  (seed) => {
    const actions = [{ at: 200, kind: 'partition', members: '0-31' }]
    const scenario = scenarioOf({ nodes: NODES, seed, params: { tFailMs: 60_000 }, actions })
    const fleet = createCrowdFleet(scenario, LOCAL_REGISTRY)
    const columns = Array.from({ length: 41 }, (_, round) => {
      fleet.run(round * scenario.params.ticksPerRound)
      return readColumn(fleet, MEMBER, round)
    })
    const now = columns[40] as (typeof columns)[number]
    const { newsRound } = sinceOf({ scenario, marks: [0] } as unknown as CrowdState, now)
    const stamp = newestStamp(columns[newsRound] as typeof now)
    const having = [...now.has.keys()].filter((node) => (now.has[node] as number) >= newsIn(now, stamp))
    expect(having.length).toBeGreaterThan(NODES / 4)
    expect(having.filter((node) => node < NODES / 2)).toEqual([])
  },
)
