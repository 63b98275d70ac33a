import { describe, expect, test } from 'vitest'
import {
  draftContextOf,
  offeredAxes,
  offeredMeasures,
} from '../../../../src/features/experiments/page/plan-choices.ts'
import { defaultPlanDraft } from '../../../../src/features/experiments/page/plan-draft.ts'
import { expectedValuesOf } from '../../../../src/features/experiments/page/theory.ts'
import { blocksOf, prepareTrial } from '../../../../src/features/experiments/sweep/block.ts'
import { readPlan } from '../../../../src/features/experiments/sweep/plan.ts'
import {
  formatBlockLine,
  formatPlanLine,
  readResults,
} from '../../../../src/features/experiments/sweep/results.ts'
import { sweepRows } from '../../../../src/features/experiments/sweep/table.ts'
import { runSweepBlock } from '../../../../src/features/experiments/sweep/task.ts'
import { describeError } from '../../../../src/formats/describe-error.ts'
import { simulate } from '../../../../src/library/simulation.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { measureOverlay } from '../../../../src/sim/trace/queries/overlay.ts'
import { slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { play, scenarioOf, traceOf } from '../../../support/play.ts'

const protocol = 'peer-sampling'

const rawPlan = (nodes: number, params: object, trials = 1) => ({
  measure: 'overlay',
  scenario: { protocol, params },
  across: { name: 'nodes', values: [nodes] },
  trials,
})

function sweep(raw: object) {
  const read = readPlan(raw, LOCAL_REGISTRY)
  if (!read.ok) throw new Error(read.error.code)
  const plan = read.value
  const found = blocksOf(plan).map((block) => runSweepBlock(plan, block))
  const means = Object.fromEntries(sweepRows(plan, found).map(({ outcome, mean }) => [outcome, mean]))
  return { plan, found, means }
}

describe('a trial', () => {
  const raw = rawPlan(12, { viewSize: 4 })
  const { plan, found, means } = sweep(raw)

  test('measures what its run shows before and after half of the nodes die', () => {
    const { scenario, tick } = prepareTrial(plan, 0, 0)
    const trace = traceOf(scenario, play(scenario, 110))
    const mixed = measureOverlay(frameAt(trace, tick))
    const survivors = measureOverlay(frameAt(trace, tick + 10 * scenario.params.ticksPerRound))
    expect([mixed.parts, survivors.parts]).toEqual([[12], [6]])
    expect(means).toMatchObject({
      parts: 1,
      survivorParts: 1,
      inDegreeSd: expect.closeTo(mixed.inDegreeDeviation, 5),
      clustering: expect.closeTo(mixed.clustering, 5),
      pathLength: expect.closeTo(mixed.pathLength ?? 0, 5),
      deadLinks: expect.closeTo(100 * survivors.deadShare, 3),
    })
  })

  test('has a random graph’s values, which the chart draws beside its own', () => {
    const baselineOf = (outcome: string) => expectedValuesOf(plan, outcome, found).values[0]
    expect(baselineOf('inDegreeSd')).toBeCloseTo(Math.sqrt(4 * (1 - 4 / 11)), 5)
    expect(baselineOf('clustering')).toBeCloseTo(1 - (7 / 11) ** 2, 5)
    expect(baselineOf('deadLinks')).toBeCloseTo((100 * 6) / 11, 3)
    expect(baselineOf('parts')).toBe(1)
  })

  test('can be saved and read back', () => {
    const text = formatPlanLine(JSON.stringify(raw)) + found.map(formatBlockLine).join('')
    expect(readResults(text, LOCAL_REGISTRY)).toMatchObject({ value: { found } })
  })
})

// From an independent simulation with atomic exchanges: push-pull from a ring lattice, means of 10 runs.
// Each tolerance is three standard errors of the difference between that mean and the one measured here.
slowTest.each([
  { nodes: 200, viewSize: 20, policy: 'blind', trials: 1, sd: [9.8, 1.1], dead: [48, 4.7] },
  { nodes: 200, viewSize: 20, policy: 'healer', trials: 1, sd: [7.2, 1.3], dead: [1, 2.2] },
  { nodes: 200, viewSize: 20, policy: 'swapper', trials: 2, sd: [3.4, 0.35], dead: [42, 1.9] },
  { nodes: 64, viewSize: 8, policy: 'blind', trials: 10, sd: [4.7, 0.5], dead: [43, 7.9] },
  { nodes: 64, viewSize: 8, policy: 'healer', trials: 10, sd: [2.9, 0.33], dead: [6, 5.5] },
  { nodes: 64, viewSize: 8, policy: 'swapper', trials: 10, sd: [2.1, 0.3], dead: [34, 3.3] },
])(
  'with $nodes nodes, $policy has the reference’s spread of in-degree and share of dead links',
  ({ nodes, viewSize, policy, trials, sd, dead }) => {
    const { means } = sweep(rawPlan(nodes, { viewSize, policy }, trials))
    expect(Math.abs(means.inDegreeSd - sd[0])).toBeLessThan(sd[1])
    expect(Math.abs(means.deadLinks - dead[0])).toBeLessThan(dead[1])
  },
  TIMEOUT_MS,
)

describe('peer sampling has no other measure', () => {
  test.each(['noticing', 'spreading', 'telling', 'calm', 'weighing', 'growing'])('%s is refused', (measure) =>
    expect(readPlan({ ...rawPlan(8, {}), measure }, LOCAL_REGISTRY)).toMatchObject({
      error: { code: 'needs-members', values: { name: measure, protocol, choices: 'overlay' } },
    }),
  )

  test('which the command says in a sentence', () => {
    const { error } = readPlan({ ...rawPlan(8, {}), measure: 'calm' }, LOCAL_REGISTRY)
    expect(describeError(error)).toMatch(/"calm" does not apply to peer-sampling.*: overlay\.$/)
  })

  test('and another protocol has no overlay', () => {
    const lines = { name: 'protocol', values: [protocol, 'swim'] }
    expect(readPlan({ ...rawPlan(8, {}), lines }, LOCAL_REGISTRY)).toMatchObject({
      error: { values: { name: 'overlay', protocol: 'swim' } },
    })
  })

  test('so the form offers neither', () => {
    const cluster = { scenario: scenarioOf({ protocol }), registry: LOCAL_REGISTRY }
    const draft = defaultPlanDraft(cluster)
    const context = draftContextOf(draft, draft, LOCAL_REGISTRY)
    expect(offeredMeasures(context)).toEqual(['overlay'])
    expect(offeredAxes(context, 'lines')).not.toContain('protocol')
  })

  test('and a run’s report takes a dropped member for neither a false positive nor a detection', () => {
    const actions = [{ at: 200, kind: 'kill', node: 3 }]
    const scenario = { protocol, nodes: 16, params: { policy: 'healer', viewSize: 6 }, actions }
    expect(simulate(scenario, { rounds: 40 })).toMatchObject({
      falseAlarms: 0,
      killed: [
        {
          node: 3,
          firstSuspicionRound: null,
          allSuspicionRound: null,
          firstDeadRound: null,
          allDeadRound: null,
        },
      ],
    })
  })
})
