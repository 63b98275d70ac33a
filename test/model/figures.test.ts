import { expect, test } from 'vitest'
import { en as t } from '../../src/locales/en.ts'
import { totalFigure } from '../../src/model/figures/false-positives.ts'
import { lessonFigures, panelFigures } from '../../src/model/figures/panel.ts'
import { traceFigures } from '../../src/model/figures/status.ts'
import { tradeOffOf } from '../../src/model/trade-off.ts'
import { metricsOf } from '../../src/sim/trace/queries/metrics.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { plain } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'

/**
 * Five nodes send each other a heartbeat every 250 ms, which is ten ticks. n3 stops at tick 100, so the other four give
 * it up about a second later.
 */
async function runAt(tick, kind = 'kill') {
  const actions = [{ at: 100, kind, node: 3 }]
  const scenario = scenarioOf({ protocol: 'all-to-all', nodes: 5, params: { tFailMs: 1000 }, actions })
  const run = openLocalRun(scenario, { viewState: { focus: 3 } })
  await drawAt(run, tick)
  return run
}

const lineOf = ({ label, prefix, value, meaning, notes = [] }) =>
  plain([label, prefix, value, meaning, ...notes].filter(Boolean).join(' | '))

const MEANING = 'times that any node presumed any live member dead'

const panelOf = (run, results = {}) =>
  panelFigures(run, { now: tradeOffOf(run), before: null, ...results }, t)

test.each([
  [90, 'kill', ['False positives so far | 0']],
  [120, 'kill', ['Have detected n3 | 0 of 4', 'False positives so far | 0']],
  [160, 'kill', ['n3 detected by all after | 1.0 s', 'False positives so far | 0']],
  [160, 'freeze', ['Wrong about n3 now | 4', 'False positives so far | 4']],
])('a lesson at tick %i of a run with a %s', async (tick, kind, lines) => {
  const run = await runAt(tick, kind)
  expect(lessonFigures(run, { now: tradeOffOf(run), before: null, healthy: null }, t).map(lineOf)).toEqual(
    lines,
  )
})

test.each([
  [90, 'kill', [`False positives so far | 0 | ${MEANING}`]],
  [120, 'kill', ['Detection so far | 0 of 4 | presume n3 dead', 'False positives so far | 0']],
  [
    160,
    'kill',
    ['Detection time | 0.95 s | from the crash until all presumed n3 dead', 'False positives so far | 0'],
  ],
  [160, 'freeze', [`False positives so far | 4 | ${MEANING}`]],
])('the panel at tick %i of a run with a %s', async (tick, kind, lines) => {
  expect(panelOf(await runAt(tick, kind)).map(lineOf)).toEqual(lines)
})

test.each([
  [120, 120, ['before: 0 of 4', 'before: 0']],
  [120, 160, []],
  [160, 120, ['before: all after 0.95 s']],
  [160, 200, ['before: 0.95 s']],
])('the values from tick %i, beside those of tick %i', async (earlier, tick, expected) => {
  const figures = panelOf(await runAt(tick), { before: tradeOffOf(await runAt(earlier)) })
  expect(figures.flatMap(({ notes }) => notes).map(plain)).toEqual(expected)
})

test('a large cluster’s counts are lower bounds, and are never rounded up', async () => {
  const run = await runAt(0)
  const lineFor = (falsePositives) =>
    lineOf(totalFigure(run, { falsePositives, coverage: { members: [3], fromRound: 0 } }, t))
  expect(lineFor({ givenUp: 0, suspected: 7 })).toBe(
    'False positives so far | 0 seen | suspicions raised about any node while it ran: at least 7',
  )
  expect(lineFor({ givenUp: 199_999, suspected: 0 })).toBe('False positives so far | at least | 199,999')
})

test.each([
  ['kill', 'Show the last detection'],
  ['freeze', 'Show one'],
])('after a %s, the panel offers “%s”', async (kind, label) => {
  const run = await runAt(160, kind)
  const actionsOf = (figures) => figures.flatMap(({ link, button }) => (link ?? button)?.label ?? [])
  expect(actionsOf(panelOf(run))).toEqual([label])
})

test('only an embedded page’s summary counts failures, and it leaves out a count of zero', async () => {
  const run = await runAt(120)
  const failures = () => traceFigures(run, metricsOf(run.frame), t).filter(({ isWrong }) => isWrong)
  expect(failures()).toEqual([])
  run.viewState.set({ hide: ['header'] })
  expect(failures()).toMatchObject([{ label: t.clusterStatus.unnoticed, value: '1' }])
})
