/**
 * Name and address conflicts, with one-second periods. The figures come from seven memberlist 0.2.2 members
 * on one machine, with the settings below; test/interop/live/names.test.ts checks against Serf itself.
 */
import { describe, expect, test } from 'vitest'
import { DEAD, LIVE, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { findProtocol } from '../../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { slowTest } from '../../../support/cases.ts'
import { exitsOf } from '../../../support/exits.ts'
import { hear, play, scenarioOf } from '../../../support/play.ts'

const TICKS = 20
const SECOND = 6
const FIRST = 3
const BEGIN = 20

/** Seven members, the last of which starts with the fourth's name or address. */
const clusterOf = (params: object, actions: readonly object[] = [], shared = 'name', seed = 1) =>
  scenarioOf({
    protocol: 'swim',
    nodes: 7,
    seed,
    params: { dialect: 'memberlist', gossipToDeadMs: 5000, pushPullMs: 5000, ...params },
    actions: [{ at: BEGIN * TICKS, kind: 'conflict', node: SECOND, other: FIRST, shared }, ...actions],
  })

/**
 * Returns when each other node first held a belief about a node, in periods since the second process started.
 */
function whenBelieved(scenario: ReturnType<typeof scenarioOf>, node: number, wanted: number, fromPeriod = 0) {
  const found = new Map<number, number>()
  hear(play(scenario, 70), {
    judge(tick, observer, subject, _from, to) {
      const periods = tick / TICKS - BEGIN
      if (subject !== node || observer === node || observer === SECOND || to !== wanted) return
      if (periods >= fromPeriod && !found.has(observer)) found.set(observer, periods)
    },
  })
  return [...found.values()]
}

test('a process that advertises a dead member’s address does not listen on it, and so is suspected', () => {
  const actions = [
    { at: 0, kind: 'kill', node: 5 },
    { at: 400, kind: 'kill', node: 4 },
    { at: 410, kind: 'conflict', node: 5, other: 4, shared: 'address' },
  ]
  const scenario = scenarioOf({ protocol: 'swim', params: { dialect: 'serf' }, nodes: 6, seed: 1, actions })
  for (const belief of [LIVE, SUSPECT]) expect(whenBelieved(scenario, 5, belief, 10)).not.toEqual([])
})

const killed = { at: (BEGIN + 10) * TICKS, kind: 'kill', node: FIRST }

describe('of two processes with one name', () => {
  test('the second stays unknown while the first is alive, but the delegates are notified', () => {
    const scenario = clusterOf({})
    const told = new Set<number>()
    const notes = findProtocol(scenario, LOCAL_REGISTRY).notes ?? []
    expect(whenBelieved(scenario, SECOND, LIVE)).toEqual([])
    hear(play(scenario, 70), {
      note: (_tick, observer, _subject, note) => notes[note] === 'conflicts' && told.add(observer),
    })
    // An ignored update is not forwarded, so some nodes are never notified.
    expect(told.size).toBeGreaterThan(3)
  })

  test('the second is admitted once the first is reaped: 13 to 18 s after its death', () => {
    const seen = [1, 2, 3].flatMap((seed) =>
      whenBelieved(clusterOf({}, [killed], 'name', seed), SECOND, LIVE),
    )
    expect(seen).toHaveLength(15)
    for (const periods of seen) {
      expect(periods - 10).toBeGreaterThan(11)
      expect(periods - 10).toBeLessThan(21)
    }
  })

  test('or sooner if dead names can be reclaimed: 10 s after its death', () => {
    const seen = whenBelieved(clusterOf({ deadReclaimMs: 2000 }, [killed]), SECOND, LIVE)
    expect(seen).toHaveLength(5)
    for (const periods of seen) expect(Math.abs(periods - 20)).toBeLessThan(3)
  })

  test('or at the next push-pull if the first has left', () => {
    const seen = whenBelieved(clusterOf({}, [{ ...killed, kind: 'leave' }]), SECOND, LIVE)
    expect(seen).toHaveLength(5)
    for (const periods of seen) expect(periods - 10).toBeLessThan(6)
  })

  slowTest('Serf shuts down the one with fewer votes, whichever came first', () => {
    const serf = { dialect: 'serf', gossipToDeadMs: 30_000, pushPullMs: 30_000 }
    expect(exitsOf(clusterOf(serf), 70).map(({ node }) => node)).toEqual([SECOND])
    // Four of seven are partitioned from the first process and know only the second.
    const parted = { at: 10 * TICKS, kind: 'partition', members: '3,5', forTicks: 60 * TICKS }
    const reclaimed = clusterOf({ ...serf, deadReclaimMs: 1000 }, [parted], 'name', 2)
    expect(exitsOf(reclaimed, 140).map(({ node }) => node)).toEqual([FIRST])
  })
})

slowTest(
  'Serf often shuts down a process that returns at a new address before its failure is detected, but never after',
  () => {
    const seeds = Array.from({ length: 8 }, (_, seed) => seed + 1)
    const endedAfter = (periods: number) =>
      seeds.filter((seed) => {
        const actions = [
          { at: BEGIN * TICKS, kind: 'kill', node: 2 },
          { at: (BEGIN + periods) * TICKS, kind: 'restart', node: 2 },
        ]
        const params = { dialect: 'serf', freshAddress: true, stagger: true }
        return exitsOf(scenarioOf({ protocol: 'swim', nodes: 5, seed, params, actions }), 50).length > 0
      }).length
    // Eight of twelve real ones exited: those that heard of themselves at the old address, but not of the
    // suspicion.
    expect(endedAfter(1)).toBeGreaterThan(1)
    expect(endedAfter(1)).toBeLessThan(8)
    expect(endedAfter(15)).toBe(0)
  },
)

test('a member advertising another’s address is dead to all after 6 s, and returns with each push-pull', () => {
  const scenario = clusterOf({}, [], 'address')
  const dead = whenBelieved(scenario, SECOND, DEAD)
  const back = whenBelieved(scenario, SECOND, LIVE, 6.5)
  const doubted = whenBelieved(scenario, SECOND, SUSPECT, 11)
  expect([dead, back, doubted].map((all) => all.length)).toEqual([6, 6, 6])
  for (const periods of dead) expect(Math.abs(periods - 6)).toBeLessThan(1)
  // It starts a push-pull every five periods, the first after ten at most.
  for (const periods of back) expect(periods).toBeLessThan(10 + 5)
})

test('without member names, a conflicting process is just another member', () => {
  for (const protocol of ['timestamps', 'redis', 'phi']) {
    const actions = [{ at: 100, kind: 'conflict', node: 4, other: 1 }]
    const joined = [{ at: 100, kind: 'join', node: 4, through: 0 }]
    const believed = (those: readonly object[]) => {
      const seen = new Set<string>()
      hear(play(scenarioOf({ protocol, nodes: 5, actions: those }), 60), {
        judge: (_tick, observer, subject, _from, to) => to === LIVE && seen.add(`${observer}/${subject}`),
      })
      return seen.size
    }
    expect(believed(actions)).toBe(25)
    expect(believed(joined)).toBe(25)
  }
})
