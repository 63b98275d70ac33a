/**
 * The simulation matches measurements of real memberlist clusters (Debian's 0.2.2, LAN defaults, one
 * machine).
 */
import { describe, expect, test } from 'vitest'
import { DEAD, LIVE, SUSPECT } from '../../src/sim/core/members/belief.ts'
import type { Protocol } from '../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import type { PlainState } from '../../src/sim/protocols/swim/state.ts'
import { nightly, share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { playPlanted } from '../support/planted.ts'
import { endTick, hear, play, scenarioOf } from '../support/play.ts'
import { watch } from '../support/watch.ts'

const seeds = Array.from({ length: share(20) }, (_, seed) => seed)
const clusterOf = (nodes: number, params: object, actions: readonly object[], seed = 7) =>
  scenarioOf({ protocol: 'swim', nodes, seed, params: { dialect: 'memberlist', ...params }, actions })

/**
 * Counts the probes in 100 periods that get no ack, and those acked only over a stream, among 8 members with
 * 30 % datagram loss.
 */
function failures(params: object, seed: number) {
  const count = { unanswered: 0, saved: 0 }
  const loss = { at: 200, kind: 'loss', percent: 30 }
  const scenario = clusterOf(8, { probeTimeoutMs: 500, ...params }, [loss], seed)
  playPlanted({ scenario, rounds: 110 }, LOCAL_REGISTRY, {
    protocol: (protocol: Protocol<PlainState>) => ({
      ...protocol,
      onTick(state, env) {
        const { probe } = state
        if (probe !== null && env.tick >= Math.max(200, probe.endTick))
          count[probe.isReached ? 'saved' : 'unanswered']++
        return protocol.onTick(state, env)
      },
    }),
  })
  return count
}

describe('with datagram loss', () => {
  const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length

  nightly(
    'as many probes fail: of 8 members at 30 % 111 in 100 periods, and with streams none, which save 183',
    { timeout: TIMEOUT_MS },
    () => {
      const withStreams = seeds.map((seed) => failures({}, seed))
      const without = seeds.map((seed) => failures({ tcpPing: false }, seed))
      expect(withStreams.map(({ unanswered }) => unanswered)).toEqual(seeds.map(() => 0))
      expect(Math.abs(mean(withStreams.map(({ saved }) => saved)) - 183)).toBeLessThan(20)
      expect(Math.abs(mean(without.map(({ unanswered }) => unanswered)) - 111)).toBeLessThan(15)
    },
  )
})

describe('after a partition that outlasts the retention of dead members', () => {
  const cut = (at: number, members: string, rounds: number) => ({
    at,
    kind: 'partition',
    members,
    forTicks: 20 * rounds,
  })
  const areTogether = (scenario: ReturnType<typeof scenarioOf>, rounds: number): boolean =>
    watch(scenario, rounds)
      .at(rounds)
      .beliefs.every((belief) => belief === LIVE)

  const healed = (rounds: number): number =>
    seeds.filter((seed) => areTogether(clusterOf(12, {}, [cut(400, '0-5', rounds)], seed), 120)).length

  // Four trials each show only that this is the usual outcome, as it is here.
  nightly(
    'two halves stay apart, and after a short one they heal: 4 of 4 after 12 s, 0 of 4 after 30 s',
    {
      timeout: TIMEOUT_MS,
    },
    () => {
      expect(healed(12)).toBeGreaterThanOrEqual(0.7 * seeds.length)
      expect(healed(30)).toBeLessThanOrEqual(0.1 * seeds.length)
    },
  )

  slowTest(
    'one of eight members that was isolated for 120 periods lists no other, as in ten of ten real clusters',
    () => {
      const seen = watch(clusterOf(8, {}, [cut(1200, '0', 120)]), 260).at(260).beliefs
      expect([...seen].filter((belief) => belief === LIVE)).toHaveLength(1 + 7 * 7)
    },
  )

  const lonely = cut(1200, '2', 120)
  test('an isolated node stays isolated until an operator rejoins it', () => {
    expect(areTogether(clusterOf(3, {}, [lonely]), 400)).toBe(false)
    const join = { at: 4000, kind: 'join', node: 2, through: 0, running: true }
    expect(areTogether(clusterOf(3, {}, [lonely, join]), 220)).toBe(true)
  })

  test('Serf reconnects to failed members', () => {
    expect(areTogether(clusterOf(3, { dialect: 'serf' }, [lonely]), 400)).toBe(true)
  })
})

test('a node that can send but not receive is declared dead once and stays so: 0 new joins in 200 periods', () => {
  const deaf = [1, 2, 3, 4, 5].map((from) => ({ at: 400, kind: 'one-way', from, to: 0 }))
  const values: number[] = []
  const scenario = clusterOf(6, {}, deaf)
  hear(play(scenario, 220), {
    judge(tick, observer, subject, _from, to) {
      if (subject === 0 && observer !== 0 && tick > endTick(scenario, 20) && to !== SUSPECT) values.push(to)
    },
  })
  expect(values.filter((belief) => belief === DEAD)).toHaveLength(5)
  expect(values).not.toContain(LIVE)
})

test('a node restarted with its memory suspects no member', () => {
  const restart = [
    { at: 1201, kind: 'kill', node: 2 },
    { at: 1240, kind: 'restart', node: 2, memory: true },
  ]
  for (const dialect of ['memberlist', 'paper']) {
    const accused = new Set<number>()
    hear(play(clusterOf(6, { dialect }, restart, 1), 100), {
      judge(_tick, _observer, subject, _from, to) {
        if (to === SUSPECT || to === DEAD) accused.add(subject)
      },
    })
    expect([...accused].filter((member) => member !== 2)).toEqual([])
  }
})
