import { describe, expect, test } from 'vitest'
import { comparisonScenario, NO_DIFFERENCE } from '../../../src/session/comparison/comparison.ts'
import { paramsForProtocol } from '../../../src/session/rerun/other-protocol.ts'
import { defaultScenario } from '../../../src/session/session.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { latencyMs } from '../../../src/views/compare/protocol-change.ts'
import { questionOf } from '../../../src/views/compare/question.ts'
import { proposalFor } from '../../../src/views/compare/suggestions.ts'
import { scenarioOf } from '../../support/play.ts'
import { experimentFor, experimentOf } from '../../support/race.ts'
import { planOf } from '../../support/sweep.ts'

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
      const { difference, rerun } = proposalFor(change, base, WORKER_REGISTRY)
      const main = rerun ?? base
      const { params } = scenarioOf({
        protocol: declaration.name,
        nodes: base.nodes,
        params: {
          ...paramsForProtocol(main, declaration.name, WORKER_REGISTRY),
          ...(declaration.name === 'swim' && { acquainted: true }),
        },
      })
      const other = comparisonScenario(main, difference, WORKER_REGISTRY).value
      expect(other.params).toEqual(params)
      expect(latencyMs(other)).toEqual(latencyMs(main))
      expect(questionOf(main, other, difference, WORKER_REGISTRY).change).toEqual(change)
      // The other protocols have no measure in common with a failure detector.
      const experiment = experimentFor(base, change)
      if (!detectsFailures(declaration)) return expect(experiment).toBeNull()
      expect(planOf(experiment.plan).cells.map(({ scenario }) => scenario.params)).toEqual([
        main.params,
        params,
      ])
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

test('a timeout that the user has changed as well reaches the experiment', () => {
  const changes = [
    { name: 'protocol', value: 'heartbeats' },
    { name: 'tFailMs', value: 750 },
  ]
  const { plan } = experimentOf(opening, { ...NO_DIFFERENCE, changes })
  expect(planOf(plan).cells.map(({ scenario }) => scenario.params.tFailMs)).toEqual([2000, 750])
})
