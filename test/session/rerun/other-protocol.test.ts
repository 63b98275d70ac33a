import { describe, expect, test } from 'vitest'
import { comparisonPlan } from '../../../src/app/experiments/comparison-plan.ts'
import { readPlan } from '../../../src/experiments/sweep/plan.ts'
import { comparisonScenario, NO_DIFFERENCE } from '../../../src/session/comparison/comparison.ts'
import { paramsForProtocol } from '../../../src/session/rerun/other-protocol.ts'
import { defaultScenario } from '../../../src/session/session.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { changesFor, soleChange } from '../../../src/views/compare/protocol-change.ts'
import { scenarioOf } from '../../support/play.ts'

const opening = defaultScenario(WORKER_REGISTRY, 5)
const paramsOf = (base, protocol) =>
  scenarioOf({ protocol, params: paramsForProtocol(base, protocol, WORKER_REGISTRY) }).params

describe.each([
  ['the opening run', opening],
  ['SWIM', scenarioOf({ protocol: 'swim' })],
  ['a ring with one seed', scenarioOf({ params: { topology: 'ring', seeds: 1, stagger: true } })],
])('from %s', (_, base) => {
  test.each(DECLARATIONS.filter(({ name }) => name !== base.protocol))(
    'a comparison and its experiment give $name the same settings',
    (declaration) => {
      const change = { name: 'protocol', value: declaration.name }
      const { params } = scenarioOf({
        protocol: declaration.name,
        nodes: base.nodes,
        params: paramsForProtocol(base, declaration.name, WORKER_REGISTRY),
      })
      const changes = changesFor(change, base, WORKER_REGISTRY)
      expect(comparisonScenario(base, { ...NO_DIFFERENCE, changes }, WORKER_REGISTRY).value.params).toEqual(
        params,
      )
      expect(soleChange(changes, base, WORKER_REGISTRY)).toEqual(change)
      // The other protocols have no measure in common with a failure detector.
      if (!detectsFailures(declaration)) return
      const plan = readPlan(comparisonPlan(base, change, WORKER_REGISTRY), WORKER_REGISTRY)
      expect(plan.value.cells.map(({ scenario }) => scenario.params)).toEqual([base.params, params])
    },
  )
})

test.each(DECLARATIONS.filter(({ name }) => name !== 'swim'))(
  '$name keeps the round and the network',
  ({ name }) => {
    const network = { roundMs: 500, ticksPerRound: 10, latencyMinTicks: 4, latencyMaxTicks: 4, seeds: 1 }
    expect(paramsOf(scenarioOf({ params: network }), name)).toMatchObject(network)
  },
)

test('a timeout lasts as many rounds as it does by default', () => {
  expect(paramsOf(opening, 'redis').nodeTimeoutMs).toBe(3750)
  expect(paramsOf(scenarioOf({ protocol: 'swim' }), 'heartbeats').tFailMs).toBe(20_000)
})

test('a timeout that the user has changed as well is a second change', () => {
  const changes = [
    { name: 'protocol', value: 'heartbeats' },
    { name: 'tFailMs', value: 750 },
  ]
  expect(soleChange(changes, opening, WORKER_REGISTRY)).toBeNull()
})
