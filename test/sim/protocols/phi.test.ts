import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE, STALE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { REMOVAL } from '../../../src/sim/protocols/phi/messages.ts'
import type { PhiState } from '../../../src/sim/protocols/phi/state.ts'
import { phi } from '../../../src/sim/protocols/phi.ts'
import { type IsolatedNode, type IsolatedNodeOptions, isolatedNode } from '../../support/isolated-node.ts'

const [LIST, REQUEST, REPLY, BEAT, ECHO_REPLY, FAREWELL] = [
  'push',
  'request',
  'reply',
  'beat',
  'echo-reply',
  'farewell',
].map((name) => phi.messageKinds.findIndex((kind) => kind.name === name)) as [
  number,
  number,
  number,
  number,
  number,
  number,
]

/** Node 0 of four, at 100 s of its clock. */
const node = (options: Partial<IsolatedNodeOptions> = {}): IsolatedNode<PhiState, typeof phi.parameters> =>
  isolatedNode(phi, { nodes: 4, clockMs: 100_000, ...options })

const list = (entries: Readonly<Record<number, number>>): Float64Array =>
  Float64Array.from({ length: 4 }, (_, member) => entries[member] ?? ABSENT)

/** Delivers one message per second that increments member 1's counter, and lets the node run its check. */
function receiveAtSeconds(one: IsolatedNode<PhiState>, seconds: number, kind = LIST): void {
  for (let second = 0; second < seconds; second++) {
    one.at(one.env.clockMs + 1000, 1000)
    const canReply = one.hear(1, kind, list({ 1: 1000 + one.env.clockMs / 1000 }))
    if (canReply.length > 0) one.hear(1, ECHO_REPLY, list({}))
    one.tick()
  }
}

/** Returns the seconds of silence until the member is convicted, checking once per second. */
function secondsUntilGone(one: IsolatedNode<PhiState>): number {
  for (let seconds = 1; seconds < 1000; seconds++) {
    one.at(one.env.clockMs + 1000, 1000)
    one.tick()
    if (one.state.beliefs[1] === STALE) return seconds
  }
  return Number.POSITIVE_INFINITY
}

describe('a steady member that falls silent', () => {
  test('is convicted at the time that its form defines, checked once per round', () => {
    for (const [form, seconds] of [
      ['pekko', 5],
      ['cassandra', 19],
    ] as const) {
      const one = node({ params: { form, roundMs: 1000 } })
      receiveAtSeconds(one, 200)
      expect(one.state.beliefs[1]).toBe(LIVE)
      expect(secondsUntilGone(one), form).toBe(seconds)
    }
    const smoothed = node({ params: { form: 'chitchat', roundMs: 1000 } })
    receiveAtSeconds(smoothed, 201)
    // A hundred intervals of a second and five of five make a mean of 1.19 s.
    expect(secondsUntilGone(smoothed)).toBe(10)
  })

  test('is live again at its next heartbeat', () => {
    const one = node({ params: { roundMs: 1000 } })
    receiveAtSeconds(one, 20)
    secondsUntilGone(one)
    one.hear(2, LIST, list({ 1: 5000 }))
    expect(one.state.beliefs[1]).toBe(LIVE)
  })

  test('is never forgotten, and is still gossiped', () => {
    const one = node({ params: { roundMs: 1000, exchange: 'push' }, seeds: [2] })
    receiveAtSeconds(one, 20)
    one.at(10_000_000)
    expect(one.tick()[0]).toMatchObject({ kind: LIST, bytes: 16 })
    expect(one.state.stamps[1]).not.toBe(ABSENT)
  })
})

describe('a counter', () => {
  test('counts only when it grows', () => {
    const one = node()
    one.hear(1, LIST, list({ 1: 7 }))
    one.at(101_000)
    one.hear(2, LIST, list({ 1: 7, 2: 3 }))
    expect(one.state.arrivals[1]?.lastMs).toBe(100_000)
    one.hear(2, LIST, list({ 1: 8 }))
    expect(one.state.arrivals[1]?.lastMs).toBe(101_000)
    expect([...one.state.stamps]).toEqual([100_000, 8, 3, ABSENT])
  })

  test('starts at the clock’s reading and counts up from there', () => {
    const one = node()
    one.tick()
    expect(one.state.stamps[0]).toBe(100_001)
    one.hear(1, LIST, list({ 0: 500_000 }))
    expect(one.state.stamps[0]).toBe(100_001)
  })
})

describe('a node’s notes', () => {
  test('hold the mean and sd of the intervals in µs, updated at once', () => {
    const one = node({ params: { roundMs: 1000, window: 2 } })
    one.hear(1, LIST, list({ 1: 1 }))
    expect(one.state.notes.map((values) => values[1])).toEqual([1_000_000, 250_000])
    one.at(101_000)
    one.hear(1, LIST, list({ 1: 2 }))
    one.at(101_900)
    one.hear(1, LIST, list({ 1: 3 }))
    expect(one.state.notes.map((values) => values[1])).toEqual([950_000, 50_000])
  })
})

describe('direct heartbeats', () => {
  const params = { carrier: 'direct', monitors: 0, exchange: 'push', roundMs: 1000 }

  test('go to every known member, alongside the membership gossip', () => {
    const one = node({ params })
    one.hear(1, BEAT, list({ 1: 1 }))
    one.hear(2, BEAT, list({ 2: 1 }))
    const sent = one.tick()
    expect(sent.filter(({ kind }) => kind === BEAT).map(({ to }) => to)).toEqual([1, 2])
    expect(sent.filter(({ kind }) => kind === LIST)).toHaveLength(1)
    expect(sent.find(({ kind }) => kind === BEAT)?.body).toEqual(list({ 0: 100_001 }))
  })

  test('are the only arrivals; gossip only introduces members', () => {
    const one = node({ params })
    one.hear(1, LIST, list({ 2: 5 }))
    expect([one.state.beliefs[2], one.state.arrivals[2]?.lastMs]).toEqual([LIVE, 100_000])
    one.at(101_000)
    one.hear(1, LIST, list({ 2: 6 }))
    expect(one.state.arrivals[2]?.lastMs).toBe(100_000)
    one.hear(2, BEAT, list({ 2: 6 }))
    expect(one.state.arrivals[2]?.lastMs).toBe(101_000)
  })
})

test('gossip gets a reply only in push-pull', () => {
  const asked = node({ params: { exchange: 'push-pull' } })
  expect(asked.hear(1, REQUEST, list({ 1: 1 }))).toMatchObject([{ to: 1, kind: REPLY, bytes: 16 }])
  expect(asked.hear(1, REPLY, list({ 1: 2 }))).toEqual([])
  expect(phi.canReply(node({ params: { exchange: 'push' } }).env.params)).toBe(false)
})

describe('in the forms of Cassandra and Pekko', () => {
  test.each(['cassandra', 'pekko'])(
    '%s: a node that was itself paused convicts no one for a while',
    (form) => {
      const one = node({ params: { form, roundMs: 1000 } })
      receiveAtSeconds(one, 200)
      one.at(one.env.clockMs + 60_000)
      one.tick()
      expect(one.state.beliefs[1]).toBe(LIVE)
      one.at(one.env.clockMs + 4000)
      one.tick()
      expect(one.state.beliefs[1]).toBe(LIVE)
      one.at(one.env.clockMs + 1000)
      one.tick()
      expect(one.state.beliefs[1]).toBe(STALE)
      const rash = node({ params: { form: 'chitchat', roundMs: 1000 } })
      receiveAtSeconds(rash, 20)
      rash.at(rash.env.clockMs + 60_000)
      rash.tick()
      expect(rash.state.beliefs[1]).toBe(STALE)
    },
  )

  test.each(['cassandra', 'pekko'])('%s: a leaving member is down at once, and stays down', (form) => {
    const one = node({ params: { form, roundMs: 1000 } })
    receiveAtSeconds(one, 20)
    one.hear(1, FAREWELL, list({ 1: 5000 }))
    one.hear(2, LIST, list({ 1: 4999 }))
    one.at(one.env.clockMs + 1000)
    one.tick()
    expect(one.state.beliefs[1]).toBe(STALE)
  })
})

describe('a process restarted with memory', () => {
  const AWAY_MS = 60_000
  const again = (form: string) => {
    const one = node({ params: { form, roundMs: 1000 } })
    receiveAtSeconds(one, 200)
    return one
  }
  const resume = (one: IsolatedNode<PhiState, typeof phi.parameters>) => {
    one.at(one.env.clockMs + AWAY_MS, 1000)
    phi.resume?.(one.state, one.env)
  }

  test.each(['pekko', 'chitchat'])('%s: does not count its downtime as silence of other members', (form) => {
    const [away, there] = [again(form), again(form)]
    resume(away)
    expect(secondsUntilGone(away)).toBe(secondsUntilGone(there))
    expect(secondsUntilGone(there)).toBeLessThan(60)
  })

  test('does not count the downtime towards how long others have been dead', () => {
    const one = again('pekko')
    one.state.goneMs[2] = 100_000
    one.state.removedMs[3] = 150_000
    resume(one)
    expect([...one.state.goneMs]).toEqual([ABSENT, ABSENT, 100_000 + AWAY_MS, ABSENT])
    expect([...one.state.removedMs]).toEqual([ABSENT, ABSENT, ABSENT, 150_000 + AWAY_MS])
  })

  test('has a higher counter and restarts its rounds', () => {
    const one = again('pekko')
    resume(one)
    expect(one.state.stamps[0]).toBe(one.env.clockMs)
    expect(one.state).toMatchObject({ roundTick: one.env.clockMs + 1000, checkedMs: one.env.clockMs })
    one.state.stamps[0] = 10 * one.env.clockMs
    const before = one.state.stamps[0]
    resume(one)
    expect(one.state.stamps[0]).toBe(before)
  })

  test('Cassandra: believes only itself live until members answer an echo', () => {
    const one = again('cassandra')
    expect(one.state.beliefs[1]).toBe(LIVE)
    resume(one)
    expect([...one.state.beliefs]).toEqual([LIVE, UNKNOWN, UNKNOWN, UNKNOWN])
  })
})

describe('in the form of Cassandra', () => {
  test('a member is live only after answering an echo', () => {
    const one = node({ params: { form: 'cassandra' } })
    const [echo] = one.hear(2, LIST, list({ 1: 7 }))
    expect([echo?.to, one.state.beliefs[1]]).toEqual([1, UNKNOWN])
    one.hear(1, ECHO_REPLY, list({}))
    expect(one.state.beliefs[1]).toBe(LIVE)
  })

  test('a counter more than a year ahead is rejected, unless the member is unknown', () => {
    const one = node({ params: { form: 'cassandra' } })
    const newest = one.env.clockMs + 365 * 24 * 3600 * 1000
    const stamps = () => [1, 2, 3].map((member) => one.state.stamps[member])
    one.hear(1, LIST, list({ 1: 5, 2: 5, 3: newest + 1 }))
    one.hear(1, LIST, list({ 1: newest + 1, 2: newest, 3: newest + 2 }))
    expect(stamps()).toEqual([5, newest, newest + 1])
  })
})

test('a tombstone more than a year ahead, or for the node itself, is rejected', () => {
  const one = node({ params: { form: 'cassandra' } })
  const newest = one.env.clockMs + 365 * 24 * 3600 * 1000
  one.hear(1, REMOVAL, list({ 0: 5, 1: newest, 2: newest + 1 }))
  expect([...one.state.removals]).toEqual([ABSENT, newest, ABSENT, ABSENT])
})

describe('in the form of chitchat', () => {
  test('a member is live only after an interval between two heartbeats', () => {
    const one = node({ params: { form: 'chitchat', roundMs: 1000 } })
    const beliefs = [7, 8, 9].map((count) => {
      one.at(one.env.clockMs + 1000)
      one.hear(1, LIST, list({ 1: count }))
      return one.state.beliefs[1]
    })
    expect(beliefs).toEqual([STALE, STALE, LIVE])
    expect(one.state.beliefs[2]).toBe(UNKNOWN)
  })
})

test('the more failed members there are, the likelier a round contacts one', () => {
  const one = node({ params: { roundMs: 1000, exchange: 'push' }, seeds: [2] })
  receiveAtSeconds(one, 20)
  secondsUntilGone(one)
  // One of two is down and no other member is live, so it is contacted every second round.
  let called = 0
  for (let round = 0; round < 1000; round++) {
    one.at(one.env.clockMs + 1000)
    called += one.tick().filter(({ to }) => to === 1).length
  }
  expect(Math.abs(called - 500)).toBeLessThan(80)
})

test('Cassandra needs one-round intervals to be recorded, and replies even in push mode', () => {
  const under = (maxIntervalMs: number) =>
    isolatedNode(phi, { nodes: 1, params: { form: 'cassandra', exchange: 'push', maxIntervalMs } }).env.params
  expect([249, 250].map((ms) => phi.checkTiming?.(under(ms))?.code)).toEqual([
    'intervals-too-long',
    undefined,
  ])
  expect(phi.canReply(under(250))).toBe(true)
})

test('an earlier process’s leave message does not affect the next', () => {
  const node = isolatedNode(phi, { nodes: 2 })
  node.hear(1, LIST, Float64Array.of(ABSENT, 9))
  node.hear(1, FAREWELL, Float64Array.of(ABSENT, 8))
  expect(node.state.beliefs[1]).toBe(LIVE)
})
