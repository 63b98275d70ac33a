/** Redis Cluster's bus messages, as in Redis's cluster_legacy.c. */
import { describe, expect, test } from 'vitest'
import { DEAD, REMOVED, SUSPECT, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import {
  FAIL,
  failBroadcast,
  heartbeatMessage,
  MEET,
  PING,
  PONG,
  type RedisBody,
} from '../../../../src/sim/protocols/redis/messages.ts'
import { redis } from '../../../../src/sim/protocols/redis.ts'
import { isolatedNode } from '../../../support/isolated-node.ts'
import { answer, lookAt, type Master, masterOf, saying } from '../../../support/redis-node.ts'

const entriesOf = (one: Master) => (heartbeatMessage(one.state, 1, PING, one.env).body as RedisBody).entries

describe('a heartbeat', () => {
  test.each([
    [2, 0],
    [3, 1],
    [4, 2],
    [5, 3],
    [39, 3],
    [40, 4],
    [60, 6],
  ])('among %i nodes gossips about %i: a tenth, at least three, but at most n − 2', (nodes, spokenOf) => {
    const one = masterOf(nodes, 2000)
    const { bytes } = heartbeatMessage(one.state, 1, PING, one.env)
    expect(new Set(entriesOf(one).map(({ member }) => member)).size).toBe(spokenOf)
    // The header, the entries, and the extension with the sender's shard.
    expect(bytes).toBe(2256 + 104 * spokenOf + 48)
  })

  test('names its receiver, and has no extensions, only in 7.0', () => {
    const one = masterOf(4, 2000)
    const sentBy = (redisVersion) =>
      Array.from({ length: 20 }, (_, ms) => {
        one.at(ms)
        return heartbeatMessage(one.state, 1, PING, {
          ...one.env,
          params: { ...one.env.params, redisVersion },
        })
      })
    const namesReceiver = ({ body }) => body.entries.some(({ member }) => member === 1)
    expect([sentBy('v8').some(namesReceiver), sentBy('v7.0').some(namesReceiver)]).toEqual([false, true])
    expect(sentBy('v7.0')[0].bytes).toBe(2256 + 104 * 2)
  })

  test('carries a forgotten member with the rest of its minute', () => {
    const one = masterOf(3, 2000)
    redis.onRemove?.(one.state, 2, one.env)
    one.at(45_000)
    expect(heartbeatMessage(one.state, 1, PING, one.env)).toMatchObject({
      body: { entries: [{ member: 2, belief: REMOVED, ttlMs: 15_000 }] },
      bytes: 2256 + 48 + 56,
    })
    one.at(60_000)
    expect(entriesOf(one)).toEqual([])
  })

  test('also gossips about every PFAIL member', () => {
    const one = masterOf(9, 2000)
    for (const member of [4, 6]) one.state.beliefs[member] = SUSPECT
    one.state.beliefs[7] = DEAD
    const entries = entriesOf(one)
    expect(entries).toHaveLength(5)
    expect(new Set(entries.map(({ member }) => member)).size).toBe(5)
    expect(entries.slice(3).map(({ member }) => member)).toEqual([4, 6])
    for (const { member, belief } of entries) expect(belief).toBe(one.state.beliefs[member])
  })

  test('gives last pong times in whole seconds', () => {
    const one = masterOf(3, 2000)
    one.state.answeredMs.fill(5999)
    expect(entriesOf(one).map(({ answeredMs }) => answeredMs)).toEqual([5000])
  })
})

test('a FAIL message goes to every listed member and names only the failed one', () => {
  const one = masterOf(4, 2000)
  const outgoing = failBroadcast(one.state, 2, one.env)
  expect(outgoing.map(({ to, kind, bytes }) => [to, kind, bytes])).toEqual(
    [1, 2, 3].map((to) => [to, FAIL, 2296]),
  )
  for (const { body } of outgoing)
    expect(body).toMatchObject({ sender: 0, epoch: 1, entries: [{ member: 2 }] })
})

test('a FAIL message does not add an unknown member', () => {
  const one = isolatedNode(redis, { nodes: 3, seeds: [1] })
  answer(one, 1)
  one.hear(1, FAIL, saying(1, 2, true))
  expect(one.state.beliefs[2]).toBe(UNKNOWN)
})

test('a node sends a MEET to a seed that has called it, but not to one that has answered', () => {
  const one = isolatedNode(redis, { nodes: 3, seeds: [1, 2] })
  one.state.roundTick = 99
  one.hear(1, MEET, saying(1, 0, false))
  one.hear(2, PONG, saying(2, 0, false))
  expect(lookAt(one, 1).map(({ kind }) => kind === MEET)).toEqual([true, false])
})
