/** CLUSTER FORGET: removal from one node's list, with a one-minute blacklist. */
import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE, REMOVED, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { MEET, PING } from '../../../../src/sim/protocols/redis/messages.ts'
import { CALLED } from '../../../../src/sim/protocols/redis/state.ts'
import { redis } from '../../../../src/sim/protocols/redis.ts'
import { answer, lookAt, type Master, masterOf, saying } from '../../../support/redis-node.ts'

const MINUTE_MS = 60_000

/** Forgets member 1 at 500 ms. */
function forgetful(prepare: (one: Master) => void = () => undefined): Master {
  const one = masterOf(5, 2000)
  prepare(one)
  one.at(500)
  expect(redis.onRemove?.(one.state, 1, one.env)).toEqual([])
  return one
}

describe('a forgotten member', () => {
  test('is no longer listed or pinged', () => {
    const one = forgetful()
    expect([one.state.stamps[1], one.state.beliefs[1]]).toEqual([ABSENT, REMOVED])
    expect(lookAt(one, 1700).map(({ to }) => to)).toEqual([2, 3, 4])
  })

  test('gets pongs, but returns only through gossip and after a minute', () => {
    const one = forgetful()
    const inList = () => [one.state.met[1], one.state.stamps[1], one.state.beliefs[1]]
    one.at(500 + MINUTE_MS - 1)
    one.hear(2, PING, saying(2, 1, false))
    one.at(500 + MINUTE_MS)
    expect(one.hear(1, PING, saying(1, 3, false))).toHaveLength(1)
    answer(one, 1)
    expect(inList()).toEqual([0, ABSENT, REMOVED])
    one.hear(2, PING, saying(2, 1, false))
    expect(inList()).toEqual([CALLED, ABSENT, LIVE])
  })

  test('returns at once with a MEET', () => {
    const one = forgetful()
    one.hear(1, MEET, saying(1, 3, false))
    expect(lookAt(one, 700)).toMatchObject([{ to: 1, kind: PING }])
    answer(one, 1)
    expect(one.state.beliefs[1]).toBe(LIVE)
  })

  test('loses its vote, and reports about it are dropped', () => {
    const one = forgetful((before) => {
      before.hear(1, PING, saying(1, 3, true))
      before.hear(2, PING, saying(2, 3, true))
      before.hear(2, PING, saying(2, 1, true))
    })
    expect([...one.state.notes[0]]).toEqual([0, 0, 0, 1, 0])
    expect(one.state.reports.map((reports) => reports.map(({ by }) => by))).toEqual([[], [], [], [2], []])
  })

  test('must be listed; forgetting an unknown node changes nothing', () => {
    const one = forgetful()
    one.at(MINUTE_MS)
    redis.onRemove?.(one.state, 1, one.env)
    one.at(500 + MINUTE_MS)
    one.hear(2, PING, saying(2, 1, false))
    expect(one.state.beliefs[1], 'the minute runs from the first time').toBe(LIVE)
  })

  test('no longer counts towards the majority', () => {
    const one = forgetful()
    one.state.beliefs[3] = SUSPECT
    one.hear(2, PING, saying(2, 3, true))
    expect(one.state.beliefs[3], 'two of four are not most').toBe(SUSPECT)
    redis.onRemove?.(one.state, 4, one.env)
    one.hear(2, PING, saying(2, 3, true))
    expect(one.state.beliefs[3], 'two of three are').not.toBe(SUSPECT)
  })
})
