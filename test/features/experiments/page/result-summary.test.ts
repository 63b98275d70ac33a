/** The sentences above an experiment's chart. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findingsIn } from '../../../../src/features/experiments/messages/findings.ts'
import { measureIn } from '../../../../src/features/experiments/messages/measure.ts'
import { formatOutcome } from '../../../../src/features/experiments/page/axis-labels.ts'
import { draftCellsOf, fixedParameters } from '../../../../src/features/experiments/page/draft-cluster.ts'
import {
  clusterOf,
  defaultPlanDraft,
  planOfDraft,
  withAxis,
  withCluster,
  withProtocol,
} from '../../../../src/features/experiments/page/plan-draft.ts'
import {
  rowsOf,
  summarizeResults,
  wrongEntriesWhereAccused,
} from '../../../../src/features/experiments/page/result-summary.ts'
import { shownOutcomes } from '../../../../src/features/experiments/page/shown-outcomes.ts'
import { toBlockResult } from '../../../../src/features/experiments/sweep/block.ts'
import { planText } from '../../../../src/features/experiments/sweep/plan.ts'
import { en as t } from '../../../../src/locales/en.ts'
import { defaultScenario } from '../../../../src/session/default-scenario.ts'
import { withValue } from '../../../../src/sim/core/scenario-variation.ts'
import { LOCAL_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'
import { planOf, sweep } from '../../../support/sweep.ts'
import ALARMS_BY_LOSS from '../sweep/plans/alarms-by-loss.json'

function summaryOf(results, outcome = shownOutcomes(results.plan, results.found)[0]): string[] {
  return summarizeResults({ ...results, outcome, centre: 'mean' }, t).map((text) => text.replace(/\s/g, ' '))
}

const FIVE_NODES = { name: 'nodes', values: [5] }
const FANOUTS = { name: 'fanout', values: [1, 2] }

/** Results in which each cell's runs took the given numbers of rounds. */
function spreadIn(axes: object, ...cells: (number | null)[][]) {
  const plan = planOf({ measure: 'spreading', ...axes })
  const found = cells.map((rounds, cell) =>
    toBlockResult(
      plan,
      { cell, block: 0 },
      rounds.map((allKnow) => ({ allKnow })),
    ),
  )
  return { plan, found }
}

const [SLOW, ALMOST_SLOW, FAST] = [
  [5, 6, 7, 6, 6, 6],
  [4, 6, 7, 6, 5, 8],
  [3, 4, 3, 3, 2, 3],
]
const NEVER = Array(6).fill(null)

test.each([
  [
    SLOW,
    FAST,
    'With Fanout 2, all nodes have the update sooner: in 6 of 6 pairs of runs. The mean (rounds) is 6 (Fanout 1) and 3 (Fanout 2).',
  ],
  [
    SLOW,
    ALMOST_SLOW,
    'The difference may be chance. With Fanout 2, all nodes have the update sooner: in 2 of 6 pairs of runs (1 the other way, 3 equal). The mean (rounds) is 6 for both.',
  ],
  [SLOW, SLOW, 'All nodes know (rounds): All 6 pairs of runs are equal. The mean is 6 for both.'],
  [SLOW.slice(1), FAST.slice(1), 'All nodes know (rounds): It takes at least 6 runs for each point'],
  [
    SLOW,
    [1, 1, 1, null, null, null],
    'All nodes know (rounds): Each side is ahead in 3 of 6 pairs of runs. Of 6 runs, 6 finished with Fanout 1, against 3 with Fanout 2.',
  ],
  [
    SLOW,
    NEVER,
    'With Fanout 1, all nodes have the update sooner: in 6 of 6 pairs of runs. Of 6 runs, 6 finished with Fanout 1, against none with Fanout 2.',
  ],
  [NEVER, SLOW, 'With Fanout 2, all nodes have the update sooner: in 6 of 6 pairs of runs.'],
  [NEVER, NEVER, 'All nodes know (rounds): This did not happen in any run.'],
])('two lines or two cells of %j and %j rounds', (one, other, start) => {
  for (const axes of [{ across: FIVE_NODES, lines: FANOUTS }, { across: FANOUTS }])
    expect(summaryOf(spreadIn(axes, one, other))[0].slice(0, start.length)).toBe(start)
})

/** Sixteen runs of 20 rounds, some of which take another number of rounds instead. */
const runsWith = (count: number, rounds: number) => Array(16).fill(20).fill(rounds, 0, count)
const BARELY = 'There is barely any difference.'

test('a small difference is barely one only if more than half of the pairs are equal', () => {
  const isBarely = (sooner: number) =>
    summaryOf(spreadIn({ across: FANOUTS }, runsWith(0, 20), runsWith(sooner, 19)))[0].includes(BARELY)
  expect([7, 8].map(isBarely)).toEqual([true, false])
})

test('two lines barely differ only if no point has a large difference', () => {
  const axes = { across: { name: 'loss', values: [0, 10] }, lines: FANOUTS }
  const [level, slight, large] = [runsWith(0, 20), runsWith(7, 19), runsWith(16, 10)]
  const isBarely = (last) => summaryOf(spreadIn(axes, level, level, slight, last))[0].includes(BARELY)
  expect([slight, large].map(isBarely)).toEqual([true, false])
})

test('a difference that rounding hides is stated only for the outcome that is shown', () => {
  const plan = planOf({ measure: 'weighing', across: FIVE_NODES, lines: FANOUTS })
  const found = [48_000, 48_001].map((bytes, cell) =>
    toBlockResult(plan, { cell, block: 0 }, Array(6).fill({ bytes, allDetected: 9, falsePositives: 0 })),
  )
  expect(summaryOf({ plan, found }, 'bytes')[0]).toMatch(/sends more bytes: in 6 of 6 .* 320 for both/)
  expect(summaryOf({ plan, found })).toHaveLength(2)
})

test('a rumour that never dies out is not said to miss more nodes', () => {
  const plan = planOf({
    measure: 'telling',
    scenario: { protocol: 'rumour' },
    across: { name: 'k', values: [1, 2] },
  })
  const found = [2, null].map((residue, cell) =>
    toBlockResult(plan, { cell, block: 0 }, Array(6).fill({ residue })),
  )
  expect(summaryOf({ plan, found })[0]).toMatch(/^With [^,]*1, a run is ahead: in 6 of 6 pairs/)
})

test('two lines are compared at each value across, and three are not compared', () => {
  const axes = { across: { name: 'loss', values: [0, 10] }, lines: FANOUTS }
  const sooner = 'With Fanout 2, all nodes have the update sooner: in 6 of 6 pairs of runs at'
  expect(summaryOf(spreadIn(axes, SLOW, SLOW, FAST, FAST))[0]).toContain(`${sooner} every point. The mean`)
  expect(summaryOf(spreadIn(axes, SLOW, SLOW, ALMOST_SLOW, FAST))[0]).toContain(
    `${sooner} Loss 10 %. Elsewhere, any difference may be chance.`,
  )
  expect(summaryOf(spreadIn(axes, SLOW, FAST, FAST, SLOW))[0]).toMatch(
    /sooner: .* Loss 0 %.* later: .* Loss 10 %/,
  )
  expect(summaryOf(spreadIn(axes, SLOW, SLOW, ALMOST_SLOW, SLOW))[0]).toContain(
    'At every point, any difference',
  )
  const three = { across: FIVE_NODES, lines: { name: 'fanout', values: [1, 2, 3] } }
  expect(summaryOf(spreadIn(three, SLOW, FAST, FAST))[0]).not.toMatch(/chance|pairs/)
})

test.each([
  ['spreading', 'timestamps', 'allKnow'],
  ['telling', 'rumour', 'residue'],
  ['noticing', 'swim', 'allDetected'],
  ['weighing', 'swim', 'allDetected'],
  ['calm', 'swim', 'falsePositives'],
  ['calm', 'push-sum', 'messages'],
  ['overlay', 'peer-sampling', 'deadLinks'],
])('%s of %s opens on %s, and names all its outcomes', (measure, protocol, first) => {
  const outcomes = shownOutcomes(planOf({ measure, scenario: { protocol }, across: FIVE_NODES }), [])
  expect(outcomes[0]).toBe(first)
  for (const names of [measureIn(t).outcomes, findingsIn(t).claims])
    expect(Object.keys(names)).toEqual(expect.arrayContaining(outcomes))
})

const WEIGHING = { measure: 'weighing', across: FIVE_NODES, trials: 10 }

test('a shorter timeout is weighed by detection time and false positives', () => {
  const results = sweep({ ...WEIGHING, lines: { name: 'tFailMs', values: [3000, 1000] } })
  expect(shownOutcomes(results.plan, results.found)).toEqual([
    'allDetected',
    'falsePositives',
    'bytes',
    'messageRate',
  ])
  expect(summaryOf(results).slice(0, 2)).toEqual([
    expect.stringMatching(
      /^With Timeout 1 s, all nodes detect a crash [\d.]+ s sooner: in 10 of 10 .*\(Timeout 3 s\).*\(Timeout 1 s\)/,
    ),
    expect.stringMatching(/^With Timeout 1 s, there are more false positives: in 10 of 10/),
  ])
})

slowTest('bytes are in the answer only if they differ', () => {
  const linesOf = (name, values) => summaryOf(sweep({ ...WEIGHING, lines: { name, values } }))
  expect(linesOf('protocol', ['timestamps', 'swim'])[2]).toMatch(
    /^With SWIM, a node sends fewer bytes: in 10 of 10/,
  )
  expect(linesOf('tFailMs', [4000, 5000])).toHaveLength(2)
})

slowTest('a count that falls because members stay accused is not presented as good', () => {
  const results = sweep({ ...ALARMS_BY_LOSS, trials: 5 })
  const accused = wrongEntriesWhereAccused({ ...results, outcome: 'falseAlarms' })
  expect(accused.map(({ across }) => across)).toEqual([20, 40, 60])
  expect(summaryOf(results, 'falseAlarms')[1]).toMatch(
    /^Members stay accused \(Loss 20 \/ 40 \/ 60 %\).*not a good/,
  )
  expect(summaryOf(results, 'bytes')).toHaveLength(1)
})

test('suspicions are in the answer where there is no false positive', () => {
  const results = sweep({ ...ALARMS_BY_LOSS, across: { name: 'loss', values: [1] }, trials: 3 })
  expect(summaryOf(results)).toEqual([
    'False positives (in 180 rounds): It happened in none of 3 runs.',
    expect.stringMatching(/^Healthy members newly suspected .*: The mean is [1-9]/),
  ])
})

test('accusations that never end are counted, and not presented as good', () => {
  const results = sweep({ measure: 'calm', across: { name: 'tFailMs', values: [500] }, trials: 2 })
  expect(summaryOf(results, 'falseAlarms')).toEqual([
    expect.stringContaining('The mean is 120.'),
    expect.stringMatching(/^Members stay accused: /),
  ])
})

test('members stay accused where more entries are wrong, yet fewer accusations begin', () => {
  const plan = planOf({
    measure: 'calm',
    scenario: { nodes: 48 },
    across: { name: 'tFailMs', values: [2000, 2500] },
  })
  const found = [
    { falseAlarms: 190, falsePairs: 20_000 },
    { falseAlarms: 2000, falsePairs: 2700 },
  ].map((trial, cell) => toBlockResult(plan, { cell, block: 0 }, Array(6).fill(trial)))
  expect(wrongEntriesWhereAccused({ plan, found, outcome: 'falseAlarms' })).toMatchObject([{ across: 2000 }])
})

slowTest('the form finds how often SWIM without indirect probes suspects, as the command does', async () => {
  const swim = withProtocol(
    defaultPlanDraft({ scenario: defaultScenario(registry, 5), registry }),
    null,
    'swim',
    registry,
  )
  const fields = fixedParameters(swim, draftCellsOf(swim, null, registry))
  expect(fields.map(({ name }) => name)).toContain('indirectChecks')
  const direct = withCluster(swim, null, withValue(clusterOf(swim, null), 'indirectChecks', 0))
  const draft = withAxis(
    { ...direct, measure: 'calm' },
    'across',
    { name: 'loss', values: [0.5, 1, 2] },
    registry,
  )
  const text = planText(planOfDraft(draft))
  const results = sweep(JSON.parse(text))
  const means = rowsOf(results, 'falseAlarms').map(({ mean }) => mean)
  expect(0 < means[0] && means[0] < means[1] && means[1] < means[2]).toBe(true)

  const [low, middle, high] = means.map((mean) => formatOutcome('alarms/node/hour', mean, t))
  expect(summaryOf(results)).toEqual([
    expect.stringMatching(/^False positives \(in 180 rounds\): The mean is /),
    `Healthy members newly suspected or presumed dead (per node and hour): The mean is ${low} (Loss 0.5 %), ${middle} (Loss 1 %), and ${high} (Loss 2 %).`,
  ])
  const folder = mkdtempSync(join(tmpdir(), 'suspicions-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const { stdout } = await cli(['sweep', '-', '--out', join(folder, 'results.jsonl')], { stdin: text })
  const rows = JSON.parse(stdout).rows.filter(({ outcome }) => outcome === 'falseAlarms')
  expect(rows.map(({ mean }) => mean)).toEqual(means)
})

slowTest(
  'a timeout so short that members stay accused is not presented as having fewer false positives',
  () => {
    const summaryFor = (values) =>
      summaryOf(
        sweep({
          measure: 'weighing',
          across: { name: 'nodes', values: [16] },
          lines: { name: 'tFailMs', values },
          trials: 5,
        }),
      ).at(-1)
    expect(summaryFor([250, 1000])).toMatch(
      /^With so many false positives \(Timeout 0.25 s\), a lower count need not be better/,
    )
    expect(summaryFor([1000, 5000])).not.toContain('need not be better')
  },
)

test('nobody stays accused where entries are wrong because a member is down', () => {
  const scenario = { actions: [{ at: 100, kind: 'kill', node: 1 }] }
  const results = sweep({ measure: 'calm', scenario, across: { name: 'nodes', values: [3] }, trials: 2 })
  expect(rowsOf(results, 'falsePairs')[0].mean).toBeGreaterThanOrEqual(25)
  expect(summaryOf(results).join()).not.toContain('stay accused')
})

test('a rumour’s time comes with the nodes that it missed', () => {
  const axes = { across: { name: 'nodes', values: [32] }, lines: { name: 'k', values: [2, 1] } }
  const [time, missed] = summaryOf(
    sweep({ measure: 'telling', scenario: { protocol: 'rumour' }, ...axes }),
    'lastHeard',
  )
  expect(time).toMatch(/the rumour reaches its last node/)
  expect(missed).toMatch(/^With [^,]*1, the rumour misses a larger share of the nodes/)
})

test('a comparison of SWIM’s settings says where its suspicions are counted', () => {
  const plan = { measure: 'weighing', scenario: { protocol: 'swim' }, across: FIVE_NODES, trials: 2 }
  expect(summaryOf(sweep(plan)).at(-1)).toBe(measureIn(t).suspicionsNotCounted)
})
