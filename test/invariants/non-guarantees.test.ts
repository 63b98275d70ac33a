/**
 * What the protocols do not guarantee, as their files state. Each must keep happening, because a lesson shows
 * it.
 */
import { describe, expect, test } from 'vitest'
import { DEAD, LIVE, STALE } from '../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { endTick, hear, play, scenarioOf } from '../support/play.ts'
import { some } from '../support/some.ts'

const NODES = 6
/** The cluster has converged by round 30, at ten ticks per round. */
const CALM = 300

interface Case {
  readonly params?: object
  readonly actions?: readonly object[]
}

/**
 * Returns each node's belief about each member after the given rounds, and nothing for nodes that are down.
 */
function beliefsAfter(protocol: string, one: Case, rounds: number): readonly (readonly number[])[] {
  const scenario = scenarioOf({ protocol, nodes: NODES, seed: 1, ...one })
  const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY, records: false })
  engine.run(endTick(scenario, rounds))
  return engine.hosts.map((host) => [...(host?.members().beliefs ?? [])])
}

/** Returns the other nodes' beliefs about one member. */
function opinionsOf(subject: number, beliefs: readonly (readonly number[])[]): readonly number[] {
  return some(beliefs.flatMap((row, observer) => (observer === subject ? [] : (row[subject] ?? []))))
}

/** Returns the nodes that had a false positive after the cluster converged. */
function accusers(protocol: string, one: Case, rounds: number, accused: number): readonly number[] {
  const found = new Set<number>()
  hear(play(scenarioOf({ protocol, nodes: NODES, seed: 1, ...one }), rounds), {
    judge(tick, observer, subject, from, to) {
      if (tick > CALM && subject === accused && from === LIVE && to !== LIVE) found.add(observer)
    },
  })
  return [...found].sort()
}

const others = (belief: number): readonly number[] => Array<number>(NODES - 1).fill(belief)
/** Returns the belief matrix of two halves that hold the given belief about each other. */
const halvesThat = (belief: number): readonly (readonly number[])[] =>
  Array.from({ length: NODES }, (_, observer) =>
    Array.from({ length: NODES }, (_, subject) => (observer < 3 === subject < 3 ? LIVE : belief)),
  )
const kill = (node: number, at: number) => ({ at, kind: 'kill', node })
const restart = (node: number, at: number) => ({ at, kind: 'restart', node })
const halves = { at: CALM, kind: 'partition', members: '0-2' }

describe('gossip', () => {
  test.each(['timestamps', 'heartbeats'])(
    'of %s fails a healthy node if T_fail is too short for the cluster size',
    (protocol) => expect(accusers(protocol, { params: { tFailMs: 1000 } }, 200, 3)).toEqual([0, 1, 2, 4, 5]),
  )

  test.each(['heartbeats', 'timestamps'])(
    'of %s reunites two sides only after they have removed each other',
    (protocol) => {
      // Members fail after 20 rounds and are removed after 100; the partition heals after 45.
      const one = { params: { tCleanupMs: 25_000 }, actions: [{ ...halves, forTicks: 450 }] }
      for (const rounds of [30 + 46, 30 + 80])
        expect(beliefsAfter(protocol, one, rounds)).toEqual(halvesThat(STALE))
      expect(beliefsAfter(protocol, one, 30 + 150)).toEqual(Array(NODES).fill(Array(NODES).fill(LIVE)))
    },
  )

  test('ignores a process whose counter restarts at zero, unless it starts from the clock', () => {
    const actions = [kill(3, CALM), restart(3, CALM + 10)]
    for (const [generation, belief] of [
      [false, STALE],
      [true, LIVE],
    ] as const)
      expect(opinionsOf(3, beliefsAfter('heartbeats', { params: { generation }, actions }, 55))).toEqual(
        others(belief),
      )
  })
})

describe('phi', () => {
  test('declares a healthy node dead if its threshold is low', () =>
    expect(accusers('phi', { params: { threshold: 1, pauseMs: 0 } }, 200, 3)).toEqual([0, 1, 2, 4, 5]))
})

describe('a counter that starts from a generation', () => {
  test.each(['all-to-all', 'phi', 'ring', 'central'])(
    'is accepted in %s even after the clock was set back, since generations never decrease',
    (protocol) => {
      const back = { at: CALM + 100, kind: 'offset', node: 3, aheadMs: -20_000 }
      const one = { actions: [kill(3, CALM), back, restart(3, CALM + 200)] }
      expect(opinionsOf(3, beliefsAfter(protocol, one, 90))).toEqual(others(LIVE))
    },
  )

  test('continues from where a fast clock left it, across later restarts', () => {
    const actions = [
      { at: 24, kind: 'offset', node: 0, aheadMs: 6000 },
      { at: 68, kind: 'sync', node: 0 },
      { at: 107, kind: 'restart', node: 0, memory: true },
      { at: 189, kind: 'restart', node: 0 },
    ]
    const counts: number[] = []
    hear(play(scenarioOf({ nodes: 2, protocol: 'central', actions }), 25), {
      learn(_tick, observer, subject, count) {
        if (observer === 0 && subject === 0) counts.push(count)
      },
    })
    expect(counts).toEqual([...counts].sort((one, other) => one - other))
    expect(counts.length).toBeGreaterThan(20)
  })
})

describe('all to all', () => {
  test('lets two nodes with a cut link mark each other stale, although all others see both', () => {
    const beliefs = beliefsAfter('all-to-all', { actions: [{ at: CALM, kind: 'cut', from: 1, to: 2 }] }, 80)
    expect([beliefs[1]?.[2], beliefs[2]?.[1]]).toEqual([STALE, STALE])
    expect(beliefs.flat().filter((belief) => belief !== LIVE)).toHaveLength(2)
  })
})

describe('a ring', () => {
  test('trusts its single monitor: one cut link makes all declare a healthy node dead', () => {
    const one = { actions: [{ at: CALM, kind: 'cut', from: 1, to: 2 }] }
    expect(accusers('ring', one, 80, 1)).toEqual([0, 2, 3, 4, 5])
  })

  test('stays split after a partition heals', () => {
    expect(beliefsAfter('ring', { actions: [{ ...halves, forTicks: 250 }] }, 200)).toEqual(halvesThat(DEAD))
  })
})

describe('a central monitor', () => {
  test('makes all declare a node dead that only it cannot reach', () => {
    const one = { actions: [{ at: CALM, kind: 'cut', from: 3, to: 0 }] }
    expect(opinionsOf(3, beliefsAfter('central', one, 80))).toEqual(others(DEAD))
  })

  test('detects after a fresh start that a member has failed, even one that joined later', () => {
    const actions = [kill(0, CALM), kill(4, CALM + 50), restart(0, CALM + 100)]
    expect(opinionsOf(4, beliefsAfter('central', { actions }, 150))).toEqual(others(DEAD))
    const joined = { actions: [{ at: 100, kind: 'join', node: 4, through: 0 }, ...actions] }
    expect(opinionsOf(4, beliefsAfter('central', joined, 150))).toEqual(others(DEAD))
  })
})
