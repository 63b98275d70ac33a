/** A retry of a seed node comes in addition to the round's gossip. */
import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../../src/sim/core/scenario.ts'
import { someOf } from '../../../support/cases.ts'
import { expectEquivalent } from '../../../support/compact-equivalence.ts'
import { protocolListingOf } from '../../../support/listings.ts'
import { digestOf, hear, play, scenarioOf } from '../../../support/play.ts'

const ROUNDS = 140
/** By then n0 and n1 have been removed, and every join is over. */
const RETRY_ROUND = 80
const kills = (at: number) => [0, 1].map((node) => ({ at, kind: 'kill', node }))
const isDead = (node: number) => node < 2

/** Returns whom n5 calls with its list in each round. */
function callsOf(scenario: Scenario): number[][] {
  const calls: number[][] = Array.from({ length: ROUNDS }, () => [])
  const { ticksPerRound } = scenario.params
  hear(play(scenario, ROUNDS), {
    send(tick, from, _seq, to, _due, kind) {
      if (from === 5 && kind === 0) calls[Math.floor(tick / ticksPerRound)].push(to)
    },
  })
  return calls
}

function expectListingAgrees(scenario: Scenario): void {
  const code = { text: protocolListingOf(scenario.protocol).text, members: '' }
  expect(digestOf(play({ ...scenario, code }, ROUNDS))).toBe(digestOf(play(scenario, ROUNDS)))
}

describe.each(
  someOf(
    [
      ['timestamps', 'removed', kills(100)],
      ['timestamps', 'never heard of', kills(0)],
      ['heartbeats', 'removed', kills(100)],
      ['heartbeats', 'never heard of', kills(0)],
      ['phi', 'never heard of', kills(0)],
    ],
    2,
  ),
)('%s, with two seed nodes that it has %s', (protocol, _, actions) => {
  const withFanout = (fanout: number) =>
    scenarioOf({
      protocol,
      nodes: 6,
      params: { fanout, ...(protocol !== 'heartbeats' && { exchange: 'push' }) },
      actions,
    })

  test.each([1, 2, 3])(
    'a node calls %i live members in every round, and retries the seed nodes too',
    (fanout) => {
      const rounds = callsOf(withFanout(fanout)).slice(RETRY_ROUND)
      for (const called of rounds) expect(new Set(called.filter((node) => !isDead(node))).size).toBe(fanout)
      expect(new Set(rounds.flat().filter(isDead))).toEqual(new Set([0, 1]))
    },
  )

  test.each([1, 3])('the listing does the same with a fanout of %i', (fanout) => {
    expectListingAgrees(withFanout(fanout))
  })

  test.runIf(protocol === 'timestamps').each([1, 3])(
    'so do the compact lists with a fanout of %i',
    (fanout) => {
      expectEquivalent(withFanout(fanout), 10 * ROUNDS)
    },
  )
})

test('a call to a seed node is the whole gossip while the node is joining', () => {
  const scenario = scenarioOf({ nodes: 6, actions: kills(0) })
  const joinRounds = scenario.params.tFailMs / scenario.params.roundMs
  expect(
    callsOf(scenario)
      .slice(0, joinRounds + 1)
      .map(({ length }) => length),
  ).toEqual(Array(joinRounds + 1).fill(1))
})

test('a Pekko node that has never heard of two seed nodes gossips to a member in every round', () => {
  const params = { carrier: 'direct', exchange: 'push' }
  const rounds = callsOf(scenarioOf({ protocol: 'phi', nodes: 6, params, actions: kills(0) })).slice(
    RETRY_ROUND,
  )
  for (const called of rounds) expect(called.filter((node) => !isDead(node))).toHaveLength(1)
  expect(rounds.flat().some(isDead)).toBe(true)
})

describe.each(['timestamps', 'heartbeats'])('a chosen call in %s', (protocol) => {
  const calling = (to: number, only: boolean) =>
    scenarioOf({
      protocol,
      nodes: 6,
      actions: [...kills(100), { at: 10 * RETRY_ROUND, kind: 'call', node: 5, to, only }],
    })

  test.each([
    ['to a removed seed node adds a live member', 0, false, 2],
    ['to a removed seed node is the only one, if the user says so', 0, true, 1],
    ['to a live member adds nothing', 4, false, 1],
  ])('%s', (_, to, only, count) => {
    const [first, ...others] = callsOf(calling(to, only))[RETRY_ROUND]
    expect([first, others.length + 1, others.some(isDead)]).toEqual([to, count, false])
    expectListingAgrees(calling(to, only))
  })
})
