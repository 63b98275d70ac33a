/** What the page and the command answer for plans whose results are easy to misread. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { findingsIn } from '../../../../src/features/experiments/messages/findings.ts'
import { rowsOf } from '../../../../src/features/experiments/page/result-summary.ts'
import { shownOutcomes } from '../../../../src/features/experiments/page/shown-outcomes.ts'
import { SweepForm } from '../../../../src/features/experiments/page/sweep-form.tsx'
import { SweepResults } from '../../../../src/features/experiments/page/sweep-results.tsx'
import { MEASURES, measuresFor } from '../../../../src/features/experiments/sweep/measures.ts'
import { readPlan, unsuitedWarnings } from '../../../../src/features/experiments/sweep/plan.ts'
import { describeError } from '../../../../src/formats/describe-error.ts'
import { en } from '../../../../src/locales/en.ts'
import { zh } from '../../../../src/locales/zh.ts'
import { LOCAL_REGISTRY as registry } from '../../../../src/sim/engine/registry.ts'
import { DECLARATIONS } from '../../../../src/sim/protocols/registry.ts'
import { slowTest, someOf } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'
import { markupOf, plain } from '../../../support/page-text/render.tsx'
import { sweep } from '../../../support/sweep.ts'
import { stubWidth } from '../../../support/width.ts'
import BURSTS from '../sweep/plans/bursts.json'
import CLOSE_TIMEOUTS from '../sweep/plans/close-timeouts.json'
import RUMOUR_SPREADING from '../sweep/plans/rumour-spreading.json'
import SMALL_LOSS from '../sweep/plans/small-loss.json'
import SPREADING_PROTOCOLS from '../sweep/plans/spreading-protocols.json'
import UNFINISHED from '../sweep/plans/unfinished.json'

stubWidth(800)
beforeAll(() => {
  vi.stubGlobal('location', new URL('http://localhost/'))
  return () => vi.unstubAllGlobals()
})

function textOf(results, t = en): string {
  const progress = { text: '{}', ...results, state: 'done', done: 0, leftMs: null }
  return plain(markupOf(<SweepResults progress={progress} registry={registry} />, t)).replace(/\s/g, ' ')
}

test('timeouts that are 50 ms apart differ in every pair', () => {
  const results = sweep(CLOSE_TIMEOUTS)
  expect(textOf(results)).toMatch(
    /^With Timeout 2.05 s, all nodes detect a crash 0.05 s later: in 20 of 20 pairs of runs\. The mean/,
  )
  expect(textOf(results, zh)).toMatch(
    /^采用超时 2.05 秒时，全部节点发现故障的时间晚 0.05 秒：20 对运行中有 20 对如此。平均值/,
  )
})

test('a small loss delays a few runs and speeds up none', () => {
  expect(textOf(sweep(SMALL_LOSS))).toContain(
    'With Loss 5 %, all nodes have the update later: in 7 of 100 pairs of runs (0 the other way, 93 equal). That is more than chance.',
  )
})

slowTest('some finished runs against none are more than chance', () => {
  expect(textOf(sweep(UNFINISHED))).toContain(
    'That is more than chance. Of 20 runs, 13 finished with Loss 96 %, against none with Loss 100 %.',
  )
})

slowTest('four bursts of false positives do not tell two seeds apart', () => {
  expect(textOf(sweep(BURSTS))).toMatch(/^The difference may be chance\.[^.]*: in 4 of 100 pairs of runs/)
})

slowTest('runs without a false positive put no bound on the mean', () => {
  const results = sweep({ ...BURSTS, across: { name: 'nodes', values: [5] }, trials: 20 })
  const text = textOf(results)
  expect(text).toMatch(/^False positives \(in 180 rounds\): It happened in none of 20 runs\./)
  expect(text).toMatch(/In numbers.*in none of 20 runs/)
  expect(text).not.toMatch(/below|0\.15/)
})

slowTest('a mean that one burst makes says so', () => {
  const scenario = { protocol: 'swim', nodes: 16, params: { indirectChecks: 0 } }
  const across = { name: 'loss', values: [0.5, 1, 2] }
  const text = textOf(sweep({ measure: 'calm', scenario, across, trials: 20 }))
  expect(text).toContain(
    '0.15 (Loss 2 %). It happened in none of 20 runs (Loss 0.5 %), none of 20 runs (Loss 1 %), and 1 of 20 runs (Loss 2 %).',
  )
  expect(text).toMatch(/In numbers.*0\.15 \(.*\) · in 1 of 20 runs/)
})

test('the theory of push is shown only with a timeout that keeps members alive', () => {
  const textWith = (tFailMs: number) =>
    textOf(
      sweep({
        measure: 'spreading',
        scenario: { params: { tFailMs } },
        across: { name: 'nodes', values: [64] },
        trials: 1,
      }),
    )
  const [short, long] = [2000, 30_000].map(textWith)
  expect(short).toContain('The theory assumes that no member is marked stale')
  expect(short).not.toContain('Dotted')
  expect(long).toContain('Dotted: the theoretical mean')
  expect(long).not.toContain('The theory assumes')
})

test('a rumour is pointed to its own measure, and is not said never to spread', () => {
  const text = textOf(sweep(RUMOUR_SPREADING))
  expect(text).toMatch(/^This measure does not apply to rumour.* choose “How many nodes a rumour misses”\./i)
  expect(text).not.toMatch(/did not happen|worst run|unfinished/)
})

const ALL_PROTOCOLS = { ...SPREADING_PROTOCOLS, trials: 1 }

slowTest('protocols that spread no routine update are named, and the others keep their results', () => {
  const text = textOf(sweep(ALL_PROTOCOLS))
  expect(text).toMatch(
    /^This measure does not apply to rumour[^.]*, SWIM, Redis Cluster, and [^.,]*ring[^.,]*\./i,
  )
  expect(text).toContain('All nodes know (rounds): The mean ranges from 1 (all-to-all')
  expect(text).not.toMatch(/leaves out|unfinished|Not within/)
})

slowTest('the command still runs such a plan, keeps its rows, and warns of each protocol', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'unsuited-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const out = join(folder, 'results.jsonl')
  const swept = await cli(['sweep', '-', '--out', out], { stdin: JSON.stringify(ALL_PROTOCOLS) })
  for (const { stdout, stderr } of [swept, await cli(['merge', out])]) {
    expect(JSON.parse(stdout).rows).toHaveLength(9 * 2 * 2)
    const named = [...stderr.matchAll(/^warning: .*does not apply to (\w+)/gm)].map(([, name]) => name)
    expect(named).toEqual(['rumour', 'swim', 'redis', 'ring'])
    expect(stderr).toMatch(/apply to rumour.*a measure that does: telling\./)
  }
})

const PAIRS = MEASURES.flatMap((measure) => DECLARATIONS.map((protocol) => ({ measure, protocol })))

test.each(someOf(PAIRS, 17))(
  '$measure.name of $protocol.name gives a result, or says why not',
  ({ measure, protocol }) => {
    const raw = {
      measure: measure.name,
      scenario: { protocol: protocol.name },
      across: { name: 'nodes', values: [6] },
      trials: 3,
    }
    const reason = findingsIn(en).needs[measure.name]
    const read = readPlan(raw, registry)
    const [objection] = read.ok ? unsuitedWarnings(read.value, registry) : [read.error]
    if (objection) {
      expect(describeError(objection)).toContain(`does not apply to ${protocol.name}. ${reason}`)
      expect(measuresFor(protocol)).not.toHaveLength(0)
      const draft = { draft: raw, original: raw, registry }
      expect(plain(markupOf(<SweepForm {...draft} />, en))).toContain(reason)
      if (read.ok) expect(textOf({ plan: read.value, found: [] })).toContain(reason)
      return
    }
    const results = sweep(raw)
    const rows = shownOutcomes(results.plan, results.found).flatMap((outcome) => rowsOf(results, outcome))
    expect(rows[0].mean).toEqual(expect.any(Number))
    expect(
      rows.some(({ mean }) => mean > 0),
      'it measures something',
    ).toBe(true)
    expect(textOf(results)).not.toMatch(/does not apply|did not happen|NaN|undefined/)
  },
)
