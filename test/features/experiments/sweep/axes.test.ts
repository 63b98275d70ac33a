/** What a plan's protocol axis gives each protocol. */
import { expect, test } from 'vitest'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import { sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { changesFor } from '../../../../src/model/race/protocol-change.ts'
import { withSettings } from '../../../../src/session/commands/new-cluster.ts'
import {
  comparisonScenario,
  msPerTick,
  NO_DIFFERENCE,
} from '../../../../src/session/comparison/comparison.ts'
import { menuScenarioOf, paramsForProtocol } from '../../../../src/session/rerun/other-protocol.ts'
import { PAGE_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { slowTest } from '../../../support/cases.ts'
import { contentOf, errorOf } from '../../../support/files.ts'
import { scenarioOf } from '../../../support/play.ts'
import { planOf, sweep } from '../../../support/sweep.ts'

const DETECTORS = ['timestamps', 'heartbeats', 'swim', 'phi', 'redis', 'all-to-all', 'ring', 'central']
const SWIM = { protocol: 'swim', params: { roundMs: 250 } }
const PUSH_PULL = {
  params: { exchange: 'push-pull', fanout: 2, tFailMs: 2250, latencyMinTicks: 4, latencyMaxTicks: 4 },
}

const planFor = (scenario, protocols, name = 'nodes', values = [5]) => ({
  measure: 'calm',
  scenario,
  across: { name, values },
  lines: { name: 'protocol', values: protocols },
})
const cellsFor = (...args) => planOf(planFor(...args)).cells.map(({ scenario }) => scenario)

test.each([SWIM, PUSH_PULL, { protocol: 'swim' }, { protocol: 'heartbeats', params: { topology: 'ring' } }])(
  'beside %j, each protocol runs as in a race at each size',
  (cluster) => {
    for (const { line, across, scenario } of planOf(planFor(cluster, DETECTORS, 'nodes', [5, 64])).cells) {
      const base = scenarioOf({ ...cluster, nodes: across })
      const changes =
        line === base.protocol ? [] : changesFor({ name: 'protocol', value: line }, base, PAGE_REGISTRY)
      expect(scenario).toEqual(comparisonScenario(base, { ...NO_DIFFERENCE, changes }, PAGE_REGISTRY).value)
      expect(scenario.params.roundMs).toBe(base.params.roundMs)
    }
  },
)

test('a cluster without a protocol of its own gives timestamps the menu’s settings too', () => {
  const menu = menuScenarioOf('timestamps', PAGE_REGISTRY)
  const { tFailMs } = withSettings({ ...menu, nodes: 64 }, menu, PAGE_REGISTRY).params
  expect(cellsFor({}, ['timestamps'], 'nodes', [64])[0].params).toMatchObject({
    exchange: 'push-pull',
    tFailMs,
  })
  expect(cellsFor({ protocol: 'timestamps' }, ['timestamps'])[0].params.exchange).toBe('push')
})

test('the other axis applies to every protocol, whichever of the two is horizontal', () => {
  const plan = planFor(SWIM, ['timestamps', 'ring'], 'tFailMs', [700])
  for (const written of [plan, { ...plan, across: plan.lines, lines: plan.across }]) {
    const { plan: read, warnings } = contentOf(written)
    expect(read.cells.map(({ scenario }) => scenario.params.tFailMs)).toEqual([700, 700])
    expect(warnings).toEqual([])
  }
  const rounds = cellsFor(SWIM, ['timestamps'], 'roundMs', [250, 1000])
  expect(rounds.map(({ params }) => params.tFailMs)).toEqual([2000, 8000])
})

test('a latency that varies is the same for all, even if it is too long for SWIM', () => {
  const cells = cellsFor(PUSH_PULL, ['timestamps', 'swim'], 'latencyMaxTicks', [6])
  expect(cells.map((one) => one.params.latencyMaxTicks * msPerTick(one))).toEqual([150, 150])
})

test('a fault and the loss are the same for a protocol with shorter ticks', () => {
  const actions = [{ at: 100, kind: 'freeze', node: 1, forTicks: 40 }]
  const cells = cellsFor({ ...PUSH_PULL, actions }, ['timestamps', 'swim'], 'loss', [5])
  expect(cells.map(msPerTick)).toEqual([25, 12.5])
  for (const cell of cells) {
    const [loss, pause, ...others] = cell.actions
    expect([loss.percent, pause.at * msPerTick(cell), pause.forTicks * msPerTick(cell), others]).toEqual([
      5,
      2500,
      1000,
      [],
    ])
  }
})

test('the page and the command build the same cells', () => {
  const plan = planFor(PUSH_PULL, DETECTORS, 'nodes', [5, 256])
  expect(readPlan(plan, PAGE_REGISTRY).value.key).toBe(planOf(plan).key)
  expect(cellsFor(PUSH_PULL, ['swim'], 'nodes', [256, 257]).map(({ params }) => params.acquainted)).toEqual([
    false,
    true,
  ])
})

test('a setting that the cluster’s protocol lacks is refused, instead of ignored', () => {
  const plan = planFor({ protocol: 'swim', params: { tFailMs: 700 } }, ['ring'])
  expect(errorOf(plan)).toMatch(/tFailMs.*"rules": 8/)
})

slowTest('each protocol detects a failure as fast as in the playground, and timestamps beat SWIM', () => {
  const { plan, found } = sweep({
    ...planFor(SWIM, ['timestamps', 'phi', 'swim', 'redis']),
    measure: 'noticing',
    trials: 30,
  })
  const rows = sweepRows(plan, found, ['allDetected'])
  const [timestamps, phi, swim, redis] = rows.map(({ mean }) => mean)
  expect(timestamps).toBeLessThan(Math.min(2000, swim))
  expect(phi).toBeLessThan(2100)
  expect(redis).toBeLessThan(5500)
  expect(rows[0].timeouts).toEqual({ tFailMs: 2000 })
})

slowTest('no protocol has false positives in a healthy cluster with SWIM’s round', () => {
  const cluster = { protocol: 'swim', params: { roundMs: 1000 } }
  const { plan, found } = sweep({ ...planFor(cluster, DETECTORS, 'nodes', [5, 24]), trials: 1 })
  expect(sweepRows(plan, found, ['falsePositives']).filter(({ mean }) => mean > 0)).toEqual([])
})

test('another exchange or topology than the menu’s gets a timeout that suits it', () => {
  const timeoutsOf = (cells) => cells.map(({ params }) => params.tFailMs ?? params.pauseMs)
  const exchanges = cellsFor({ nodes: 32 }, ['timestamps', 'phi'], 'exchange', ['push', 'push-pull'])
  expect(timeoutsOf(exchanges)).toEqual([5000, 2500, 3000, 250])
  const topologies = cellsFor({ ...SWIM, nodes: 32 }, ['timestamps'], 'topology', ['full', 'ring'])
  expect(timeoutsOf(topologies)).toEqual([2500, 14_500])
})

test('φ stretches with a longer round, except what the user has set', () => {
  const base = scenarioOf({ protocol: 'swim' })
  const phi = scenarioOf({ protocol: 'phi', params: { pauseMs: 0, minSdMs: 50 } })
  expect(paramsForProtocol(base, 'phi', PAGE_REGISTRY)).toMatchObject({ estimateMs: 4000, minSdMs: 400 })
  expect(paramsForProtocol(base, 'phi', PAGE_REGISTRY, { phi })).toMatchObject({
    estimateMs: 4000,
    minSdMs: 50,
  })
})
