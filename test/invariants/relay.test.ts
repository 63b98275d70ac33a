/** Timestamp gossip with `spread: 'relay'`: its rule, its cost and its size limit. */
import { expect, test } from 'vitest'
import { checkFuzzCase } from '../../src/analysis/fuzz/fuzz-case.ts'
import { withEdits } from '../../src/session/commands/edit-actions.ts'
import { readScenario } from '../../src/sim/core/scenario.ts'
import { createLargeClusterEngine } from '../../src/sim/engine/fast/large-cluster.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { INVARIANTS } from '../../src/sim/invariants/registry.ts'
import { share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { drawListingCase, protocolListingOf } from '../support/listings.ts'
import { digestOf, endTick, hear, play, scenarioOf } from '../support/play.ts'

const params = { spread: 'relay' }
const listing = protocolListingOf('timestamps')

slowTest.each([
  [5, 2847],
  [12, 46_104],
])('%i nodes send %i messages in 40 rounds, with or without a trace', (nodes, messages) => {
  const scenario = scenarioOf({ nodes, params: { ...params, latencyMinTicks: 4, latencyMaxTicks: 4 } })
  const sent = { traced: 0, untraced: 0 }
  hear(play(scenario, 40), { send: () => sent.traced++ })
  createLargeClusterEngine(scenario, LOCAL_REGISTRY, () => sent.untraced++).run(endTick(scenario, 40))
  expect(sent).toEqual({ traced: messages, untraced: messages })
})

slowTest(
  'under random faults, every invariant holds and the listing gives the same digest',
  () => {
    for (let number = 0; number < share(200); number++) {
      const { scenario: drawn, rounds } = drawListingCase(listing, 1, number)
      const scenario = { ...drawn, params: { ...drawn.params, ...params } }
      const { played, violation } = checkFuzzCase({ scenario, rounds }, LOCAL_REGISTRY, INVARIANTS)
      expect(violation, `case ${number}`).toBeNull()
      const scripted = play({ ...scenario, code: { text: listing.text, members: '' } }, rounds)
      expect(digestOf(scripted), `case ${number}`).toBe(digestOf(played.chunks))
    }
  },
  TIMEOUT_MS,
)

test.each([
  ['always', 'hasLearned = false', 'hasLearned = true'],
  ['never', 'hasLearned = true', 'hasLearned = false'],
])('a node that %s relays violates the invariant', (_, right, wrong) => {
  const scenario = scenarioOf({
    nodes: 2,
    params,
    code: { text: listing.text.replace(right, wrong), members: '' },
  })
  expect(checkFuzzCase({ scenario, rounds: 4 }, LOCAL_REGISTRY, INVARIANTS).violation?.invariant).toBe(
    'relayed',
  )
})

test('a 25th node is refused, in a scenario and as a join', () => {
  const refusal = { ok: false, error: { code: 'too-large-for-relay', values: { maximum: 24 } } }
  expect(readScenario({ nodes: 25, params }, LOCAL_REGISTRY)).toEqual(refusal)
  const join = { old: null, next: { kind: 'join', node: 24, through: 0 } }
  expect(withEdits(scenarioOf({ nodes: 24, params }), [join], 10, LOCAL_REGISTRY)).toEqual(refusal)
})
