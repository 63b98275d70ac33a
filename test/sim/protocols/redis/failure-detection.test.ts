/** Redis Cluster's cron: whom a node pings, whom it flags PFAIL, and which handshakes it abandons. */
import { describe, expect, test } from 'vitest'
import { DEAD, LIVE, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import type { Outgoing } from '../../../../src/sim/core/protocol.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { cronTicks } from '../../../../src/sim/protocols/redis/failure-detection.ts'
import { MEET, PING } from '../../../../src/sim/protocols/redis/messages.ts'
import { redis } from '../../../../src/sim/protocols/redis.ts'
import { isolatedNode } from '../../../support/isolated-node.ts'
import { answer, lookAt, masterOf, saying } from '../../../support/redis-node.ts'

const TIMEOUT_MS = 2000

const calls = (outgoing: readonly Outgoing[]) => outgoing.map(({ to, kind }) => [to, kind])
const pings = (...members: readonly number[]) => members.map((member) => [member, PING])

test.each([
  [5, 1],
  [10, 1],
  [19, 1],
  [20, 2],
  [110, 11],
])('in a round of %i ticks a node checks its links every %i', (ticksPerRound, every) => {
  const { env } = masterOf(2, TIMEOUT_MS)
  expect(cronTicks({ ...env, params: { ...env.params, ticksPerRound } })).toBe(every)
})

describe('a listed member', () => {
  test('is pinged once after more than half the node timeout of silence', () => {
    const one = masterOf(4, TIMEOUT_MS)
    expect(lookAt(one, 1000)).toEqual([])
    expect(calls(lookAt(one, 1001))).toEqual(pings(1, 2, 3))
    expect(lookAt(one, 1100)).toEqual([])
    answer(one, 2)
    expect(lookAt(one, 1900)).toEqual([])
  })

  test('is flagged PFAIL when its ping times out and it has sent nothing else', () => {
    const one = masterOf(4, TIMEOUT_MS)
    lookAt(one, 1001)
    one.at(2900)
    one.hear(2, PING, { sender: 2, epoch: 3, entries: [] })
    // Keep the links new, because a link that is replaced gets another check.
    one.state.linkedMs.fill(2900)
    lookAt(one, 3001)
    expect([...one.state.beliefs]).toEqual([LIVE, LIVE, LIVE, LIVE])
    lookAt(one, 3002)
    expect([...one.state.beliefs]).toEqual([LIVE, SUSPECT, LIVE, SUSPECT])
  })

  test('stays FAIL however long it is silent', () => {
    const one = masterOf(4, TIMEOUT_MS)
    lookAt(one, 1001)
    one.state.beliefs[1] = DEAD
    lookAt(one, 9000)
    expect(one.state.beliefs[1]).toBe(DEAD)
  })

  test('gets a new link after half the timeout of silence on a link older than the timeout', () => {
    const one = masterOf(3, TIMEOUT_MS)
    const next = () => calls(lookAt(one, one.env.clockMs + 1))
    lookAt(one, 1001)
    one.state.linkedMs.set([200, 0], 1)
    one.at(1100)
    one.hear(2, PING, { sender: 2, epoch: 3, entries: [] })
    lookAt(one, 2100)
    expect(next(), 'node 2 was heard a second ago, and the link to node 1 is not that old').toEqual([])
    expect(next()).toEqual(pings(2))
    lookAt(one, 2200)
    expect(next()).toEqual([])
    expect(next()).toEqual(pings(1))
    lookAt(one, 3002)
    expect(one.state.beliefs[1], 'the ping that was not answered is the first').toBe(SUSPECT)
  })
})

describe('an unknown node awaiting a MEET', () => {
  test.each([
    ['a second', 300, 1000],
    ['the time-out', 2000, 2000],
  ])(
    'has %s to reply; then its address is forgotten until a member gossips about it',
    (_, timeoutMs, lastMs) => {
      const one = isolatedNode(redis, { nodes: 4, seeds: [1, 2], params: { nodeTimeoutMs: timeoutMs } })
      expect(calls(lookAt(one, 0))).toEqual([
        [1, MEET],
        [2, MEET],
      ])
      answer(one, 2)
      const toFirst = () => calls(lookAt(one, one.env.clockMs + 1)).filter(([to]) => to === 1)
      one.at(lastMs - 1)
      expect(toFirst()).toEqual([])
      expect(one.state.met[1]).toBe(1)
      expect(toFirst()).toEqual([])
      expect(one.state.met[1]).toBe(0)
      expect(toFirst()).toEqual([])
      one.hear(2, PING, saying(2, 1, false))
      expect(one.state.beliefs[1], 'whose word is enough').toBe(LIVE)
      expect(toFirst()).toEqual(pings(1))
      expect(one.state.linkedMs[1], 'on a link of its own').toBe(one.env.clockMs)
    },
  )
})

describe('once a round', () => {
  const ROUNDS = 300

  test('the oldest pong among five random members is pinged', () => {
    const one = masterOf(8, 1_000_000)
    one.state.roundTick = 0
    const seen = new Set<number>()
    for (let round = 1; round <= ROUNDS; round++) {
      // Member 1 answered longest ago, and member 7 last.
      for (let member = 1; member < 8; member++) {
        one.state.answeredMs[member] = member
        one.state.pingedMs[member] = Number.NEGATIVE_INFINITY
      }
      const outgoing = lookAt(one, 100 * round, 100)
      expect(outgoing).toHaveLength(1)
      seen.add(outgoing[0]?.to ?? 0)
    }
    expect([...seen].sort(), 'three of seven may be the oldest of five').toEqual([1, 2, 3])
  })

  test('a member with an open ping is not pinged', () => {
    const one = masterOf(3, 1_000_000)
    one.state.roundTick = 200
    expect(lookAt(one, 100, 100)).toEqual([])
    expect(calls(lookAt(one, 200, 100))).toHaveLength(1)
    expect(calls(lookAt(one, 300, 100))).toHaveLength(1)
    expect(lookAt(one, 400, 100)).toEqual([])
    answer(one, 2)
    expect(calls(lookAt(one, 450, NEVER)), 'the round is not over').toEqual([])
    expect(calls(lookAt(one, 500, 100))).toEqual(pings(2))
  })
})
