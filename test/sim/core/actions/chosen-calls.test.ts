import { range } from 'd3'
import { describe, expect, test } from 'vitest'
import { checkFuzzCase, withRandomCalls } from '../../../../src/analysis/fuzz/fuzz-case.ts'
import { carryOverActions } from '../../../../src/sim/core/actions/carry-over.ts'
import { faultPool } from '../../../../src/sim/core/actions/random-faults.ts'
import { scheduleOf } from '../../../../src/sim/core/actions/schedule.ts'
import { readScenario } from '../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { INVARIANTS } from '../../../../src/sim/invariants/registry.ts'
import { slowTest, someOf } from '../../../support/cases.ts'
import { drawListingCase, protocolListingOf } from '../../../support/listings.ts'
import { digestOf, hear, play, scenarioOf } from '../../../support/play.ts'
import { share } from '../../../support/sample.ts'

const call = (at, to) => ({ at, kind: 'call', node: 0, to })

/** Returns whom n0 sends to at the start of a round. */
function calledIn(raw, round) {
  const scenario = scenarioOf({ nodes: 6, ...raw })
  const called = []
  hear(play(scenario, round + 1), {
    send(tick, from, _seq, to) {
      if (from === 0 && tick === round * scenario.params.ticksPerRound) called.push(to)
    },
  })
  return called
}

describe.each(['timestamps', 'heartbeats', 'rumour', 'anti-entropy', 'push-sum', 'swim'])(
  '%s',
  (protocol) => {
    test('a call sets the partner of the first round that starts at or after it', () => {
      const round = protocol === 'rumour' ? 1 : 12
      const { ticksPerRound } = scenarioOf({ protocol }).params
      for (const at of [(round - 1) * ticksPerRound + 1, round * ticksPerRound])
        for (const to of [1, 4, 5])
          expect(calledIn({ protocol, actions: [call(at, to)] }, round)).toContain(to)
    })

    slowTest('fuzzed calls keep the invariants, and the listing gives the same digest', () => {
      const listing = protocolListingOf(protocol)
      let changed = 0
      for (let number = 0; number < share(40, 5); number++) {
        const plain = drawListingCase(listing, 5, number)
        const called = withRandomCalls(plain, LOCAL_REGISTRY)
        if (called === null) continue
        const { played, violation } = checkFuzzCase(called, LOCAL_REGISTRY, INVARIANTS)
        expect(violation).toBeNull()
        const scripted = scenarioOf({ ...called.scenario, code: { text: listing.text, members: '' } })
        expect(digestOf(play(scripted, called.rounds)), `case ${number}`).toBe(digestOf(played.chunks))
        if (digestOf(play(plain.scenario, plain.rounds)) !== digestOf(played.chunks)) changed++
      }
      expect(changed).toBeGreaterThan(0)
    })
  },
)

describe.each(someOf(['timestamps', 'heartbeats', 'rumour', 'anti-entropy', 'push-sum'], 2))(
  'only my calls in %s',
  (protocol) => {
    test('silence the other nodes for one round', () => {
      const { ticksPerRound } = scenarioOf({ protocol }).params
      const round = protocol === 'rumour' ? 2 : 12
      const at = round * ticksPerRound
      const sent = []
      hear(play(scenarioOf({ protocol, nodes: 6, actions: [{ ...call(at, 4), only: true }] }), round + 2), {
        send: (tick, from, _seq, to) => void sent.push({ tick, from, to }),
      })
      expect(sent.filter(({ tick }) => tick === at)).toEqual([{ tick: at, from: 0, to: 4 }])
      expect(sent.some(({ tick, from }) => tick === at + ticksPerRound && from !== 0)).toBe(true)
    })

    test('keep the invariants, and the listing gives the same digest', () => {
      const listing = protocolListingOf(protocol)
      const cases = range(share(40, 5)).flatMap(
        (number) => withRandomCalls(drawListingCase(listing, 5, number), LOCAL_REGISTRY) ?? [],
      )
      expect(cases).not.toEqual([])
      for (const called of cases) {
        const actions = called.scenario.actions.map((one) =>
          one.kind === 'call' ? { ...one, only: true } : one,
        )
        const scenario = scenarioOf({ ...called.scenario, actions })
        const { played, violation } = checkFuzzCase({ ...called, scenario }, LOCAL_REGISTRY, INVARIANTS)
        expect(violation).toBeNull()
        const scripted = scenarioOf({ ...scenario, code: { text: listing.text, members: '' } })
        expect(digestOf(play(scripted, called.rounds))).toBe(digestOf(played.chunks))
      }
    })
  },
)

test.each([{ protocol: 'swim' }, { params: { spread: 'relay' } }])('%o refuses `only`', (raw) => {
  const actions = [{ ...call(0, 1), only: true }]
  expect(readScenario({ ...raw, actions }, LOCAL_REGISTRY).error.code).toBe('call-only-unsupported')
})

test('a plain call is stored without `only`', () => {
  expect(scenarioOf({ actions: [call(0, 1)] }).actions).toEqual([call(0, 1)])
})

test('with a larger fanout, the last call fixes one partner', () => {
  const params = { fanout: 3, ticksPerRound: 10 }
  const drawn = calledIn({ params }, 12)
  const [first, last] = [1, 2, 3, 4, 5].filter((node) => !drawn.includes(node))
  expect(calledIn({ params, actions: [call(115, first), call(120, last)] }, 12)).toEqual([
    last,
    ...drawn.slice(1),
  ])
  expect(calledIn({ params, actions: [call(120, drawn[2])] }, 12)).toEqual(drawn)
})

test('the draw stands if the partner could not have been picked', () => {
  const digest = (actions) => digestOf(play(scenarioOf({ params: { topology: 'ring' }, actions }), 8))
  expect(digest([call(30, 6)])).toBe(digest([]))
})

test.each([
  [{ protocol: 'redis' }, 'call-unsupported'],
  [{ params: { spread: 'broadcast' } }, 'call-without-draw'],
  [{ protocol: 'swim', params: { targets: 'round-robin' } }, 'call-without-draw'],
  [{ nodes: 257 }, 'call-too-large'],
])('%o refuses a call, and does not inherit one', (raw, code) => {
  const actions = [call(0, 1)]
  expect(readScenario({ ...raw, actions }, LOCAL_REGISTRY).error.code).toBe(code)
  expect(carryOverActions(scenarioOf({ actions }), scenarioOf(raw), LOCAL_REGISTRY).retained).toEqual([])
})

test('a call is no fault, and does not make a late joiner present', () => {
  const { faults } = LOCAL_REGISTRY
  const actions = [call(0, 5), { at: 20, kind: 'join', node: 5, through: 0 }]
  const { activeFaults, absent } = scheduleOf(scenarioOf({ nodes: 6, actions }), faults)
  expect(activeFaults.map(({ fault }) => fault.kind)).toEqual(['join'])
  expect([...absent]).toEqual([5])
  expect(faultPool(faults).map(({ kind }) => kind)).not.toContain('call')
})
