import { describe, expect, test } from 'vitest'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { createLocalEngine } from '../../src/sim/engine/traced/local-engine.ts'
import { IS_FULL, share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { drawListingCase, PROTOCOL_LISTINGS, type ProtocolListing } from '../support/listings.ts'
import { digestOf, endTick, play, scenarioOf } from '../support/play.ts'

describe('a teaching script reproduces its protocol’s runs, event for event', () => {
  test.each(PROTOCOL_LISTINGS.map((listing) => [listing.protocol, listing] as const))(
    '%s',
    (_, listing) => {
      for (let number = 0; number < (IS_FULL ? share(200) : 2); number++) {
        const { scenario, rounds } = drawListingCase(listing, 16, number)
        // In some runs, other nodes use the built-in protocol, which has the same messages.
        const coded = { ...scenario, code: { text: listing.text, members: number % 2 === 0 ? '' : '1-2' } }
        const digest = digestOf(play(coded, rounds))
        expect(digest, `fuzz case ${number} of seed 16`).toBe(digestOf(play(scenario, rounds)))
      }
    },
    TIMEOUT_MS * 3,
  )

  test.each(PROTOCOL_LISTINGS.map((listing) => [listing.protocol, listing] as const))(
    '%s, in lines narrow enough for half the page',
    (_, { text }) => {
      const lines = text.split('\n')
      expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(72)
    },
  )

  test('a node wakes at the tick of an operator’s command, whatever message arrives with it', () => {
    const listing = PROTOCOL_LISTINGS.find(({ protocol }) => protocol === 'rumour') as ProtocolListing
    const { scenario, rounds } = drawListingCase(listing, 18, 14)
    const coded = { ...scenario, code: { text: listing.text, members: '' } }
    expect(digestOf(play(coded, rounds))).toBe(digestOf(play(scenario, rounds)))
  })

  slowTest(
    'in the largest cluster, too, no call takes more steps than it may: Redis Cluster’s need the most',
    () => {
      const { text, without } = PROTOCOL_LISTINGS.find(
        ({ protocol }) => protocol === 'redis',
      ) as ProtocolListing
      const code = { text, members: '0' }
      const scenario = scenarioOf({ protocol: 'redis', nodes: 256, params: without, code })
      const engine = createLocalEngine({ scenario, registry: LOCAL_REGISTRY })
      engine.run(endTick(scenario, 12))
      expect(engine.crashes).toEqual([])
    },
    TIMEOUT_MS * 3,
  )

  test('each of the eleven protocols has one; a new protocol may add its script later', () => {
    const listing = PROTOCOL_LISTINGS.map(({ protocol }) => protocol)
    expect(listing.length).toBeGreaterThanOrEqual(11)
    expect(listing).toEqual(LOCAL_REGISTRY.protocols.slice(0, listing.length).map(({ name }) => name))
  })
})
