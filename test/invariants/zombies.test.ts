/**
 * Van Renesse's protocol does not keep dead members removed if failed entries are gossiped. One of ten
 * processes ends, and ten minutes later nearly every cluster still lists it (an independent simulation with
 * phases found 95 of 100). If failed entries are withheld, none does.
 */
import { describe, expect } from 'vitest'
import { ABSENT } from '../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { nightly, share, slowTest } from '../support/cases.ts'
import { scenarioOf } from '../support/play.ts'

const TICKS_PER_ROUND = 2
/** The cluster has converged. */
const DEATH_ROUND = 30
const END_ROUND = 630
const TRIALS = share(100)

/** Returns the fraction of clusters in which some node still lists a dead process ten minutes later. */
function shareListed(params: Readonly<Record<string, unknown>>): number {
  let listed = 0
  for (let seed = 0; seed < TRIALS; seed++) {
    const scenario = scenarioOf({
      protocol: 'heartbeats',
      nodes: 10,
      seed,
      params: {
        roundMs: 1000,
        ticksPerRound: TICKS_PER_ROUND,
        latencyMinTicks: 1,
        latencyMaxTicks: 1,
        tFailMs: 5000,
        tCleanupMs: 10_000,
        ...params,
      },
      actions: [{ at: DEATH_ROUND * TICKS_PER_ROUND, kind: 'kill', node: 0 }],
    })
    const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
    engine.run(END_ROUND * TICKS_PER_ROUND)
    if (engine.hosts.some((host) => host && host.members().stamps[0] !== ABSENT)) listed++
  }
  return listed / TRIALS
}

describe('ten minutes after its death', () => {
  slowTest('a member is forgotten by all when the failed are withheld', () => expect(shareListed({})).toBe(0))

  nightly('a dead member is still listed when they are not: a zombie', () =>
    expect(shareListed({ withhold: false })).toBeGreaterThan(0.9),
  )
})
