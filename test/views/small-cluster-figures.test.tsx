/** The event log, the panel, Spread and a lesson's figure agree with the picture. */

import { expect, test } from 'vitest'
import { TradeOffFigures } from '../../src/app/playground/controls/trade-off-figures.tsx'
import { lesson } from '../../src/features/course/lessons/lifeguard/lesson.ts'
import { countFalsePositivesBetween } from '../../src/features/course/trace-queries.ts'
import { en as t } from '../../src/locales/en.ts'
import { nodeBadges } from '../../src/model/simulated/actual-state.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { falsePositivesAboutHealthy } from '../../src/model/trade-off.ts'
import { createVerdictCheck } from '../../src/model/verdicts.ts'
import { publicEventsOf } from '../../src/sim/trace/queries/run-events.ts'
import { EventLog } from '../../src/views/events/event-log.tsx'
import { ClusterSummary } from '../../src/views/panel/cluster-summary.tsx'
import { SpreadView } from '../../src/views/spread/spread-view.tsx'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { plain, textsOf } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'
import { stubWidth } from '../support/width.ts'

stubWidth(600)

const KILL = { at: 100, kind: 'kill', node: 3 }
const ZOMBIE = {
  protocol: 'heartbeats',
  nodes: 7,
  seed: 17,
  params: { tFailMs: 2000 },
  actions: [KILL, { at: 400, kind: 'join', node: 6, through: 0 }],
}
const KILLED = { nodes: 5, seed: 7, params: { exchange: 'push-pull', tFailMs: 2000 }, actions: [KILL] }

async function runTo(tick, raw) {
  const run = openLocalRun(scenarioOf(raw))
  await drawAt(run, tick)
  return run
}

const textOf = (part) => textsOf(part, t, />([^<]+)</g).join(' | ')

test('the log says when a dead member is listed as alive again', async () => {
  const run = await runTo(310, ZOMBIE)
  const [newest] = textsOf(<EventLog run={run} />, t, /<li[ >](.*?)<\/li>/g)
  expect(newest).toContain('4 nodes believe n3 is alive again, although it is down')
  expect(publicEventsOf(run.trace, run.schedule, run.protocol).some(({ stopped }) => stopped)).toBe(false)
})

test('a node counts only once it has joined', async () => {
  expect(textOf(<ClusterSummary run={await runTo(390, ZOMBIE)} />)).toContain('Up | 5 of 6')
  expect(textOf(<ClusterSummary run={await runTo(410, ZOMBIE)} />)).toContain('Up | 6 of 7')
})

test('a verdict on a member that has restarted since is not marked as wrong', async () => {
  const run = await runTo(201, { ...KILLED, actions: [KILL, { at: 200, kind: 'restart', node: 3 }] })
  expect(createVerdictCheck(run, run.frame)(0, 3, run.frame.beliefs[3])).toBeNull()
  expect(readTracedCluster(run, t).lists.row(0, 3).state).toMatch(/stale|removed/)
  expect(readTracedCluster(run, t).describe(3)).not.toContain('wrong')
})

const PAUSED_OBSERVER = {
  nodes: 5,
  seed: 4,
  params: { exchange: 'push-pull', tFailMs: 1500 },
  actions: [KILL, { at: 95, kind: 'freeze', node: 1, forTicks: 90 }],
}

test.each([null, 'outages', 'believed', 'focus'])(
  'Spread lists no false positive about a paused node as a detection, if a link names the chart %s',
  async (chart) => {
    const run = await runTo(200, PAUSED_OBSERVER)
    run.viewState.set({ chart })
    expect(textsOf(<SpreadView run={run} />, t, /<h2>(.*?)<\/h2>/g)).toEqual([
      'Failure detection',
      'Spread',
      'Network load',
    ])
    const { heading, crashed, show } = t.spread.detection
    const rest = [heading, crashed('n3'), show('n3')].reduce(
      (text, offer) => text.replace(offer, ''),
      textOf(<SpreadView run={run} />),
    )
    expect(rest).not.toMatch(/detect|believ|stale|paused/i)
  },
)

test('Spread opens on the curve of the newest timestamp that every running node has', async () => {
  const run = await runTo(150, KILLED)
  const held = [0, 1, 2, 4].map((node) => run.frame.stamps[node * 5])
  const text = textOf(<SpreadView run={run} />)
  expect(text).toContain(`Nodes that have n0’s timestamp ${(Math.min(...held) / 1000).toFixed(2)} s`)
  expect(text).toMatch(/All 4 have .* nodes that have it .* Follow n0’s next timestamp .* Network load/)
  expect(run.viewState.get().followed).toBeNull()
})

test('Spread promises no theory curve before it knows that it has one', async () => {
  const offer = textOf(<SpreadView run={await runTo(0, KILLED)} />)
  expect(offer).toContain('Follow one timestamp')
  expect(offer).not.toContain('theory')
})

test('the Lifeguard task counts and shows the verdicts on healthy nodes, and marks the slow ones', async () => {
  const run = await runTo(1200, lesson.practice.scenario)
  const figures = textOf(<TradeOffFigures run={run} isInLesson />)
  expect(figures).toContain('False positives about healthy nodes | 6 | Show one')
  expect(figures).toContain('false positives in all: 67')
  expect(countFalsePositivesBetween(run, 0, 1200), 'a lesson counts no suspicions').toBe(67)
  const { member, tick } = falsePositivesAboutHealthy(run).latest
  expect(member).toBeGreaterThan(2)
  await drawAt(run, tick)
  const badges = [0, 1, 2, 3].map((node) => plain(nodeBadges(run, node, t).slow ?? ''))
  expect(badges).toEqual(['6.0 s late', '6.0 s late', '6.0 s late', ''])
})
