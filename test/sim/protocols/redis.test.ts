/** Redis Cluster's PFAIL and FAIL flags: who sets them and how long they stay. */
import { describe, expect, test } from 'vitest'
import { ABSENT, DEAD, LIVE, REMOVED, SUSPECT, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { NEVER } from '../../../src/sim/core/time/clock.ts'
import { clearFailureIfNeeded } from '../../../src/sim/protocols/redis/failure-detection.ts'
import { FAIL, MEET, PING, PONG } from '../../../src/sim/protocols/redis/messages.ts'
import { forgetNode } from '../../../src/sim/protocols/redis/state.ts'
import { redis } from '../../../src/sim/protocols/redis.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'
import { answer, type Master, masterOf, saying } from '../../support/redis-node.ts'
import { watch } from '../../support/watch.ts'

const NODES = 6
const SETTLED_ROUND = 15
const TIMEOUT_MS = 2000

/** Returns the belief matrix after the given rounds, for actions on a converged cluster. */
function beliefsAfter(rounds: number, action: object): (observer: number, subject: number) => number {
  const actions = [{ at: 10 * SETTLED_ROUND, ...action }]
  const scenario = scenarioOf({
    protocol: 'redis',
    nodes: NODES,
    params: { nodeTimeoutMs: TIMEOUT_MS },
    actions,
  })
  const frame = emptyFrame(NODES)
  traceOf(scenario, play(scenario, SETTLED_ROUND + rounds)).seek(frame, 10 * (SETTLED_ROUND + rounds))
  return (observer, subject) => frame.beliefs[observer * NODES + subject] as number
}

describe('a majority of masters decides', () => {
  test('a killed node is flagged FAIL by all', () => {
    const belief = beliefsAfter(5, { kind: 'kill', node: 5 })
    expect([0, 1, 2, 3, 4].map((observer) => belief(observer, 5))).toEqual(Array(5).fill(DEAD))
  })

  test('a partitioned minority flags everyone PFAIL and no one FAIL', () => {
    const belief = beliefsAfter(12, { kind: 'partition', members: '0,1', forTicks: 0 })
    expect([2, 3, 4, 5].map((subject) => belief(0, subject))).toEqual(Array(4).fill(SUSPECT))
    expect([0, 1].map((subject) => belief(2, subject))).toEqual([DEAD, DEAD])
  })

  test('two equal halves flag no one FAIL', () => {
    const belief = beliefsAfter(12, { kind: 'partition', members: '0-2', forTicks: 0 })
    expect([belief(0, 3), belief(3, 0)]).toEqual([SUSPECT, SUSPECT])
  })

  test('failure reports count only with a local PFAIL, and until they are withdrawn', () => {
    const one = masterOf(5, TIMEOUT_MS)
    for (const witness of [2, 3, 4]) one.hear(witness, PING, saying(witness, 1, true))
    expect(one.state.beliefs[1]).toBe(LIVE)
    one.hear(4, PING, saying(4, 1, false))
    expect(one.state.notes[0][1]).toBe(2)
    one.state.beliefs[1] = SUSPECT
    const verdict = one.hear(2, PONG, saying(2, 1, true))
    expect(one.state.beliefs[1]).toBe(DEAD)
    expect(verdict.map(({ to, kind }) => [to, kind])).toEqual([1, 2, 3, 4].map((to) => [to, FAIL]))
  })

  test('a failure report expires after two node timeouts', () => {
    const one = masterOf(5, TIMEOUT_MS)
    one.hear(2, PING, saying(2, 1, true))
    one.state.beliefs[1] = SUSPECT
    one.at(2 * TIMEOUT_MS + 1)
    one.hear(3, PING, saying(3, 1, true))
    expect([one.state.beliefs[1], one.state.notes[0][1]]).toEqual([SUSPECT, 1])
    one.at(4 * TIMEOUT_MS + 1)
    one.hear(2, PING, saying(2, 1, true))
    expect(one.state.beliefs[1]).toBe(DEAD)
  })

  test('withdrawing a report never triggers FAIL, even if a majority remains', () => {
    const one = masterOf(5, TIMEOUT_MS)
    for (const witness of [2, 3, 4]) one.hear(witness, PING, saying(witness, 1, true))
    one.state.beliefs[1] = SUSPECT
    expect(one.hear(4, PONG, saying(4, 1, false))).toEqual([])
    expect(one.state.beliefs[1]).toBe(SUSPECT)
  })

  test('a FAIL message is accepted, except about the node itself', () => {
    const one = masterOf(5, TIMEOUT_MS)
    expect(one.hear(2, FAIL, saying(2, 1, true)), 'and gets no answer').toEqual([])
    one.hear(2, FAIL, saying(2, 0, true))
    expect([one.state.beliefs[1], one.state.beliefs[0]]).toEqual([DEAD, LIVE])
  })

  test('a repeated FAIL message does not extend the flag', () => {
    const one = masterOf(5, TIMEOUT_MS)
    one.hear(2, FAIL, saying(2, 1, true))
    one.at(TIMEOUT_MS)
    one.hear(3, FAIL, saying(3, 1, true))
    one.at(2 * TIMEOUT_MS + 1)
    answer(one, 1)
    expect(one.state.beliefs[1]).toBe(LIVE)
  })

  test('a node neither gossips nor is gossiped about before it is listed', () => {
    const one = isolatedNode(redis, { nodes: 5, seeds: [1, 2] })
    one.hear(1, PING, saying(1, 3, true))
    expect(one.state.met[3]).toBe(0)
    answer(one, 1)
    one.hear(1, PING, saying(1, 3, true))
    expect([one.state.met[3], one.state.notes[0][3]]).toEqual([1, 0])
  })
})

describe('a member that just answered another node', () => {
  /** Returns the last pong time stored for member 1 after node 2 has gossiped one. */
  const answeredAfter = (
    answeredMs: number,
    prepare: (one: Master) => unknown = () => undefined,
    fails = false,
  ): number => {
    const one = masterOf(5, TIMEOUT_MS)
    one.at(300)
    answer(one, 1)
    one.at(900)
    prepare(one)
    one.hear(2, PONG, saying(2, 1, fails, answeredMs))
    return one.state.answeredMs[1] as number
  }

  test('is not pinged so soon, even if that node’s clock is half a second ahead', () => {
    expect([200, 800, 1400, 1401].map((ms) => answeredAfter(ms))).toEqual([300, 800, 1400, 300])
  })

  test('is still pinged while it has an open ping or a failure report', () => {
    const pinged = ({ state }: Master) => state.pingedMs.fill(850)
    const reported = (one: Master) => one.hear(3, PONG, saying(3, 1, true))
    const both = [pinged, reported].map((prepare) => answeredAfter(800, prepare))
    expect([...both, answeredAfter(800, undefined, true)]).toEqual([300, 300, 300])
  })
})

describe('a pong', () => {
  const pong = { sender: 1, epoch: 2, entries: [] }

  test('clears PFAIL at once, and FAIL after two node timeouts', () => {
    const one = masterOf(5, TIMEOUT_MS)
    one.hear(2, FAIL, saying(2, 1, true))
    one.at(2 * TIMEOUT_MS)
    one.hear(1, PONG, pong)
    expect(one.state.beliefs[1]).toBe(DEAD)
    one.at(2 * TIMEOUT_MS + 1)
    one.hear(1, PONG, pong)
    expect(one.state.beliefs[1]).toBe(LIVE)
    one.at(TIMEOUT_MS)
    one.state.beliefs[1] = SUSPECT
    one.hear(1, PONG, pong)
    expect(one.state.beliefs[1], 'also by a clock that was set back').toBe(LIVE)
  })

  test('completes a handshake, and the node’s next message announces its slots', () => {
    const one = isolatedNode(redis, { nodes: 5, seeds: [1] })
    expect(one.tick().map(({ to, kind }) => [to, kind])).toEqual([[1, MEET]])
    one.hear(2, MEET, { sender: 2, epoch: 3, entries: [] })
    one.hear(3, PONG, { sender: 3, epoch: 4, entries: [] })
    expect([...one.state.stamps].slice(1)).toEqual(Array(4).fill(ABSENT))
    one.hear(1, PONG, pong)
    expect([one.state.stamps[1], one.state.beliefs[1]]).toEqual([ABSENT, LIVE])
    one.hear(1, PING, pong)
    expect(one.state.stamps[1]).toBe(2)
  })

  test('clears a FAIL learned only from gossip, since the member serves no slots yet', () => {
    const one = masterOf(5, TIMEOUT_MS)
    one.state.stamps[1] = ABSENT
    one.state.beliefs[1] = UNKNOWN
    one.hear(2, PING, { sender: 2, epoch: 3, entries: [{ member: 1, belief: DEAD, answeredMs: 0 }] })
    expect(one.state.beliefs[1]).toBe(DEAD)
    one.hear(1, PONG, pong)
    expect(one.state.beliefs[1]).toBe(LIVE)
  })
})

test('a FAIL read from nodes.conf lasts as long as a new one', () => {
  const before = masterOf(5, TIMEOUT_MS)
  before.hear(2, FAIL, saying(2, 1, true))
  before.at(10 * TIMEOUT_MS)
  const state = redis.resume?.(before.state, before.env) as Master['state']
  const beliefAt = (ms: number) => {
    before.at(10 * TIMEOUT_MS + ms)
    clearFailureIfNeeded(state, 1, before.env)
    return state.beliefs[1]
  }
  expect([2 * TIMEOUT_MS, 2 * TIMEOUT_MS + 1].map(beliefAt)).toEqual([DEAD, LIVE])
})

test('a FAIL is forgotten with its member, and a pong clears one that comes back by gossip', () => {
  const one = masterOf(5, 60_000)
  one.hear(2, FAIL, saying(2, 1, true))
  forgetNode(one.state, 1, one.env)
  one.at(61_000)
  one.hear(2, PING, { sender: 2, epoch: 3, entries: [{ member: 1, belief: DEAD, answeredMs: 0 }] })
  one.hear(1, PING, { sender: 1, epoch: 2, entries: [] })
  expect(one.state.beliefs[1]).toBe(DEAD)
  answer(one, 1)
  expect(one.state.beliefs[1]).toBe(LIVE)
})

test('a node more than two cron runs late reads its messages first and runs the cron in the next tick', () => {
  const one = masterOf(3, 1000)
  for (const clockMs of [200, 400]) {
    one.at(clockMs, NEVER)
    one.tick()
    expect(one.state).toMatchObject({ cronMs: clockMs, wakeTick: clockMs + 1, sendTick: clockMs + 1 })
  }
  one.at(601, NEVER)
  expect(one.tick()).toEqual([])
  expect(one.state).toMatchObject({ isBehind: true, cronMs: 400, wakeTick: 602, sendTick: 602 })
  one.at(602, NEVER)
  expect(one.tick()).toHaveLength(2)
  expect(one.state).toMatchObject({ isBehind: false, cronMs: 602 })
})

test('a paused node reads its backlog before it flags anyone PFAIL', () => {
  const belief = beliefsAfter(9, { kind: 'freeze', node: 0, forTicks: 60 })
  expect([1, 2, 3, 4, 5].map((subject) => belief(0, subject))).toEqual(Array(5).fill(LIVE))
})

describe('matching four masters of redis-server 7.0,', () => {
  const cluster = (actions: readonly object[]) =>
    watch(
      scenarioOf({
        protocol: 'redis',
        nodes: 4,
        params: { nodeTimeoutMs: TIMEOUT_MS, redisVersion: 'v7.0' },
        actions,
      }),
      90,
    )

  test('a node restarted with its nodes.conf has no PFAIL flags and keeps the FAIL flags', () => {
    const seen = cluster([
      { at: 150, kind: 'kill', node: 2 },
      { at: 230, kind: 'kill', node: 3 },
      { at: 260, kind: 'restart', node: 3, memory: true },
    ])
    for (const round of [26.1, 27, 30, 40]) {
      const { beliefs } = seen.at(round)
      expect([...beliefs].slice(3 * 4)).toEqual([LIVE, LIVE, DEAD, LIVE])
    }
  })

  test('a new node learns at once which members have failed', () => {
    const seen = cluster([
      { at: 150, kind: 'kill', node: 2 },
      { at: 210, kind: 'join', node: 3, through: 0 },
    ])
    expect([...seen.at(24).beliefs].slice(3 * 4)).toEqual([LIVE, LIVE, DEAD, LIVE])
  })

  test('a node restarted with its nodes.conf is cleared by the others, and suspects those that died since', () => {
    const seen = cluster([
      { at: 150, kind: 'kill', node: 3 },
      { at: 200, kind: 'kill', node: 2 },
      { at: 260, kind: 'restart', node: 3, memory: true },
    ])
    const views = (round: number) =>
      [0, 3].map((observer) => [...seen.at(round).beliefs].slice(4 * observer, 4 * observer + 4))
    // Two of four is no majority: only the third report triggers FAIL, three seconds later.
    expect(views(25.9)[0]).toEqual([LIVE, LIVE, SUSPECT, DEAD])
    expect(views(27.5)).toEqual([
      [LIVE, LIVE, SUSPECT, LIVE],
      [LIVE, LIVE, LIVE, LIVE],
    ])
    expect(views(30)).toEqual([
      [LIVE, LIVE, DEAD, LIVE],
      [LIVE, LIVE, DEAD, LIVE],
    ])
  })

  test('of two nodes, a forgotten one stays forgotten until CLUSTER MEET', () => {
    const actions = [
      { at: 150, kind: 'remove', node: 1, by: 0 },
      { at: 900, kind: 'join', node: 0, through: 1, running: true },
    ]
    const seen = watch(
      scenarioOf({ protocol: 'redis', nodes: 2, params: { nodeTimeoutMs: TIMEOUT_MS }, actions }),
      95,
    )
    expect([16, 89].map((round) => [...seen.at(round).beliefs])).toEqual(
      Array(2).fill([LIVE, REMOVED, LIVE, LIVE]),
    )
    expect([...seen.at(92).beliefs]).toEqual(Array(4).fill(LIVE))
  })

  test('a node forgotten by all returns at once where it is met, and elsewhere after a minute', () => {
    const forget = [0, 2, 3].map((by) => ({ at: 150, kind: 'remove', node: 1, by }))
    const seen = cluster([...forget, { at: 160, kind: 'join', node: 0, through: 1, running: true }])
    const ofForgotten = (round: number) => [0, 2, 3].map((by) => seen.at(round).beliefs[4 * by + 1])
    expect(ofForgotten(15.5)).toEqual([REMOVED, REMOVED, REMOVED])
    expect(ofForgotten(17)).toEqual([LIVE, REMOVED, REMOVED])
    expect(ofForgotten(70)).toEqual([LIVE, REMOVED, REMOVED])
    expect(ofForgotten(85)).toEqual([LIVE, LIVE, LIVE])
  })
})

describe('matching four masters of redis-server 8.8, CLUSTER FORGET at one node', () => {
  const opinionsAt = (rounds: readonly number[], meetTick: number) => {
    const actions = [
      { at: 150, kind: 'remove', node: 3, by: 0 },
      { at: meetTick, kind: 'join', node: 0, through: 3, running: true },
    ]
    const seen = watch(
      scenarioOf({ protocol: 'redis', nodes: 4, params: { nodeTimeoutMs: 2000 }, actions }),
      90,
    )
    return rounds.map((round) => seen.opinionsOf(3, round))
  }
  const all = (belief: number) => [belief, belief, belief]

  test('reaches all within 2 s and outlasts the minute, after which MEET undoes it', () => {
    expect(opinionsAt([17, 82, 88], 830)).toEqual([all(REMOVED), all(REMOVED), all(LIVE)])
  })

  test('outlasts a MEET within the minute', () => {
    expect(opinionsAt([23, 85], 180)).toEqual([all(REMOVED), all(REMOVED)])
  })
})
