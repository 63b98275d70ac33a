/** One SWIM member in isolation: its messages, admission and timers. A tick is a millisecond. */
import { describe, expect, test } from 'vitest'
import { DEAD, LIVE, REMOVED, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import type { Env, Outgoing } from '../../../../src/sim/core/protocol.ts'
import { clockAt, tickIn } from '../../../../src/sim/core/time/clock.ts'
import { nextTickerTick } from '../../../../src/sim/protocols/swim/gossip.ts'
import {
  ACK,
  ANYWHERE,
  GOSSIP,
  garble,
  PING,
  PUSH_PULL,
  PUSH_PULL_REPLY,
  type SwimBody,
} from '../../../../src/sim/protocols/swim/messages.ts'
import {
  ALIVE,
  NOT_LISTED,
  STATUS_DEAD,
  STATUS_LEFT,
  SUSPECTED,
} from '../../../../src/sim/protocols/swim/state.ts'
import { accusationUpdate, aliveUpdate, type Update } from '../../../../src/sim/protocols/swim/update.ts'
import { swim } from '../../../../src/sim/protocols/swim.ts'
import { knows, type Member, memberOf } from '../../../support/member.ts'

const MEMBERLIST = { dialect: 'memberlist' }
const EMPTY: SwimBody = {
  address: ANYWHERE,
  ping: 0,
  incarnation: 0,
  sender: 0,
  target: 0,
  nack: false,
  updates: [],
}
const telling = (...updates: Update[]): SwimBody => ({ ...EMPTY, updates })
const bodyOf = (outgoing: Outgoing | undefined): SwimBody => outgoing?.body as SwimBody
const beliefs = ({ state }: Member): number[] => [...state.beliefs]

function member(others: number, params: Readonly<Record<string, unknown>> = {}): Member {
  const one = memberOf({ nodes: others + 2, params })
  for (let other = 1; other <= others; other++) knows(one, other, 1)
  return one
}

describe('a ping', () => {
  const ping: SwimBody = { ...EMPTY, ping: 3, incarnation: 4 }

  test('is acked, and in the paper adds an unlisted sender', () => {
    const one = member(1)
    const [ack] = one.hear(2, PING, ping)
    expect([ack?.to, ack?.kind, bodyOf(ack).ping]).toEqual([2, ACK, 3])
    expect(beliefs(one)).toEqual([LIVE, LIVE, LIVE])
    expect(one.state.incarnations[2]).toBe(4)
  })

  test('is only acked in memberlist', () => {
    const one = member(1, MEMBERLIST)
    expect(one.hear(2, PING, ping)).toHaveLength(1)
    expect(one.state.order).not.toContain(2)
  })

  test('gets updates piggybacked on the ack, but not those that it carried', () => {
    const one = member(2)
    one.hear(1, GOSSIP, telling(accusationUpdate('suspect', 2, 1, 1)))
    const [ack] = one.hear(1, PING, { ...ping, updates: [aliveUpdate(2, 2, 0, 0)] })
    expect(bodyOf(ack).updates.map(({ word }) => word)).toEqual(['suspect'])
  })
})

describe('a suspicion', () => {
  test('times out on schedule, and sooner with confirmations', () => {
    const patience = (accusers: readonly number[]): number => {
      const one = member(8, MEMBERLIST)
      one.hear(1, GOSSIP, telling(...accusers.map((from) => accusationUpdate('suspect', 2, 1, from))))
      for (let tick = 0; tick <= 24_000; tick += 20) {
        one.advance(tick)
        if (one.state.statuses[2] === STATUS_DEAD) return tick
      }
      return -1
    }
    expect([patience([1]), patience([1, 1]), patience([1, 3, 4])]).toEqual([24_000, 24_000, 4000])
    expect(patience([1, 3])).toBeGreaterThan(11_000)
    expect(patience([1, 3])).toBeLessThan(11_800)
  })

  test('is timed from its start, however late it is confirmed', () => {
    const one = member(8, MEMBERLIST)
    const accuse = (from: number) => one.hear(1, GOSSIP, telling(accusationUpdate('suspect', 2, 1, from)))
    accuse(1)
    one.advance(3000)
    for (const from of [3, 4]) accuse(from)
    one.advance(3999)
    expect(one.state.statuses[2]).toBe(SUSPECTED)
    one.advance(4000)
    expect(one.state.statuses[2]).toBe(STATUS_DEAD)
  })

  test('is dropped only by a refutation with a newer incarnation', () => {
    const one = member(3)
    one.hear(1, GOSSIP, telling(accusationUpdate('suspect', 2, 1, 1)))
    expect(one.state.beliefs[2]).toBe(SUSPECT)
    one.hear(1, GOSSIP, telling(aliveUpdate(2, 1, 0, 0)))
    expect(one.state.beliefs[2]).toBe(SUSPECT)
    one.hear(1, GOSSIP, telling(aliveUpdate(2, 2, 0, 0)))
    one.advance(100_000)
    expect(one.state.beliefs[2]).toBe(LIVE)
  })

  test('shows its number of confirmations while it lasts', () => {
    const one = member(8, MEMBERLIST)
    for (const from of [1, 3, 3, 4, 5]) one.hear(1, GOSSIP, telling(accusationUpdate('suspect', 2, 1, from)))
    expect(one.state.notes[0][2]).toBe(2)
    one.hear(1, GOSSIP, telling(aliveUpdate(2, 2, 0, 0)))
    expect(one.state.notes[0][2]).toBe(0)
  })

  test('at a newer incarnation replaces the old one, with its own timer', () => {
    const one = member(3)
    one.hear(3, GOSSIP, telling(accusationUpdate('suspect', 1, 1, 3)))
    const first = one.state.suspicions.get(1)
    one.advance(400)
    one.hear(3, GOSSIP, telling(accusationUpdate('suspect', 1, 2, 3)))
    expect(one.state.suspicions.size).toBe(1)
    expect(one.state.suspicions.get(1)?.deadlineTick).toBe((first?.deadlineTick ?? 0) + 400)
  })

  test('that times out removes the member from the probe order in the paper, while memberlist keeps it for a while', () => {
    const isInOrder = (params: object) => {
      const one = member(2, { ...params })
      one.hear(1, GOSSIP, telling(accusationUpdate('dead', 2, 1, 1)))
      return one.state.order.includes(2)
    }
    expect([isInOrder({}), isInOrder(MEMBERLIST)]).toEqual([false, true])
  })
})

describe('push-pull lists', () => {
  test('are answered with the state from before the merge', () => {
    const one = member(2, MEMBERLIST)
    const [reply] = one.hear(2, PUSH_PULL, telling(aliveUpdate(3, 1, 0, 0)))
    expect([reply?.to, reply?.kind]).toEqual([2, PUSH_PULL_REPLY])
    expect(
      bodyOf(reply)
        .updates.map(({ member: about }) => about)
        .sort(),
    ).toEqual([0, 1, 2])
    expect(one.state.beliefs[3]).toBe(LIVE)
  })

  test('turn a remote dead into a suspicion, and accept a leave', () => {
    const one = member(3, MEMBERLIST)
    one.hear(
      1,
      PUSH_PULL_REPLY,
      telling(accusationUpdate('dead', 2, 1, 1), accusationUpdate('dead', 3, 1, 3)),
    )
    expect(beliefs(one)).toEqual([LIVE, LIVE, SUSPECT, REMOVED, 0])
  })
})

test('memberlist lists an unknown member at incarnation 0 as dead', () => {
  const one = member(1, MEMBERLIST)
  one.hear(1, GOSSIP, telling(aliveUpdate(2, 0, 0, 0)))
  expect([one.state.statuses[2], one.state.changedTicks[2]]).toEqual([STATUS_DEAD, Number.NEGATIVE_INFINITY])
  const paper = member(1)
  paper.hear(1, GOSSIP, telling(aliveUpdate(2, 0, 0, 0)))
  expect(paper.state.beliefs[2]).toBe(LIVE)
})

test('a process restarted with memory keeps its members and suspects no one', () => {
  const { state: memory, env } = member(4, MEMBERLIST)
  memory.statuses.set([ALIVE, SUSPECTED, STATUS_DEAD, STATUS_LEFT], 1)
  memory.incarnations.set([5, 6, 7, 8], 0)
  memory.addresses[1] = 99
  const state = swim.resume?.(memory, env)
  expect([...(state?.statuses ?? [])]).toEqual([ALIVE, ALIVE, ALIVE, STATUS_DEAD, STATUS_LEFT, NOT_LISTED])
  expect([...(state?.incarnations ?? [])].slice(0, 4)).toEqual([6, 6, 7, 8])
  expect([state?.addresses[1], state?.order]).toEqual([99, [0, 1, 2, 3, 4]])
})

test('a member that is shutting down sends nothing more', () => {
  const one = member(1)
  one.state.quitTick = 0
  expect(one.hear(1, PING, { ...EMPTY, ping: 3 })).toEqual([])
})

describe('a leaving member', () => {
  test('notifies as many members as the retransmit limit, and is removed rather than dead', () => {
    const one = member(8)
    const farewells = swim.onLeave?.(one.state, one.env) ?? []
    expect(farewells).toHaveLength(8)
    const other = member(8)
    for (const { kind, body } of farewells.slice(0, 1)) {
      // From the receiver's point of view, the leaving member is member 1.
      const updates = (body as SwimBody).updates.map((update) => ({
        ...update,
        member: 1,
        from: 1,
        incarnation: 1,
      }))
      other.hear(1, kind, { ...(body as SwimBody), updates })
    }
    expect(other.state.beliefs[1]).toBe(REMOVED)
    expect(one.state.beliefs[0]).toBe(LIVE)
  })
})

describe('a process at another address', () => {
  const params = { ...MEMBERLIST, deadReclaimMs: 5000 }

  test('reclaims a dead member’s name only after the reclaim time', () => {
    const one = member(2, params)
    one.hear(1, GOSSIP, telling(accusationUpdate('dead', 2, 1, 1)))
    one.advance(4000)
    one.hear(1, GOSSIP, telling(aliveUpdate(2, 1, 99, 0)))
    expect(one.state.beliefs[2]).toBe(DEAD)
    one.advance(6000)
    one.hear(1, GOSSIP, telling(aliveUpdate(2, 1, 99, 0)))
    expect([one.state.beliefs[2], one.state.addresses[2]]).toEqual([LIVE, 99])
  })

  test('never receives messages sent to the old address', () => {
    const one = member(2, { ...params, freshAddress: true })
    const own = one.state.addresses[0] as number
    expect(own).toBeGreaterThan(0)
    const ping = (address: number): SwimBody => ({ ...EMPTY, address, ping: 1 })
    expect(one.hear(1, PING, ping(own + 1))).toEqual([])
    expect(one.hear(1, PING, ping(own))).toHaveLength(1)
    expect(one.hear(1, PING, ping(ANYWHERE))).toHaveLength(1)
  })
})

describe('a timer', () => {
  const env = { ...memberOf({ nodes: 1 }).env, tick: 5000, monotonicMs: 5000 }
  const at = (factor: number): Env => ({
    ...env,
    // A clock with a constant drift since the start.
    monotonicMs: env.tick * factor,
    tickAfterMonotonic: (ms) => (factor === 0 ? Number.MAX_SAFE_INTEGER : Math.ceil((ms + 1) / factor)),
  })

  test('runs on the node’s own clock, but still fires if that stops', () => {
    expect(tickIn(1000, at(1))).toBe(6000)
    expect(tickIn(1000, at(2))).toBe(5500)
    expect(tickIn(1000, at(0.5))).toBe(7000)
    expect(tickIn(1000, at(0))).toBe(5000 + 16_000)
    expect(tickIn(0, at(1))).toBe(5000)
  })

  test('ignores the wall clock', () => {
    expect(clockAt(5000, { roundMs: 1000, ticksPerRound: 1000 })).toBe(5000)
    const set = { ...env, clockMs: 905_000, tickAfterClock: (ms: number) => ms - 900_000 + 1 }
    expect(tickIn(1000, set)).toBe(6000)
  })

  test('keeps its phase after being idle', () => {
    expect([5, 6, 9, 10, 11].map((first) => nextTickerTick(5, 5, first))).toEqual([5, 10, 10, 10, 15])
    expect(nextTickerTick(50, 5, 3)).toBe(50)
  })
})

describe('a flipped bit', () => {
  test('changes the incarnation of one member in a copy, or nothing', () => {
    const body = telling(aliveUpdate(1, 4, 0, 0), accusationUpdate('suspect', 2, 6, 1))
    expect(garble(body, 2, 0).updates.map(({ incarnation }) => incarnation)).toEqual([4, 7])
    expect(garble(body, 1, 2).updates.map(({ incarnation }) => incarnation)).toEqual([0, 6])
    expect(body.updates.map(({ incarnation }) => incarnation)).toEqual([4, 6])
    expect(garble(body, 3, 0)).toBe(body)
  })
})
