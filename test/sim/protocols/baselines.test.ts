/** The baseline protocols (all-to-all, ring and central): behaviour and message cost. */
import { describe, expect, test } from 'vitest'
import { ABSENT, DEAD, LIVE, STALE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { allToAll } from '../../../src/sim/protocols/all-to-all.ts'
import { central } from '../../../src/sim/protocols/central.ts'
import { type RingState, ring } from '../../../src/sim/protocols/ring.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import { detectionCountsOf } from '../../../src/sim/trace/queries/detection.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { endTick, hear, play, scenarioOf, traceOf } from '../../support/play.ts'
import { watch } from '../../support/watch.ts'

const NODES = 6
/** All nodes have exchanged hellos. */
const SETTLED_ROUND = 10

const kind = (
  protocol: { readonly messageKinds: readonly { readonly name: string }[] },
  name: string,
): number => protocol.messageKinds.findIndex((candidate) => candidate.name === name)
const list = (entries: Readonly<Record<number, number>>, length = NODES): Float64Array =>
  Float64Array.from({ length }, (_, member) => entries[member] ?? ABSENT)

/** Returns the number of messages in a failure-free round. */
function messagesOf(protocol: string, params = {}): number {
  const scenario = scenarioOf({ protocol, nodes: NODES, params })
  let count = 0
  hear(play(scenario, SETTLED_ROUND + 1).slice(SETTLED_ROUND), { send: () => count++ })
  return count
}

/**
 * Returns the others' beliefs about some members, the given number of rounds after these were killed
 * together.
 */
function beliefsAfter(
  protocol: string,
  killed: readonly number[],
  rounds: number,
  others: readonly number[],
): number[] {
  const at = SETTLED_ROUND * 10
  const actions = killed.map((node) => ({ at, kind: 'kill', node }))
  const scenario = scenarioOf({ protocol, nodes: NODES, params: { tFailMs: 1000 }, actions })
  const frame = emptyFrame(NODES)
  traceOf(scenario, play(scenario, SETTLED_ROUND + rounds)).seek(
    frame,
    endTick(scenario, SETTLED_ROUND + rounds),
  )
  return others.flatMap((observer) => killed.map((node) => frame.beliefs[observer * NODES + node] as number))
}

test('a ring monitors from the start, even if a node’s first round begins later', () => {
  const { env } = isolatedNode(ring, { nodes: 4, clockMs: 50_000, params: { tFailMs: 1000 } })
  const [late, soon] = [60_000, 50_500].map((nextRoundTick) => ring.start({ ...env, nextRoundTick }))
  expect([late?.wakeTick, late?.sendTick]).toEqual([51_001, 51_001])
  expect([soon?.wakeTick, soon?.sendTick]).toEqual([50_500, 50_500])
})

test('a failure-free round takes n(n − 1), n and 2(n − 1) messages', () => {
  expect(messagesOf('all-to-all')).toBe(NODES * (NODES - 1))
  expect(messagesOf('ring')).toBe(NODES)
  expect(messagesOf('central')).toBe(2 * (NODES - 1))
})

describe('all to all', () => {
  test('sends to everyone, and times heartbeats by the receiver’s clock', () => {
    const one = isolatedNode(allToAll, { nodes: 4, clockMs: 50_000, params: { tFailMs: 1000 } })
    expect(one.tick().map(({ to }) => to)).toEqual([1, 2, 3])
    one.hear(1, 0, list({ 1: 7 }, 4))
    expect([...one.state.beliefs]).toEqual([LIVE, LIVE, UNKNOWN, UNKNOWN])
    one.at(51_000, 1000)
    one.tick()
    expect(one.state.beliefs[1]).toBe(LIVE)
    one.at(51_001, 1000)
    one.tick()
    expect([one.state.beliefs[1], one.state.stamps[1]]).toEqual([STALE, 7])
    one.hear(1, 0, list({ 1: 8 }, 4))
    expect(one.state.beliefs[1]).toBe(LIVE)
  })

  test('marks a leaving member stale at once, unless its counter has grown since', () => {
    const beliefsOf = (before: number, farewell: number) => {
      const one = isolatedNode(allToAll, { nodes: 4, clockMs: 50_000, params: { tFailMs: 1000 } })
      one.hear(1, kind(allToAll, 'beat'), list({ 1: before }, 4))
      one.hear(1, kind(allToAll, 'farewell'), list({ 1: farewell }, 4))
      return one.state.beliefs[1]
    }
    expect([beliefsOf(7, 8), beliefsOf(7, 7), beliefsOf(8, 7)]).toEqual([STALE, STALE, LIVE])
  })

  test('wakes at a timeout, even in the middle of a round', () => {
    const one = isolatedNode(allToAll, { nodes: 4, clockMs: 50_000, params: { tFailMs: 1000 } })
    one.at(50_300, 1000)
    one.state.roundTick = 60_000
    one.hear(1, kind(allToAll, 'beat'), list({ 1: 7 }, 4))
    expect([one.state.wakeTick, one.state.sendTick]).toEqual([51_301, 60_000])
  })

  test('lets all nodes detect two failures at once', () =>
    expect(beliefsAfter('all-to-all', [2, 3], 7, [0, 1, 4, 5])).toEqual(Array(8).fill(STALE)))
})

describe('a ring of eight with k watchers', () => {
  /** Returns the killed nodes that some running node still believes live, long after they crashed together. */
  function missed(killed: readonly number[], params: object): number[] {
    const actions = killed.map((node) => ({ at: 100, kind: 'kill', node }))
    const scenario = scenarioOf({ protocol: 'ring', nodes: 8, params, actions })
    const frame = emptyFrame(8)
    traceOf(scenario, play(scenario, 40)).seek(frame, 400)
    return killed.filter((node) => detectionCountsOf(frame, node).believers > 0)
  }

  test('without repair detects any k simultaneous crashes', () => {
    for (let other = 1; other < 8; other++)
      expect(missed([0, other], { watchers: 2, repair: false })).toEqual([])
  })

  test.each([1, 2, 3])('misses the first of %i + 1 adjacent crashes, unless it is repaired', (watchers) => {
    const killed = [6, 7, 0, 1].slice(0, watchers + 1)
    expect(missed(killed, { watchers, repair: false })).toEqual([6])
    expect(missed(killed, { watchers, repair: true })).toEqual([])
  })

  test('sends kn heartbeats a round, and no more than all-to-all', () => {
    expect([3, 64].map((watchers) => messagesOf('ring', { watchers }))).toEqual([
      3 * NODES,
      NODES * (NODES - 1),
    ])
  })
})

describe('a ring', () => {
  const watchedBy = ({ state }: { readonly state: RingState }): number[] =>
    state.watched.map(({ member }) => member)

  test('detects adjacent failures one after the other', () => {
    expect(beliefsAfter('ring', [2, 3], 7, [0, 1, 4, 5])).toEqual([
      LIVE,
      DEAD,
      LIVE,
      DEAD,
      LIVE,
      DEAD,
      LIVE,
      DEAD,
    ])
    expect(beliefsAfter('ring', [2, 3], 13, [0, 1, 4, 5])).toEqual(Array(8).fill(DEAD))
  })

  test('sends to the next live member and monitors the previous one', () => {
    const one = isolatedNode(ring, { nodes: 4, self: 1, clockMs: 50_000, params: { tFailMs: 1000 } })
    expect(one.tick().map((message) => [message.to, message.kind])).toEqual(
      [0, 2, 3].map((to) => [to, kind(ring, 'hello')]),
    )
    one.at(50_250, 250)
    expect(one.tick()).toMatchObject([{ to: 2, kind: kind(ring, 'beat') }])
    expect(watchedBy(one)).toEqual([0])
    one.state.roundTick = 51_250
    one.at(51_000, 250)
    expect(one.tick(), 'it has just been silent for as long as it may be').toEqual([])
    one.at(51_001, 250)
    expect(one.tick().map((message) => [message.to, message.kind])).toEqual(
      [0, 2, 3].map((to) => [to, kind(ring, 'gone')]),
    )
    expect([one.state.beliefs[0], ...watchedBy(one)]).toEqual([DEAD, 3])
  })

  test('revives a dead member on its heartbeat, and announces that if it is the successor', () => {
    const one = isolatedNode(ring, { nodes: 4, self: 1, clockMs: 50_000, params: { tFailMs: 1000 } })
    one.at(51_001, 250)
    one.state.roundTick = 51_250
    one.tick()
    expect(one.hear(0, kind(ring, 'beat'), list({ 0: 9 }, 8)).map((message) => message.kind)).toEqual(
      Array(3).fill(kind(ring, 'back')),
    )
    expect([one.state.beliefs[0], ...watchedBy(one)]).toEqual([LIVE, 0])
  })

  test('lets the accused send a hello, and answers a hello with the dead', () => {
    const accused = isolatedNode(ring, { nodes: 4, self: 2, clockMs: 50_000 })
    accused.tick()
    accused.hear(
      3,
      kind(ring, 'gone'),
      Float64Array.of(ABSENT, ABSENT, 50_001, ABSENT, ABSENT, ABSENT, 1, ABSENT),
    )
    accused.hear(
      1,
      kind(ring, 'back'),
      Float64Array.of(ABSENT, ABSENT, 50_001, ABSENT, ABSENT, ABSENT, 1, ABSENT),
    )
    accused.at(50_250, 250)
    expect(accused.tick().map((message) => message.kind)).toEqual(Array(3).fill(kind(ring, 'hello')))
    // Node 2 is dead to node 3, so node 3 is the successor of node 1.
    const successor = isolatedNode(ring, { nodes: 4, self: 3, clockMs: 50_000, params: { tFailMs: 1000 } })
    successor.at(51_001, 250)
    successor.state.roundTick = 51_250
    successor.tick()
    expect(successor.hear(1, kind(ring, 'hello'), list({ 1: 9 }, 8))).toMatchObject([
      { to: 1, kind: kind(ring, 'gone') },
    ])
  })

  test('with one member left neither sends nor monitors', () => {
    const one = isolatedNode(ring, { nodes: 3, self: 0, clockMs: 50_000 })
    one.tick()
    const gone = Float64Array.of(ABSENT, 5, 5, ABSENT, 1, 1)
    one.hear(1, kind(ring, 'gone'), gone)
    expect([watchedBy(one), one.state.deadlineMs]).toEqual([[], Number.POSITIVE_INFINITY])
    one.at(50_250, 250)
    expect(one.tick()).toEqual([])
    one.hear(1, kind(ring, 'beat'), list({ 1: 6 }, 6))
    expect(watchedBy(one)).toEqual([1])
  })

  test('takes eight bytes per mentioned member, and mentions no others', () => {
    const one = isolatedNode(ring, { nodes: 4, self: 0, clockMs: 50_000 })
    const [hello] = one.tick()
    expect(hello).toMatchObject({ bytes: 8, body: { length: 8 } })
    for (const member of [1, 2]) one.state.beliefs[member] = DEAD
    const [gone] = one.hear(3, kind(ring, 'hello'), list({ 3: 9 }, 8))
    expect(gone).toMatchObject({
      bytes: 16,
      body: Float64Array.of(ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, 1, 1, ABSENT),
    })
    one.state.beliefs.fill(LIVE)
    expect(one.hear(3, kind(ring, 'hello'), list({ 3: 10 }, 8)), 'no node is dead').toEqual([])
  })

  test('gives a new predecessor a full timeout, and does not extend an unchanged one’s', () => {
    const one = isolatedNode(ring, { nodes: 4, self: 2, clockMs: 50_000, params: { tFailMs: 1000 } })
    const deadlineAfter = (clockMs: number, from: number, name: string, body: Float64Array) => {
      one.at(clockMs, 1000)
      one.hear(from, kind(ring, name), body)
      return [...watchedBy(one), one.state.deadlineMs]
    }
    expect(deadlineAfter(50_100, 1, 'beat', list({ 1: 5 }, 8))).toEqual([1, 51_100])
    expect(deadlineAfter(50_200, 0, 'beat', list({ 0: 5 }, 8)), 'it does not watch node 0').toEqual([
      1, 51_100,
    ])
    expect(deadlineAfter(50_300, 1, 'beat', list({ 1: 5 }, 8)), 'it has not counted on').toEqual([1, 51_100])
    const accused = Float64Array.of(ABSENT, 6, ABSENT, ABSENT, ABSENT, 1, ABSENT, ABSENT)
    one.state.roundTick = 60_000
    expect(deadlineAfter(50_400, 3, 'gone', accused)).toEqual([0, 51_400])
    expect(one.state.wakeTick, 'and wakes when that is over').toBe(51_401)
  })

  test('leaves announcing a returned member to its successor', () => {
    const one = isolatedNode(ring, { nodes: 4, self: 2, clockMs: 50_000 })
    one.state.beliefs[0] = DEAD
    expect(one.hear(0, kind(ring, 'beat'), list({ 0: 5 }, 8)), 'node 1 speaks').toEqual([])
    expect(one.state.beliefs[0]).toBe(LIVE)
    expect(one.hear(1, kind(ring, 'beat'), list({ 1: 5 }, 8)), 'it was not dead').toEqual([])
  })

  test('rejects a counter too far ahead of its clock', () => {
    const params = { maxFutureMs: 500 }
    const one = isolatedNode(ring, { nodes: 4, self: 2, clockMs: 50_000, params })
    const listFrom = (from: number, count: number) => {
      one.hear(from, kind(ring, 'beat'), list({ [from]: count }, 8))
      return one.state.stamps[from]
    }
    expect([listFrom(1, 50_501), listFrom(1, 50_500)]).toEqual([ABSENT, 50_500])
    const afterGossip = (count: number) => {
      one.hear(
        1,
        kind(ring, 'gone'),
        Float64Array.of(count, ABSENT, ABSENT, ABSENT, 1, ABSENT, ABSENT, ABSENT),
      )
      return one.state.beliefs[0]
    }
    expect([afterGossip(50_501), afterGossip(50_500)]).toEqual([LIVE, DEAD])
  })

  test('restarted with memory sends a hello and gives its predecessor a full timeout', () => {
    const one = isolatedNode(ring, { nodes: 4, self: 1, clockMs: 50_000, params: { tFailMs: 1000 } })
    one.tick()
    one.at(90_000, 5000)
    const state = ring.resume?.(one.state, one.env)
    expect(state).toMatchObject({
      watched: [{ member: 0, deadlineMs: 91_000 }],
      deadlineMs: 91_000,
      wakeTick: 91_001,
      sendTick: 91_001,
    })
    one.at(95_000, 5000)
    one.state.deadlineMs = 99_000
    expect(one.tick().map((message) => message.kind)).toEqual(Array(3).fill(kind(ring, 'hello')))
  })

  test('keeps the update with the higher counter, and dead on a tie', () => {
    const one = isolatedNode(ring, { nodes: 4, self: 0, clockMs: 50_000 })
    const send = (name: string, count: number): number => {
      one.hear(3, kind(ring, name), Float64Array.of(ABSENT, ABSENT, count, ABSENT, ABSENT, ABSENT, 1, ABSENT))
      return one.state.beliefs[2] as number
    }
    expect([send('gone', 5), send('back', 5), send('back', 6), send('gone', 5), send('gone', 6)]).toEqual([
      DEAD,
      DEAD,
      LIVE,
      LIVE,
      DEAD,
    ])
    expect(one.state.beliefs[1], 'which no node mentioned').toBe(LIVE)
  })
})

describe('a central monitor', () => {
  test('detects every failure but its own', () => {
    expect(beliefsAfter('central', [2, 3], 9, [0, 1, 4, 5])).toEqual(Array(8).fill(DEAD))
    expect(beliefsAfter('central', [0], 200, [1, 2, 3, 4, 5])).toEqual(Array(5).fill(LIVE))
  })

  test('leaves failures after its own undetected', () => {
    const at = SETTLED_ROUND * 10
    const actions = [
      { at, kind: 'kill', node: 0 },
      { at: at + 50, kind: 'kill', node: 4 },
    ]
    const scenario = scenarioOf({ protocol: 'central', nodes: NODES, actions })
    const frame = emptyFrame(NODES)
    traceOf(scenario, play(scenario, 200)).seek(frame, endTick(scenario, 200))
    for (const observer of [1, 2, 3, 5]) expect(frame.beliefs[observer * NODES + 4]).toBe(LIVE)
  })

  test('replies to each caller with its list, and alone declares members dead', () => {
    const monitor = isolatedNode(central, { nodes: 3, clockMs: 50_000, params: { tFailMs: 1000 } })
    expect(monitor.tick()).toEqual([])
    expect(monitor.hear(1, kind(central, 'request'), list({ 1: 7 }, 3))).toMatchObject([
      { to: 1, kind: kind(central, 'reply'), body: Float64Array.of(50_001, 7, ABSENT, LIVE, LIVE, UNKNOWN) },
    ])
    monitor.at(51_001, 1000)
    monitor.tick()
    expect(monitor.state.beliefs[1]).toBe(DEAD)
    const other = isolatedNode(central, { nodes: 3, self: 2, clockMs: 50_000, params: { tFailMs: 1000 } })
    expect(other.tick()).toMatchObject([{ to: 0, kind: kind(central, 'request') }])
    other.hear(0, kind(central, 'reply'), Float64Array.of(9, 7, 3, LIVE, LIVE, DEAD))
    other.at(90_000, 1000)
    other.tick()
    expect([...other.state.beliefs]).toEqual([LIVE, LIVE, LIVE])
  })

  test('declares a member that has never called dead once more than T_fail has passed since its start', () => {
    const beliefAt = (clockMs: number) => {
      const monitor = isolatedNode(central, { nodes: 3, clockMs: 50_000, params: { tFailMs: 1000 } })
      monitor.at(clockMs, 1000)
      monitor.tick()
      return monitor.state.beliefs[1]
    }
    expect([51_000, 51_001].map(beliefAt)).toEqual([UNKNOWN, DEAD])
  })

  test('replies with nine bytes per known member, and declares a leaving member dead', () => {
    const monitor = isolatedNode(central, { nodes: 4, clockMs: 50_000 })
    const [first] = monitor.hear(1, kind(central, 'request'), list({ 1: 7 }, 4))
    const [second] = monitor.hear(2, kind(central, 'request'), list({ 2: 7 }, 4))
    expect([first?.bytes, second?.bytes]).toEqual([18, 27])
    monitor.hear(2, kind(central, 'farewell'), list({ 2: 6 }, 4))
    monitor.hear(1, kind(central, 'farewell'), list({ 1: 8 }, 4))
    expect([...monitor.state.beliefs], 'node 2 has begun anew since').toEqual([LIVE, DEAD, LIVE, UNKNOWN])
  })

  test('wakes at a timeout, and increments its own heartbeat only in rounds', () => {
    const monitor = isolatedNode(central, { nodes: 3, clockMs: 50_000, params: { tFailMs: 1000 } })
    monitor.at(50_000, 10_000)
    monitor.tick()
    monitor.at(50_300, 10_000)
    monitor.hear(1, kind(central, 'request'), list({ 1: 7 }, 3))
    expect(monitor.state.wakeTick).toBe(51_301)
    const own = monitor.state.stamps[0]
    monitor.at(51_301, 10_000)
    monitor.tick()
    expect([monitor.state.beliefs[1], monitor.state.stamps[0]]).toEqual([DEAD, own])
  })

  test('is notified by leaving members, and itself leaves silently', () => {
    const [monitor, other] = [0, 2].map((self) => isolatedNode(central, { nodes: 3, self, clockMs: 50_000 }))
    if (!monitor || !other) throw new Error('there are two')
    expect(central.onLeave?.(monitor.state, monitor.env)).toEqual([])
    expect(central.onLeave?.(other.state, other.env)).toMatchObject([{ to: 0, bytes: 8 }])
  })

  test('overrides every entry but the receiver’s own and those with a newer counter', () => {
    const one = isolatedNode(central, { nodes: 4, self: 2, clockMs: 50_000 })
    const own = one.state.stamps[2]
    one.hear(0, kind(central, 'reply'), Float64Array.of(9, 7, 99_999, ABSENT, LIVE, LIVE, DEAD, DEAD))
    expect([...one.state.beliefs], 'node 3 has never called').toEqual([LIVE, LIVE, LIVE, DEAD])
    expect(one.state.stamps[2]).toBe(own)
    one.hear(0, kind(central, 'reply'), Float64Array.of(9, 6, ABSENT, ABSENT, LIVE, DEAD, LIVE, LIVE))
    expect([one.state.beliefs[1], one.state.stamps[1], one.state.beliefs[3]]).toEqual([LIVE, 7, DEAD])
  })

  test('has a reordered, older list ignored', () => {
    const one = isolatedNode(central, { nodes: 3, self: 2, clockMs: 50_000 })
    one.hear(0, kind(central, 'reply'), Float64Array.of(9, 7, ABSENT, LIVE, DEAD, UNKNOWN))
    one.hear(0, kind(central, 'reply'), Float64Array.of(8, 7, ABSENT, LIVE, LIVE, UNKNOWN))
    expect(one.state.beliefs[1]).toBe(DEAD)
    one.hear(0, kind(central, 'reply'), Float64Array.of(9, 8, ABSENT, LIVE, LIVE, UNKNOWN))
    expect(one.state.beliefs[1], 'of two from one round the later counts').toBe(LIVE)
    one.hear(0, kind(central, 'reply'), Float64Array.of(10, 8, ABSENT, LIVE, DEAD, UNKNOWN))
    expect(one.state.beliefs[1]).toBe(DEAD)
  })
})

test('a node cut off from a ring stays isolated until an operator rejoins it', () => {
  const cut = { at: 200, kind: 'partition', members: '2', forTicks: 300 }
  const join = { at: 600, kind: 'join', node: 2, through: 0, running: true }
  const areTogether = (actions: readonly object[]): boolean =>
    watch(scenarioOf({ protocol: 'ring', nodes: NODES, actions }), 90)
      .at(90)
      .beliefs.every((belief) => belief === LIVE)
  expect([areTogether([cut]), areTogether([cut, join])]).toEqual([false, true])
})
