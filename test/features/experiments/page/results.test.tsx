/** What the Experiments page says about a result. */

import { beforeAll, expect, test, vi } from 'vitest'
import { runScenario } from '../../../../src/analysis/run.ts'
import { FORMER_QUESTIONS } from '../../../../src/features/experiments/page/questions.ts'
import { SweepResults } from '../../../../src/features/experiments/page/sweep-results.tsx'
import {
  clusterTimeoutPlan,
  isClusterTimeoutPlan,
  tryFragment,
  weighTimeouts,
} from '../../../../src/features/experiments/page/timeout/cluster-timeout.ts'
import {
  ClusterTimeoutForm,
  ClusterTimeoutResults,
} from '../../../../src/features/experiments/page/timeout/cluster-timeout-view.tsx'
import { trialDotsOf, worstOf } from '../../../../src/features/experiments/page/trial-dots.ts'
import { createTrialCollector } from '../../../../src/features/experiments/sweep/batches.ts'
import { toBlockResult } from '../../../../src/features/experiments/sweep/block.ts'
import { sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { en as t } from '../../../../src/locales/en.ts'
import { readFragment } from '../../../../src/session/share/link.ts'
import { detectsFailures } from '../../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { slowTest } from '../../../support/cases.ts'
import { markupOf, plain } from '../../../support/page-text/render.tsx'
import { scenarioOf } from '../../../support/play.ts'
import { experimentFor } from '../../../support/race.ts'
import { planOf, sweep } from '../../../support/sweep.ts'
import { stubWidth } from '../../../support/width.ts'

stubWidth(800)
beforeAll(() => {
  vi.stubGlobal('location', new URL('http://localhost/'))
  return () => vi.unstubAllGlobals()
})

const OPENING = { nodes: 5, params: { exchange: 'push-pull', tFailMs: 2000 } }

function textOf(results, { first = undefined, View = SweepResults } = {}) {
  const progress = { text: '{}', ...results, state: 'done', done: 0, leftMs: null }
  return plain(markupOf(<View progress={progress} registry={registry} wanted={first} />, t))
}

function sweepOver(measure, scenario, name, values, trials = 20) {
  return sweep({ measure, scenario, across: { name, values }, trials })
}

slowTest('false suspicions keep their value, and are not called false positives', () => {
  const results = sweepOver('calm', { protocol: 'swim', nodes: 8 }, 'loss', [20])
  expect(textOf(results, { first: 'falseAlarms' })).toMatch(
    /^Healthy members newly suspected or presumed dead .*Median.*232\.5/,
  )
  expect(textOf(results)).toMatch(/^False positives \(in 180 rounds\)/)
  expect(sweepRows(results.plan, results.found, ['falsePositives'])[0].p50).toBe(0)
})

test('a chart accounts for failures that are never detected, and one of them is the worst run', () => {
  const { plan, found } = sweepOver('noticing', { protocol: 'central' }, 'nodes', [3])
  const text = textOf({ plan, found })
  for (const part of ['leaves out 4 of 20 runs', '4/20', '90 % of finished runs'])
    expect(text).toContain(part)
  const { trial } = worstOf(trialDotsOf(plan, found, sweepRows(plan, found, ['allDetected'])))
  expect(found.flatMap(({ values }) => values.allDetected)[trial]).toBe(null)
})

test('only a curve over the cluster size is said to grow with log n', () => {
  const textOver = (name) => textOf(sweepOver('spreading', { nodes: 6 }, name, [3, 4], 1))
  expect(textOver('nodes')).toContain('grows with log n')
  expect(textOver('fanout')).toContain('theoretical mean')
  expect(textOver('fanout')).not.toContain('log n')
})

test('a theoretical mean is drawn beside the measured mean', () => {
  const results = sweepOver('noticing', { protocol: 'swim' }, 'nodes', [3, 4], 2)
  expect(textOf(results, { first: 'firstSuspicion' })).toMatch(/Line: the mean\..*theoretical mean/)
})

test('an older result says what it lacks, and does not count it as unfinished', () => {
  const { plan, found } = sweepOver('noticing', OPENING, 'nodes', [3], 2)
  const older = found.map(({ values: { allDetected, firstDetected, ...values }, ...block }) => ({
    ...block,
    values,
  }))
  expect(createTrialCollector(plan, older).found()).toEqual(older)
  const text = textOf({ plan, found: older })
  expect(text).toContain('Its “Detected by all” is now called “Suspected or presumed dead by all”.')
  expect(text).toContain('this version’s count of “Detected by all” and “First detected”')
  expect(text).toContain('Suspected or presumed dead by all: The mean')
  expect(text).not.toContain('unfinished')
})

slowTest('a comparison of protocols opens on two distributions of the page’s figure', () => {
  const scenario = scenarioOf(OPENING)
  const results = sweep({
    ...experimentFor(scenario, { name: 'protocol', value: 'swim' }).plan,
    trials: 10,
  })
  expect(textOf(results)).toMatch(/With SWIM, all nodes detect a crash .*Large mark: the mean/)
  expect(textOf(results).match(/latency[^·]*/gi), 'both clusters have it').toEqual(['Latency: 13 ms–25 ms '])
  for (const { p50 } of sweepRows(results.plan, results.found, ['allDetected']))
    expect(Math.abs(p50 - 2000)).toBeLessThan(300)
})

test.each(DECLARATIONS)('$name can be asked for its timeout if it detects failures', (protocol) => {
  const raw = clusterTimeoutPlan({ scenario: scenarioOf({ protocol: protocol.name }), registry })
  expect(raw !== null && isClusterTimeoutPlan(planOf(raw))).toBe(detectsFailures(protocol))
})

function timeoutsWithLoss(percent) {
  const scenario = scenarioOf({ ...OPENING, actions: [{ at: 0, kind: 'loss', percent }] })
  return sweep({ ...clusterTimeoutPlan({ scenario, registry }), trials: 3 })
}

slowTest('more loss needs a longer timeout, and its link opens a run with both figures', () => {
  const [mild, lossy] = [1, 30].map(timeoutsWithLoss)
  const { best, results } = weighTimeouts(lossy.plan, lossy.found)
  expect(best.value).toBeGreaterThan(weighTimeouts(mild.plan, mild.found).best.value)
  expect(results[best.cell - 1].falsePositives).toBeGreaterThan(0)
  const { scenario, tick } = readFragment(tryFragment(lossy.plan, best, registry), registry).value
  expect(scenario).toMatchObject({
    params: { tFailMs: best.value },
    actions: [{ percent: 30 }, { kind: 'kill' }],
  })
  expect(runScenario(scenario, tick / scenario.params.ticksPerRound)).toMatchObject({
    falsePositives: 0,
    killed: [{ detectionMs: expect.any(Number) }],
  })
})

slowTest('no timeout is recommended if all had false positives', () => {
  expect(textOf(timeoutsWithLoss(80), { View: ClusterTimeoutResults })).toMatch(/^No value tried is safe/)
})

const SWIM_WITH_LOSS = {
  protocol: 'swim',
  nodes: 5,
  seed: 7,
  params: { roundMs: 250 },
  actions: [{ at: 0, kind: 'loss', percent: 20 }],
}
const swimPlan = () => clusterTimeoutPlan({ scenario: scenarioOf(SWIM_WITH_LOSS), registry })

test.each([
  ['a lucky zero is not safe', [9, 0, 2, 0, 0, 0, 0, 0, 0, 0], 4, false],
  ['false positives keep falling', [90, 70, 50, 40, 30, 20, 10, 5, 3, 3], 10, false],
  ['they stop falling', [90, 20, 3, 4, 3, 2, 3, 4, 3, 3], 3, true],
  ['they rise before they fall', [1, 90, 50, 40, 30, 20, 10, 8, 5, 3], 10, false],
])('the recommended timeout when %s', (_, counts, value, isPlateau) => {
  const plan = planOf(swimPlan())
  // The runs scatter around their mean, or even a difference of one would hold in every pair.
  const found = counts.map((mean, cell) => {
    const runs = Array.from({ length: 10 }, (_, run) => ({
      falsePositives: mean < 2 ? mean : mean + ((run + cell) % 5) - 2,
      allDetected: 100,
    }))
    return toBlockResult(plan, { cell, block: 0 }, runs)
  })
  expect(weighTimeouts(plan, found).best.value).toBe(value)
  expect(textOf({ plan, found }, { View: ClusterTimeoutResults }).includes('no clear gain')).toBe(isPlateau)
})

slowTest('a longer timeout is no clear gain for SWIM at 20% loss', () => {
  expect(textOf(sweep(swimPlan()), { View: ClusterTimeoutResults })).toMatch(
    /These runs show no clear gain from a longer timeout: at just 2 .* detect a failure in about 1\.4 s/,
  )
})

test('the timeout form states its limits', () => {
  const formOf = (raw) =>
    plain(
      markupOf(
        <ClusterTimeoutForm
          cluster={{ scenario: scenarioOf(raw), registry: { ...registry, maximumNodes: 256 } }}
        />,
        t,
      ),
    )
  expect(formOf(OPENING)).not.toMatch(/larger cluster|T_cleanup/)
  expect(formOf({ nodes: 256 })).toContain('This measures 256 nodes')
  expect(formOf({ params: { tFailMs: 2000, tCleanupMs: 3000 } })).toContain('T_cleanup is set to')
  expect(formOf({ protocol: 'swim', params: { suspicion: false } })).toContain('no timeout to choose')
})

slowTest.each(FORMER_QUESTIONS)(
  'an older link to the $name question opens on $outcome',
  ({ text, outcome }) => {
    const results = { ...sweep({ ...JSON.parse(text), trials: 1 }), text }
    expect(textOf(results)).toBe(textOf(results, { first: outcome }))
  },
)

slowTest('unfinished runs are counted by line', () => {
  const lines = { name: 'protocol', values: ['central', 'swim'] }
  const text = textOf(
    sweep({ measure: 'noticing', across: { name: 'nodes', values: [3, 4] }, lines, trials: 20 }),
  )
  expect(text).toContain('4/20')
  expect(text).not.toContain('/40')
  expect(text).toContain('90 % of the runs that finished')
})

test('the only cell that finished is named', () => {
  const results = sweepOver('noticing', OPENING, 'nodes', [3, 4, 5], 1)
  for (const { values } of results.found.slice(1)) values.allDetected = [null]
  expect(textOf(results)).toMatch(/^Detected by all: The median[^(]*\(Nodes 3\)/)
})
