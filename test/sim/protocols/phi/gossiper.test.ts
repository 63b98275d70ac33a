/** The gossip round, as in Cassandra's Gossiper.java and chitchat's server.rs and lib.rs. */
import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE, STALE } from '../../../../src/sim/core/members/belief.ts'
import { pickContacts } from '../../../../src/sim/protocols/phi/gossiper.ts'
import { ECHO, REPLY, REPLY_ACK, REQUEST } from '../../../../src/sim/protocols/phi/messages.ts'
import { phi } from '../../../../src/sim/protocols/phi.ts'
import { isolatedNode } from '../../../support/isolated-node.ts'
import { scenarioOf } from '../../../support/play.ts'
import { watch } from '../../../support/watch.ts'

const ROUNDS = 2000

/** Returns how often per round node 0 contacts each member, given its beliefs about members 1, 2, … */
function contactRates(form: string, beliefs: readonly number[], seeds: readonly number[]): number[] {
  const one = isolatedNode(phi, { nodes: 12, seeds, params: { form } })
  one.state.beliefs.set(beliefs, 1)
  one.state.stamps.fill(1, 1, 1 + beliefs.length)
  const rates = Array<number>(12).fill(0)
  for (let round = 0; round < ROUNDS; round++) {
    one.at(1000 * round)
    for (const member of pickContacts(one.state, one.env)) rates[member] += 1 / ROUNDS
  }
  return rates
}
const near = (value: number) => expect.closeTo(value, 1)

describe.each(['cassandra', 'chitchat'])('%s contacts', (form) => {
  test('a failed member with probability failed / (live + 1)', () => {
    expect(contactRates(form, [LIVE, STALE], [1])[2]).toEqual(near(1 / 2))
  })

  test('a seed with probability seeds / members, even one that it has never met', () => {
    const rates = contactRates(form, Array(4).fill(LIVE), [10, 11])
    expect(rates[10] + rates[11]).toEqual(near(2 / 4))
  })

  test('no second seed if its partner is one, unless it knows fewer live members than seeds', () => {
    const total = (rates: readonly number[]) => rates.reduce((sum, rate) => sum + rate)
    expect(total(contactRates(form, [LIVE, LIVE], [1, 2]))).toEqual(near(1))
    expect(total(contactRates(form, [LIVE], [1, 2]))).toEqual(near(2))
  })
})

test('with no live member, both always contact a seed and a failed member, and chitchat also any member', () => {
  expect(contactRates('cassandra', [STALE], [2]).slice(1, 3)).toEqual([near(1), near(1)])
  expect(contactRates('chitchat', [STALE], [2]).slice(1, 3)).toEqual([near(2), near(1)])
})

describe('an exchange', () => {
  const nodeOf = (form: string) => {
    const one = isolatedNode(phi, { nodes: 4, clockMs: 100_000, seeds: [1], params: { form } })
    one.at(101_000)
    return one
  }
  const theirs = Float64Array.of(ABSENT, 7, 8, ABSENT)

  test('in Cassandra starts with digests, which are not heartbeats', () => {
    const one = nodeOf('cassandra')
    // It sends its own state and requests two.
    expect(one.hear(1, REQUEST, theirs)).toMatchObject([{ kind: REPLY, bytes: 8 + 19 + 2 * 15 }])
    expect(one.state.stamps[1]).toBe(ABSENT)
    expect(one.hear(1, REPLY_ACK, theirs).map(({ kind }) => kind)).toEqual([ECHO, ECHO])
    expect(one.state.stamps[1]).toBe(7)
  })

  test('in Cassandra ends with the counters that the peer lacks', () => {
    expect(nodeOf('cassandra').hear(1, REPLY, theirs).at(-1)).toMatchObject({
      kind: REPLY_ACK,
      body: Float64Array.of(100_000, ABSENT, ABSENT, ABSENT),
    })
  })

  test('in chitchat has the heartbeats in its digests, and every message raises the receiver’s', () => {
    const one = nodeOf('chitchat')
    expect(one.hear(1, REQUEST, theirs)).toMatchObject([
      { kind: REPLY, body: Float64Array.of(100_001, 7, 8, ABSENT), bytes: 8 + 3 * 50 },
    ])
    expect(one.hear(1, REPLY, theirs)).toMatchObject([{ kind: REPLY_ACK, bytes: 8 }])
    expect(one.state.stamps[0]).toBe(100_002)
  })
})

// Cassandra and Pekko reply over connections of their own, and chitchat from the socket that was called.
test.each([
  ['cassandra', STALE],
  ['pekko', STALE],
  ['chitchat', LIVE],
])('in %s, a node that can only dial out and the others see each other as %i', (name, belief) => {
  const { params } = phi.presets.find((preset) => preset.name === name)
  const actions = [{ at: 300, kind: 'firewall', node: 3 }]
  const run = watch(scenarioOf({ protocol: 'phi', nodes: 4, params, actions }), 90)
  expect(run.opinionsOf(3, 89)).toEqual([belief, belief, belief])
  expect([...run.at(89).beliefs].slice(12)).toEqual([belief, belief, belief, LIVE])
})
