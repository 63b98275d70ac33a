/** Whole SWIM clusters: dissemination, slow members and partitions. */
import { describe, expect, test } from 'vitest'
import { warmUp } from '../../../../src/analysis/detection-trial.ts'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import { DEAD, LIVE, REMOVED, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { enqueue } from '../../../../src/sim/protocols/swim/broadcast-queue.ts'
import { CONFLICTS, type PlainState } from '../../../../src/sim/protocols/swim/state.ts'
import { aliveUpdate } from '../../../../src/sim/protocols/swim/update.ts'
import { IS_FULL, nightly, share, slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { endTick, hear, play, scenarioOf } from '../../../support/play.ts'

const MEMBERLIST = { dialect: 'memberlist' }

/** Returns the periods until an incarnation has spread as widely as the paper's analysis predicts. */
function infectedAfter(nodes: number, periods: number, trials: number): number {
  const params = { ticksPerRound: 10, latencyMinTicks: 1, latencyMaxTicks: 1 }
  const scenario = scenarioOf({ protocol: 'swim', nodes, params })
  const warm = warmUp(scenario)
  let known = 0
  for (let trial = 0; trial < trials; trial++) {
    const seed = createRng(1, trial, 0, 'dissemination').next()
    const options = { scenario: { ...scenario, seed }, registry: LOCAL_REGISTRY, records: false, from: warm }
    const engine = createLocalEngine(options)
    const state = engine.hosts[0]?.memory() as PlainState
    state.incarnations[0] = 9
    state.stamps[0] = 9
    enqueue(state.queue, 0, aliveUpdate(0, 9, 0, 0), 20)
    engine.run(warm.coordinator.now + periods * 10)
    known += engine.hosts.filter((host) => (host?.members().stamps[0] as number) >= 9).length
  }
  return known / trials
}

describe('dissemination', () => {
  nightly(
    'reaches as many in λ ln n periods as the paper says',
    () => {
      for (const nodes of [8, 32])
        for (const lambda of [1, 2]) {
          const bound = nodes - nodes ** (2 - (2 - 1 / nodes) * lambda)
          const periods = Math.ceil(lambda * Math.log(nodes))
          expect(infectedAfter(nodes, periods, share(200)), `${nodes}, ${lambda}`).toBeGreaterThan(
            bound - 0.25,
          )
        }
    },
    TIMEOUT_MS,
  )
})

/** Returns each change in the others' beliefs about one node, and its last incarnation. */
function opinions(raw: object, rounds: number, subject: number) {
  const scenario = scenarioOf({ protocol: 'swim', nodes: 8, seed: 3, ...raw })
  const beliefs = new Set<number>()
  const last = new Map<number, number>()
  let incarnation = 0
  hear(play(scenario, rounds), {
    judge(tick, observer, about, _from, to) {
      if (about !== subject || observer === subject || tick < endTick(scenario, 20)) return
      beliefs.add(to)
      last.set(observer, to)
    },
    learn(_tick, observer, about, stamp) {
      if (observer === subject && about === subject) incarnation = stamp
    },
  })
  return { beliefs: [...beliefs].sort(), last: [...new Set(last.values())], incarnation }
}

for (const dialect of ['memberlist', 'paper'])
  describe(`in the ${dialect} dialect`, () => {
    test('a failed member is first suspected and then declared dead by all', () => {
      const actions = [{ at: 400, kind: 'kill', node: 3 }]
      // Short enough that dead members are not yet reaped.
      expect(opinions({ params: { dialect }, actions }, 45, 3)).toMatchObject({
        beliefs: [SUSPECT, DEAD],
        last: [DEAD],
      })
    })

    test('a paused member is suspected, and refutes with a newer incarnation on resuming', () => {
      const actions = [{ at: 400, kind: 'freeze', node: 3, forTicks: 70 }]
      const { beliefs, last, incarnation } = opinions({ params: { dialect }, actions }, 60, 3)
      expect(beliefs).toEqual([LIVE, SUSPECT])
      expect(last).toEqual([LIVE])
      expect(incarnation).toBeGreaterThan(dialect === 'paper' ? 0 : 1)
    })

    test('a leaving member is removed by all and never suspected', () => {
      const actions = [{ at: 400, kind: 'leave', node: 3 }]
      expect(opinions({ params: { dialect }, actions }, 60, 3)).toMatchObject({
        beliefs: [REMOVED],
        last: [REMOVED],
      })
    })

    test('a new process replaces a dead one', () => {
      const actions = [
        { at: 400, kind: 'kill', node: 3 },
        { at: 1200, kind: 'restart', node: 3 },
      ]
      expect(opinions({ params: { dialect }, actions }, 140, 3).last).toEqual([LIVE])
    })

    test('a partition that lasted too long does not heal', () => {
      const actions = [{ at: 400, kind: 'partition', members: '0-3', forTicks: 2000 }]
      const scenario = scenarioOf({ protocol: 'swim', nodes: 8, params: { dialect }, actions })
      const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
      engine.run(endTick(scenario, 260))
      const trusts = engine.hosts.map((host) =>
        Array.from(host?.members().beliefs ?? [], (belief) => belief === LIVE),
      )
      const all = Array.from({ length: 8 }, (_, node) => node)
      expect(trusts).toEqual(all.map((node) => all.map((other) => node < 4 === other < 4)))
    })
  })

test('Serf spreads a leave to the partitioned members after reconnecting', () => {
  const actions = [
    { at: 400, kind: 'partition', members: '0-2', forTicks: 800 },
    { at: 500, kind: 'leave', node: 5 },
  ]
  const scenario = scenarioOf({ protocol: 'swim', nodes: 6, seed: 1, params: { dialect: 'serf' }, actions })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
  const opinions = () => [0, 1, 2, 3, 4].map((node) => engine.hosts[node]?.members().beliefs[5])
  engine.run(endTick(scenario, 60))
  expect(opinions()).toEqual([DEAD, DEAD, DEAD, REMOVED, REMOVED])
  engine.run(endTick(scenario, 150))
  expect(opinions(), 'as in five of five real clusters').toEqual(Array(5).fill(REMOVED))
})

/**
 * Follows table IV of the Lifeguard paper: how often healthy members are declared dead while a few are
 * unhealthy.
 */
describe('Lifeguard', () => {
  const falseDeaths = (params: object): number => {
    const sleepers = [0, 1, 2]
    // They pause repeatedly, each time just after sending a ping.
    const actions = sleepers.flatMap((node) =>
      Array.from({ length: 70 }, (_, i) => ({
        at: 401 + 20 * node + 100 * i,
        kind: 'freeze',
        node,
        forTicks: 90,
      })),
    )
    const off = { awareness: false, dynamicSuspicion: false, buddy: false }
    const all = { ...MEMBERLIST, ...off, ...params }
    let count = 0
    hear(play(scenarioOf({ protocol: 'swim', nodes: 12, params: all, actions }), 400), {
      judge(_tick, observer, subject, _from, to) {
        if (!sleepers.includes(subject) && observer !== subject && to === DEAD) count++
      },
    })
    return count
  }

  let counted: number | null = null
  const without = (): number => {
    counted ??= falseDeaths({})
    return counted
  }

  slowTest('spares those that are well', () => {
    expect(without()).toBeGreaterThan(40)
    expect(falseDeaths({ awareness: true, dynamicSuspicion: true, buddy: true })).toBeLessThan(
      0.05 * without(),
    )
  })

  // Testing each component separately is too slow for `npm test`.
  if (IS_FULL)
    test('helps mostly through dynamic suspicion timeouts', () => {
      expect(falseDeaths({ awareness: true })).toBeLessThan(0.7 * without())
      expect(falseDeaths({ dynamicSuspicion: true })).toBeLessThan(0.1 * without())
    })
})

test('a process that starts under another’s name is detected, even in a converged cluster', () => {
  const actions = [{ at: 0, kind: 'conflict', node: 3, other: 2, running: true }]
  const params = { ...MEMBERLIST, acquainted: true }
  const scenario = scenarioOf({ protocol: 'swim', nodes: 6, params, actions })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
  engine.run(200)
  const conflicts = engine.hosts.map((host) => host?.members().notes?.[CONFLICTS] ?? [])
  expect(conflicts.flatMap((of) => [...of]).some((count) => count > 0)).toBe(true)
})
