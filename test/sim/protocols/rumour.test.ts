import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE } from '../../../src/sim/core/members/belief.ts'
import type { Outgoing } from '../../../src/sim/core/protocol.ts'
import { NEVER } from '../../../src/sim/core/time/clock.ts'
import {
  INFECTIVE,
  LOST_INTEREST,
  type RumourState,
  rumour,
  SUSCEPTIBLE,
} from '../../../src/sim/protocols/rumour.ts'
import { type IsolatedNode, type IsolatedNodeOptions, isolatedNode } from '../../support/isolated-node.ts'

const [RUMOUR, REQUEST, NEWS, KNOWN] = ['rumour', 'request', 'news', 'known'].map((name) =>
  rumour.messageKinds.findIndex((kind) => kind.name === name),
) as [number, number, number, number]

/** A round is ten ticks of 1 ms each, and the node is at the start of one. */
const ROUND = 10

function node(
  params: Record<string, unknown>,
  options: Partial<IsolatedNodeOptions> = {},
): IsolatedNode<RumourState, typeof rumour.parameters> {
  const one = isolatedNode(rumour, {
    nodes: 5,
    self: 1,
    clockMs: 100,
    params: { ticksPerRound: ROUND, ...params },
    ...options,
  })
  one.at(100, ROUND)
  return one
}

/** Begins a round at the given tick. */
function begin(one: IsolatedNode<RumourState>, tick: number): readonly Outgoing[] {
  one.at(tick, ROUND)
  return one.tick()
}

/** Goes to a later tick of the same round. */
const within = (one: IsolatedNode<RumourState>, tick: number): void => one.at(tick, ROUND - (tick % ROUND))

const body = Float64Array.of(1)
const kinds = (sent: readonly Outgoing[]): number[] => sent.map(({ kind }) => kind)

describe('a node that receives the rumour', () => {
  test('spreads it from the next round on', () => {
    const one = node({ exchange: 'push' })
    expect(one.state.wakeTick).toBe(NEVER)
    within(one, 103)
    one.hear(2, RUMOUR, body)
    expect([one.state.phase, one.state.wakeTick]).toEqual([INFECTIVE, 110])
    expect(begin(one, 110)).toMatchObject([{ kind: RUMOUR, body }])
    const asked = node({ exchange: 'pull' })
    within(asked, 103)
    asked.hear(2, RUMOUR, body)
    expect(asked.hear(3, REQUEST, null)).toEqual([])
    begin(asked, 110)
    expect(kinds(asked.hear(3, REQUEST, null))).toEqual([RUMOUR])
  })

  test('reports whether it knew it at the round’s start, so two simultaneous contacts are both useful', () => {
    const one = node({ exchange: 'push' })
    within(one, 103)
    expect(kinds(one.hear(2, RUMOUR, body))).toEqual([NEWS])
    within(one, 104)
    expect(kinds(one.hear(3, RUMOUR, body))).toEqual([NEWS])
    begin(one, 110)
    within(one, 111)
    expect(kinds(one.hear(4, RUMOUR, body))).toEqual([KNOWN])
    const blind = node({ exchange: 'push', feedback: false })
    expect(blind.hear(2, RUMOUR, body)).toEqual([])
  })

  test('knew it all along if it is the origin', () => {
    const one = node({ exchange: 'push' }, { self: 0, clockMs: 0 })
    expect(one.state.phase).toBe(INFECTIVE)
    within(one, 1)
    expect(kinds(one.hear(2, RUMOUR, body))).toEqual([KNOWN])
  })
})

describe('interest', () => {
  /** A node that is spreading the rumour and has just begun a round. */
  function teller(params: Record<string, unknown>): IsolatedNode<RumourState> {
    const one = node({ exchange: 'push', ...params })
    one.hear(2, RUMOUR, body)
    begin(one, 110)
    return one
  }

  test('is lost after k useless contacts in a row', () => {
    const one = teller({ k: 3 })
    const misses = [KNOWN, KNOWN, NEWS, KNOWN, KNOWN, KNOWN].map((kind, i) => {
      one.hear(3, kind, null)
      begin(one, 120 + i * ROUND)
      return one.state.misses
    })
    expect(misses).toEqual([1, 2, 0, 1, 2, 3])
    expect([one.state.phase, one.state.wakeTick, one.state.told]).toEqual([LOST_INTEREST, NEVER, 6])
  })

  test('is evaluated per round, and one useful contact is enough', () => {
    const one = teller({ exchange: 'pull', k: 1 })
    for (const kind of [KNOWN, NEWS, KNOWN]) one.hear(3, kind, null)
    begin(one, 120)
    expect([one.state.phase, one.state.misses]).toEqual([INFECTIVE, 0])
    for (const kind of [KNOWN, KNOWN]) one.hear(3, kind, null)
    begin(one, 130)
    expect([one.state.phase, one.state.misses]).toEqual([LOST_INTEREST, 1])
  })

  test('is not evaluated in a round without contacts', () => {
    const one = teller({ exchange: 'pull', k: 1 })
    begin(one, 120)
    expect(one.state.phase).toBe(INFECTIVE)
  })

  test('is lost after k contacts without feedback, whatever their outcome', () => {
    const one = teller({ feedback: false, k: 2 })
    begin(one, 120)
    expect(one.state.phase).toBe(INFECTIVE)
    begin(one, 130)
    expect(one.state.phase).toBe(LOST_INTEREST)
  })

  test('is lost with probability 1/k per useless contact with a coin', () => {
    let lost = 0
    for (let trial = 0; trial < 900; trial++) {
      const one = node({ exchange: 'push', interest: 'coin', k: 3 })
      one.hear(2, RUMOUR, body)
      begin(one, 1000 + trial * 100)
      one.hear(3, KNOWN, null)
      begin(one, 1010 + trial * 100)
      if (one.state.phase === LOST_INTEREST) lost++
    }
    expect(Math.abs(lost - 300)).toBeLessThan(60)
  })
})

describe('a contact', () => {
  test('is uniform over the other nodes', () => {
    const counts = [0, 0, 0, 0, 0]
    const one = node({ exchange: 'pull' })
    for (let round = 0; round < 2000; round++)
      for (const { to, kind } of begin(one, 200 + round * ROUND))
        if (kind === REQUEST) counts[to] = (counts[to] as number) + 1
    expect(counts.reduce((sum, count) => sum + count)).toBe(2000)
    expect(counts[1]).toBe(0)
    for (const [other, count] of counts.entries())
      if (other !== 1) expect(Math.abs(count - 500)).toBeLessThan(90)
  })

  test('with a node that is not spreading gets no reply', () =>
    expect(node({ exchange: 'pull' }).hear(3, REQUEST, null)).toEqual([]))
})

test('the member list shows the rumour at its origin, and the node’s own notes', () => {
  const one = node({ exchange: 'push' })
  const before = rumour.members(one.state, one.env)
  expect([...before.stamps]).toEqual(Array(5).fill(ABSENT))
  expect([...before.beliefs]).toEqual(Array(5).fill(LIVE))
  expect(before.notes?.[0]?.[1]).toBe(SUSCEPTIBLE)
  one.hear(2, RUMOUR, body)
  begin(one, 110)
  const after = rumour.members(one.state, one.env)
  expect([...after.stamps]).toEqual([1, ABSENT, ABSENT, ABSENT, ABSENT])
  expect(after.notes?.map((values) => values[1])).toEqual([INFECTIVE, 0, 1])
})

test('a single node sends no pull request', () => {
  const sent = [1, 2].map(
    (nodes) => isolatedNode(rumour, { nodes, params: { exchange: 'pull' } }).tick().length,
  )
  expect(sent).toEqual([0, 1])
})

test('the member summary shows the rumour only as the origin’s stamp', () => {
  const { state, env } = isolatedNode(rumour, { nodes: 2 })
  expect([0, 1].map((member) => rumour.summarize?.(state, member, env).stamp)).toEqual([1, ABSENT])
})
