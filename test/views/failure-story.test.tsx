/** The caption, the figures, the status and the properties agree, also off the path of a single kill. */
import { expect, test, vi } from 'vitest'
import { watchRun } from '../../src/app/embed/watch-run.ts'
import { en as t } from '../../src/locales/en.ts'
import { timelineMarks } from '../../src/model/event-marks.ts'
import { describedEvents } from '../../src/model/simulated/seen-events.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { tradeOffOf } from '../../src/model/trade-off.ts'
import { ClusterSummary } from '../../src/views/panel/cluster-summary.tsx'
import { slowTest } from '../support/cases.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { FIGURES, PROPERTIES } from '../support/page-text/failures.tsx'
import { plain, textsOf } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'

const OPENING = { params: { exchange: 'push-pull', tFailMs: 2000 } }
const MEANING = 'times that any node presumed any live member dead'
const NONE = 'False positives so far | 0'
const act = (kind, at, node = 3) => ({ at, kind, node })

function open(raw, ...actions) {
  return openLocalRun(scenarioOf({ nodes: 5, seed: 7, ...raw, actions }), {
    viewState: { view: 'graph', focus: 3 },
  })
}

async function pageAt(run, tick) {
  await drawAt(run, tick)
  return {
    caption: plain(readTracedCluster(run, t).caption().text),
    figures: FIGURES.says(run, t).join(' | '),
    status: textsOf(<ClusterSummary run={run} />, t, /<p class="condition[^>]*>(.*?)<\/p>/g)[0],
    properties: PROPERTIES.says(run, t),
  }
}

test('the figure counts the detections until all have detected the crash', async () => {
  const run = open({ ...OPENING, nodes: 12 }, act('kill', 100))
  expect((await pageAt(run, 120)).figures).toBe(`Detection so far | 0 of 11 | presume n3 dead | ${NONE}`)
  expect((await pageAt(run, 200)).figures).toBe(
    `Detection time | 1.775 s | from the crash until all presumed n3 dead | ${NONE}`,
  )
})

test('a verdict that outlasts a restart is out of date, and no false positive', async () => {
  const run = open({ protocol: 'heartbeats' }, act('kill', 200), act('restart', 500))
  expect(await pageAt(run, 530)).toEqual({
    caption: 'n3 is back, but 4 of 4 nodes do not know that.',
    figures: expect.stringContaining(NONE),
    status: 'Out of date n3 is back, but still listed as failed.',
    properties: ['Completeness holds so far', 'Accuracy holds so far'],
  })
  expect((await pageAt(run, 800)).figures).toContain(NONE)
  expect(run.events.some(({ wrongly }) => wrongly)).toBe(true)
  expect(describedEvents(run, run.events).some(({ wrongly }) => wrongly)).toBe(false)
})

test('the caption promises no news of a restarted node whose seed nodes are all down', async () => {
  const kills = [0, 1, 2, 3].map((node) => act('kill', 100, node))
  const run = open(OPENING, ...kills, act('restart', 600))
  expect((await pageAt(run, 3000)).caption).toBe(
    'n3 knows only its seed nodes n0, n1, and n2, which are all down. So it cannot find the nodes that are running.',
  )
})

test('a node restarts before it is detected', async () => {
  const { figures } = await pageAt(open(OPENING, act('kill', 100), act('restart', 120)), 400)
  expect(figures).toBe(
    `Before its restart | 0 of 4 | presumed n3 dead | ${NONE} | Detection of n3: it restarted before any node presumed it dead.`,
  )
})

test.each(['central', 'ring', 'phi', 'redis'])(
  '%s keeps its detection time when a node joins',
  async (protocol) => {
    const run = open({ protocol, nodes: 6 }, act('kill', 100), { ...act('join', 400, 5), through: 0 })
    const { figures } = await pageAt(run, 400)
    expect(figures).toMatch(/^Detection time .* n3 dead/)
    for (const tick of [410, 430, 800]) expect((await pageAt(run, tick)).figures).toBe(figures)
  },
)

test('the detection of a paused node counts from its crash, unless it was already given up', async () => {
  const killedAt = async (tick) =>
    (await pageAt(open(OPENING, act('freeze', 100), act('kill', tick)), 300)).figures
  expect(await killedAt(140)).toBe(
    `Detection time | 0.775 s | from the crash until all presumed n3 dead | ${NONE} | Detection of n3: counted from the crash, not the pause.`,
  )
  expect(await killedAt(200)).toBe(
    'Detection so far | 4 of 4 | presume n3 dead | False positives so far | 4 Show one | times that any node presumed any live member dead | Detection of n3: already presumed dead when it went down.',
  )
})

test('a suspicion violates accuracy only once it becomes a verdict', async () => {
  const run = open({ protocol: 'swim' }, act('freeze', 200))
  expect(await pageAt(run, 260)).toEqual({
    caption: expect.stringContaining('suspect'),
    figures: `${NONE} | ${MEANING} | A suspicion is not yet a verdict, so it does not count.`,
    status: expect.stringMatching(/^Waiting/),
    properties: [],
  })
  const later = await pageAt(run, 500)
  expect(later.figures).toContain('False positives so far | 4')
  expect(later.properties).toContain('Accuracy is violated')
})

test('a leave is no failure', async () => {
  expect(await pageAt(open(OPENING, act('leave', 100)), 120)).toEqual({
    caption: 'n3 has left, and is listed as alive by 4 of 4 nodes. This protocol sends no goodbye.',
    figures: `${NONE} | ${MEANING}`,
    status: 'Leaving A node has left, but some still list it.',
    properties: [],
  })
})

test('with every node killed, nothing is counted', async () => {
  const run = open(OPENING, ...[0, 1, 2, 3, 4].map((node) => act('kill', 100, node)))
  expect(await pageAt(run, 120)).toMatchObject({
    caption: 'No node is up.',
    figures: `Detection so far | – | presume n3 dead | ${NONE} | Detection of n3: no node is running.`,
    status: 'No node is up.',
  })
})

test('a restarted node that never knew the other crashed node is not counted', async () => {
  const run = open(OPENING, act('kill', 100), act('kill', 100, 4), act('restart', 300, 4))
  expect(await pageAt(run, 400)).toMatchObject({
    caption: 'n3 is down, and 3 of 3 nodes have removed its entry.',
    figures: `Detection time | 1.775 s | from the crash until all presumed n3 dead | ${NONE}`,
    status: 'Converged All beliefs are correct.',
  })
})

test('a short timeout does not partition the network', async () => {
  const run = open({ nodes: 12, params: { ...OPENING.params, tFailMs: 500 } })
  for (let tick = 100; tick < 300; tick += 7)
    expect((await pageAt(run, tick)).status).toMatch(/^False positives/)
})

slowTest('the caption tells what the sides of a healed partition wait for, and their reunion', async () => {
  const run = open(
    { ...OPENING, nodes: 12 },
    { at: 100, kind: 'partition', members: '0-5' },
    { at: 200, kind: 'heal' },
  )
  const story = new Set()
  for (let tick = 201; tick < 450; tick += 2)
    story.add((await pageAt(run, tick)).caption.replace(/\d[\d.]*/g, '#').replace('says', 'say'))
  expect([...story].slice(0, 5)).toEqual([
    expect.stringContaining('Stale members get no calls. Seed nodes are retried'),
    expect.stringContaining('one call to a seed can bring the sides together'),
    'The network works again. Between the sides, # of # entries say “alive”.',
    'The sides are one cluster again, # s after the network healed. It began when n# called the seed node n#',
    expect.stringContaining('is at timestamp'),
  ])
})

const split = (at, forTicks) => ({ at, kind: 'partition', members: '0-1', forTicks })

async function captionsOf(run, fromTick, toTick) {
  const captions = []
  for (let tick = fromTick; tick < toTick; tick += 5) {
    await drawAt(run, tick)
    captions.push(plain(readTracedCluster(run, t).caption().text))
  }
  return captions.join(' ')
}

slowTest.each([
  ['a crash', OPENING, [split(100, 10), act('kill', 109)]],
  ['a pause', OPENING, [split(100, 10), { ...act('freeze', 105), forTicks: 400 }]],
  ['a restart', { protocol: 'heartbeats' }, [act('kill', 400), act('restart', 650), split(660, 5)]],
])('a harmless partition is not blamed for %s', async (_, raw, actions) => {
  expect(await captionsOf(open(raw, ...actions), 110, 750)).not.toMatch(/works again|one cluster again/)
})

test('a reunion is timed by the last recovery, although a paused node prevents convergence', async () => {
  const run = open(OPENING, act('freeze', 90, 4), split(100, 100))
  const captions = await captionsOf(run, 200, 500)
  const ms = (run.events.findLast(({ kind }) => kind === 'recovered').tick - 200) * 25
  expect(captions).toContain(plain(t.narration.reunited(ms)))
})

test.each([OPENING, { protocol: 'swim' }])(
  'the timeline and the next event agree with the figure when a node never knew the member: %j',
  async (raw) => {
    const run = open(raw, { at: 0, kind: 'partition', members: '4' }, act('kill', 100))
    const emit = vi.fn()
    watchRun(run, { state: async () => null }, emit)
    await drawAt(run, 600)
    const { last, counts } = tradeOffOf(run).detection
    expect(counts.unaware).toBe(1)
    const marks = timelineMarks(describedEvents(run, run.events), t, run.schedule.timeBase)
    expect(marks.filter(({ look }) => look === 'ok')).toMatchObject([{ tick: last.tick }])

    await vi.waitUntil(() => emit.mock.lastCall)
    const publicKinds = emit.mock.lastCall[0].news.map(({ kind }) => kind)
    expect(publicKinds).toContain('first-noticed')
    expect(publicKinds).not.toContain('all-noticed')

    run.player.setEventFilter('all-noticed')
    expect(await run.player.backToEvent()).toMatchObject({ tick: last.tick, node: 3 })
  },
)
