import { describe, expect, test } from 'vitest'
import { initialScenarioOf, withSetting } from '../../../src/app/playground/controls/changes.ts'
import { latencyMs } from '../../../src/model/race/protocol-change.ts'
import { questionOf } from '../../../src/model/race/question.ts'
import { currentComparison } from '../../../src/model/race/start-comparison.ts'
import { proposalFor } from '../../../src/model/race/suggestions.ts'
import { withSettings } from '../../../src/session/commands/new-cluster.ts'
import {
  comparisonOf,
  comparisonScenario,
  NO_DIFFERENCE,
} from '../../../src/session/comparison/comparison.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { paramsForProtocol } from '../../../src/session/rerun/other-protocol.ts'
import { LATENCY } from '../../../src/sim/core/parameters/cluster-parameters.ts'
import { detectsFailures, findProtocol } from '../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { openLocalRun } from '../../support/open-run.ts'
import { pickProtocol } from '../../support/pick-protocol.ts'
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

test('a timeout that the user has not set lasts as many rounds as in the menu, and suits the topology', () => {
  const slow = scenarioOf({ protocol: 'swim' })
  expect(paramsOf(opening, 'redis').nodeTimeoutMs).toBe(3750)
  expect(paramsOf(slow, 'redis').nodeTimeoutMs).toBe(15_000)
  expect(paramsOf(slow, 'ring').tFailMs).toBe(8000)
  expect(paramsOf(slow, 'heartbeats').tFailMs).toBe(20_000)
  expect(paramsOf(scenarioOf({ params: { topology: 'ring' } }), 'heartbeats').tFailMs).toBe(9500)
})

/** The two runs of a race against `protocol`, as the chooser proposes it. */
function raceOf(scenario, protocol, remembered?) {
  const change = { name: 'protocol', value: protocol }
  const { difference, rerun } = proposalFor(change, scenario, WORKER_REGISTRY, remembered)
  const main = rerun ?? scenario
  return [main, comparisonScenario(main, difference, WORKER_REGISTRY).value]
}

function fromMenu(protocol, nodes) {
  const initial = initialScenarioOf(protocol, WORKER_REGISTRY)
  return withSettings({ ...initial, nodes }, initial, WORKER_REGISTRY)
}

const PAIRS = DECLARATIONS.flatMap((one, i) =>
  DECLARATIONS.slice(i + 1).map((other) => [one.name, other.name]),
)

describe.each(PAIRS)('%s against %s', (one, other) => {
  test.each([5, 12, 64])('is the same pair of runs from either side, with %i nodes', (nodes) => {
    const [here, there] = raceOf(fromMenu(one, nodes), other)
    expect(raceOf(fromMenu(other, nodes), one)).toEqual([there, here])
    for (const name of ['roundMs', 'seeds', ...LATENCY]) expect(there.params[name]).toBe(here.params[name])
    for (const { protocol, params } of [here, there]) {
      const network = Object.fromEntries([...LATENCY, 'acquainted'].map((name) => [name, params[name]]))
      expect(params).toEqual({ ...fromMenu(protocol, nodes).params, ...network })
    }
  })

  test('has the user’s settings for each, from either side', () => {
    const [mine, theirs] = [one, other].map((protocol) => {
      const scenario = fromMenu(protocol, 12)
      const main = findProtocol(scenario, WORKER_REGISTRY).mainParameter?.(scenario.params, 12)
      return main ? scenarioOf(withSetting(scenario, main.name, main.maximum, WORKER_REGISTRY)) : scenario
    })
    const remembered = { [one]: mine, [other]: theirs }
    expect(raceOf(theirs, one, remembered).toReversed()).toEqual(raceOf(mine, other, remembered))
  })
})

test('the other protocol has the timeout that the user left it with, and not this one’s', async () => {
  const run = openLocalRun(opening)
  await run.rerun((base) => withSetting(base, 'tFailMs', 1000, run.registry))
  const timeoutOf = (protocol) => {
    const { scenario, protocolSettings } = run.store.get()
    return raceOf(scenario, protocol, protocolSettings)[1].params.tFailMs
  }
  expect(timeoutOf('heartbeats')).toBe(4500)
  await pickProtocol(run, 'swim')
  await run.resize(64)
  expect(timeoutOf('timestamps')).toBe(1000)
})

test('beside a longer round, a timeout that the user has set stays, and the menu’s keeps its number of rounds', () => {
  const slow = scenarioOf({ protocol: 'swim', nodes: 12, params: { roundMs: 1000 } })
  const menu = fromMenu('heartbeats', 12)
  const own = scenarioOf(withSetting(menu, 'tFailMs', 7000, WORKER_REGISTRY))
  const timeoutOf = (heartbeats) => raceOf(slow, 'heartbeats', { heartbeats })[1].params.tFailMs
  expect(menu.params).toMatchObject({ roundMs: 250, tFailMs: 5000 })
  expect([own, menu].map(timeoutOf)).toEqual([7000, 20_000])
})

test('when a race goes on at another size, both timeouts follow it', async () => {
  const run = openLocalRun(opening)
  const { difference } = proposalFor({ name: 'protocol', value: 'heartbeats' }, opening, WORKER_REGISTRY)
  await run.compare(comparisonOf(difference))
  for (const nodes of [64, 12, 5]) {
    await run.resize(nodes)
    const { scenario } = run.store.get()
    const other = comparisonScenario(scenario, currentComparison(run), WORKER_REGISTRY).value
    expect([scenario, other]).toEqual(raceOf(fromMenu('timestamps', nodes), 'heartbeats'))
  }
})

test('a timeout that the user has changed as well reaches the experiment', () => {
  const changes = [
    { name: 'protocol', value: 'heartbeats' },
    { name: 'tFailMs', value: 750 },
  ]
  const { plan } = experimentOf(opening, { ...NO_DIFFERENCE, changes })
  expect(planOf(plan).cells.map(({ scenario }) => scenario.params.tFailMs)).toEqual([2000, 750])
})
