/** One SWIM member's probes: pings, ping-reqs and timeouts. A tick is a millisecond. */
import { describe, expect, test } from 'vitest'
import type { Outgoing } from '../../../../src/sim/core/protocol.ts'
import {
  ACK,
  ANYWHERE,
  GOSSIP,
  NACK,
  PING,
  PING_REQ,
  type SwimBody,
} from '../../../../src/sim/protocols/swim/messages.ts'
import { sendNacks } from '../../../../src/sim/protocols/swim/probe.ts'
import { ALIVE, HEALTH, STATUS_DEAD, SUSPECTED } from '../../../../src/sim/protocols/swim/state.ts'
import { accusationUpdate, aliveUpdate } from '../../../../src/sim/protocols/swim/update.ts'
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

/** A member with known peers, whose next probe target is member 1. */
function member(others: number, params: Readonly<Record<string, unknown>> = {}): Member {
  const one = memberOf({ nodes: others + 1, params: { targets: 'round-robin', ...params } })
  for (let other = 1; other <= others; other++) knows(one, other, 1)
  one.state.order.splice(0, others + 1, 1, 0, ...Array.from({ length: others - 1 }, (_, i) => i + 2))
  return one
}
const bodyOf = ({ body }: Outgoing): SwimBody => body as SwimBody
const kinds = (outgoing: readonly Outgoing[]): number[] => outgoing.map(({ kind }) => kind)

describe('a probe', () => {
  test('is a ping, then k ping-reqs at the timeout, and a suspicion at the end of the period', () => {
    const one = member(5, { indirectChecks: 3 })
    const [ping, ...more] = one.beginPeriod()
    expect([ping?.to, ping?.kind, more]).toEqual([1, PING, []])
    expect(one.advance(499)).toEqual([])
    const asked = one.advance(500)
    expect(kinds(asked)).toEqual([PING_REQ, PING_REQ, PING_REQ])
    expect(new Set(asked.map(({ to }) => to)).size).toBe(3)
    for (const request of asked) {
      expect(bodyOf(request)).toMatchObject({ target: 1, ping: bodyOf(ping as Outgoing).ping })
      expect([0, 1]).not.toContain(request.to)
    }
    one.advance(999)
    expect(one.state.statuses[1]).not.toBe(SUSPECTED)
    one.advance(1000)
    expect(one.state.statuses[1]).toBe(SUSPECTED)
  })

  test('ends with the first ack, direct or indirect', () => {
    for (const from of [1, 3]) {
      const one = member(5)
      const ping = bodyOf(one.beginPeriod()[0] as Outgoing).ping
      one.advance(700)
      one.hear(from, ACK, { ...EMPTY, ping })
      one.advance(3000)
      expect(one.state.statuses[1]).not.toBe(SUSPECTED)
    }
  })

  test('ignores an ack for another ping', () => {
    const one = member(5)
    const ping = bodyOf(one.beginPeriod()[0] as Outgoing).ping
    one.hear(1, ACK, { ...EMPTY, ping: ping + 1 })
    one.advance(1000)
    expect(one.state.statuses[1]).toBe(SUSPECTED)
  })

  test('does not accuse an incarnation newer than the one it started with', () => {
    const one = member(5, MEMBERLIST)
    one.beginPeriod()
    one.hear(2, GOSSIP, { ...EMPTY, updates: [aliveUpdate(1, 2, 0, 0)] })
    one.advance(1000)
    expect([one.state.probe, one.state.statuses[1]]).toEqual([null, ALIVE])
  })

  test('acked only over a stream succeeds, but only at the end of the period', () => {
    const one = member(5, MEMBERLIST)
    one.state.score = 1
    const ping = bodyOf(one.beginPeriod()[0] as Outgoing).ping
    one.hear(1, ACK, { ...EMPTY, ping }, 'stream')
    one.advance(1999)
    expect([one.state.probe?.target, one.state.score]).toEqual([1, 1])
    one.advance(2000)
    expect([one.state.probe, one.state.score, one.state.statuses[1]]).toEqual([null, 0, ALIVE])
  })

  test('declares the target dead at once if suspicion is off', () => {
    const one = member(5, { suspicion: false })
    one.beginPeriod()
    one.advance(1000)
    expect(one.state.statuses[1]).toBe(STATUS_DEAD)
    expect(one.state.queue.updates.map(({ word }) => word)).toEqual(['dead'])
  })

  test('still targets suspects, and notifies them with the buddy system', () => {
    for (const dialect of ['paper', 'memberlist']) {
      const piggybacked = (buddy: boolean): string[] => {
        const one = member(3, { dialect, buddy })
        knows(one, 1, 4, SUSPECTED)
        return bodyOf(one.beginPeriod()[0] as Outgoing).updates.map(
          ({ word, incarnation }) => `${word}@${incarnation}`,
        )
      }
      expect(piggybacked(true)).toEqual(['suspect@4'])
      expect(piggybacked(false)).toEqual([])
    }
  })
})

describe('a member with a raised health score', () => {
  test('lengthens the probe, and starts the next one when it ends', () => {
    const one = member(2, { ...MEMBERLIST, indirectChecks: 0 })
    one.state.score = 2
    one.beginPeriod()
    // The period that was due meanwhile waits for the probe.
    one.advance(1500)
    one.state.roundTick = 1500
    one.advance(2999)
    expect(one.state.probe?.target).toBe(1)
    const pings = one.advance(3000)
    expect(one.state.statuses[1]).toBe(SUSPECTED)
    expect(pings.map(({ to, kind }) => [to, kind])).toEqual([[2, PING]])
  })

  test('lengthens the probe timeout in the paper, but not in memberlist', () => {
    for (const [dialect, timeout] of [
      ['paper', 1500],
      ['memberlist', 500],
    ] as const) {
      const one = member(4, { dialect, awareness: true })
      one.state.score = 2
      one.beginPeriod()
      expect(kinds(one.advance(timeout - 1))).toEqual([])
      expect(kinds(one.advance(timeout))).toContain(PING_REQ)
    }
  })

  test('recovers with each ack, and is penalised for each missed nack', () => {
    const one = member(4, MEMBERLIST)
    one.state.score = 3
    const ping = bodyOf(one.beginPeriod()[0] as Outgoing).ping
    one.hear(1, ACK, { ...EMPTY, ping })
    expect(one.state.score).toBe(2)
    const other = member(4, MEMBERLIST)
    const [begun] = other.beginPeriod()
    const asked = other.advance(500).filter(({ kind }) => kind === PING_REQ)
    const helpers = asked.map(({ to }) => to)
    other.hear(helpers[0] as number, NACK, { ...EMPTY, ping: bodyOf(begun as Outgoing).ping })
    other.advance(1000)
    expect(other.state.score).toBe(helpers.length - 1)
  })

  test('is slower after a refutation', () => {
    const one = member(2, MEMBERLIST)
    one.hear(1, GOSSIP, { ...EMPTY, updates: [accusationUpdate('suspect', 0, 7, 2)] })
    expect(one.state.score).toBe(1)
    expect(one.state.incarnations[0]).toBe(8)
    expect([...one.state.notes[1]]).toEqual([1, 0, 0])
  })
})

describe('a helper', () => {
  const asked = (target: number): SwimBody => ({ ...EMPTY, ping: 77, target, nack: true })

  test('pings on request, and forwards the ack with the requester’s sequence number', () => {
    const one = member(3)
    const [ping] = one.hear(2, PING_REQ, asked(3))
    expect([ping?.to, ping?.kind]).toEqual([3, PING])
    const [ack] = one.hear(3, ACK, { ...EMPTY, ping: bodyOf(ping as Outgoing).ping })
    expect([ack?.to, ack?.kind, bodyOf(ack as Outgoing).ping]).toEqual([2, ACK, 77])
    // It is forwarded only once.
    expect(one.hear(3, ACK, { ...EMPTY, ping: bodyOf(ping as Outgoing).ping })).toEqual([])
  })

  test('sends a nack after 80 % of the timeout in the paper, and after all of it in memberlist', () => {
    for (const [dialect, wait] of [
      ['paper', 400],
      ['memberlist', 500],
    ] as const) {
      const one = member(3, { dialect, awareness: true })
      one.hear(2, PING_REQ, asked(3))
      expect(one.advance(wait - 1)).toEqual([])
      const [nack, ...more] = one.advance(wait)
      expect([nack?.to, nack?.kind, more]).toEqual([2, NACK, []])
    }
  })

  test('forwards a late ack in the paper, but not in memberlist', () => {
    for (const [dialect, passed] of [
      ['paper', 1],
      ['memberlist', 0],
    ] as const) {
      const one = member(3, { dialect })
      const [ping] = one.hear(2, PING_REQ, asked(3))
      one.advance(700)
      expect(one.hear(3, ACK, { ...EMPTY, ping: bodyOf(ping as Outgoing).ping })).toHaveLength(passed)
    }
  })
})

test('a helper sends its nack when the time is up, and not before', () => {
  const one = member(3, MEMBERLIST)
  one.hear(2, PING_REQ, { ...EMPTY, ping: 9, target: 1, nack: true })
  const nacksAt = (tick: number) =>
    sendNacks(one.state, one.settings, { ...one.env, tick }).map(({ to }) => to)
  expect([499, 500].map(nacksAt)).toEqual([[], [2]])
})

describe('in the paper', () => {
  test('no ping uses a stream, whatever the settings', () => {
    const member = memberOf({ nodes: 3, params: { acquainted: true, tcpPing: true } })
    member.beginPeriod()
    expect(member.advance(500).map(({ kind }) => kind)).toEqual([PING_REQ])
  })

  test('a member paused for its whole probe sends no ping-req and misses no nack', () => {
    const member = memberOf({ nodes: 3, params: { acquainted: true, awareness: true } })
    member.beginPeriod()
    expect(swim.onTick(member.state, { ...member.env, tick: 1000 })).toEqual([])
    expect(member.state.notes[HEALTH][0]).toBe(1)
  })

  test('a new process is not blamed for a ping that its predecessor left unanswered', () => {
    const member = memberOf({ nodes: 2 })
    knows(member, 1, 5)
    member.beginPeriod()
    knows(member, 1, 0)
    member.advance(1000)
    expect(member.state.statuses[1]).toBe(ALIVE)
  })
})
