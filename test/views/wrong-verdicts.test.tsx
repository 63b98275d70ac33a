import { describe, expect, test } from 'vitest'
import { en as t } from '../../src/locales/en.ts'
import { wrongVerdict } from '../../src/model/cluster.ts'
import { timelineMarks } from '../../src/model/event-marks.ts'
import { readMemberLists } from '../../src/model/lists/rows.ts'
import { readFacts } from '../../src/model/observed/facts.ts'
import { eventIcon } from '../../src/model/simulated/event-filter.ts'
import { describedEvents } from '../../src/model/simulated/seen-events.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { metricsOf } from '../../src/sim/trace/queries/metrics.ts'
import { marksOf, publishMarks } from '../../src/views/graph/marks.ts'
import { flattenScene } from '../../src/views/graph/scene.ts'
import { legendItems } from '../../src/views/legend/items.ts'
import { MemberList } from '../../src/views/panel/member-list.tsx'
import { areasByLevel, drawGraph, labelsAt, SCREENS, textsIn, textsOf } from '../support/graph.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { markupOf } from '../support/page-text/render.tsx'
import { scenarioOf } from '../support/play.ts'

const KILL = { at: 60, kind: 'kill', node: 3 }
const PAUSE = { at: 60, kind: 'freeze', node: 4 }
const SPLIT = { at: 60, kind: 'partition', members: '0-1' }

async function runAt(tick, tFailMs, actions = [], nodes = 5) {
  const params = { exchange: 'push-pull', tFailMs }
  const run = openLocalRun(scenarioOf({ nodes, seed: 7, params, actions }))
  await drawAt(run, tick)
  return run
}

/** The wrong verdicts of the running nodes. */
function verdictsIn(run) {
  const cluster = readTracedCluster(run, t)
  const observers = cluster.order.filter(cluster.observes)
  return observers.flatMap((node) =>
    cluster.order.flatMap((member) => wrongVerdict(cluster, node, member) ?? []),
  )
}

/** A table has a red label. */
const alarmMarks = ({ scene }) =>
  flattenScene(scene).filter(
    ({ shape, fill, ink, text }) =>
      (shape === 'rect' && fill === 'alarmText') || (ink === 'alarmText' && /^wrong(:|$)/.test(text)),
  )

test('the wrong verdicts are the false positives that the panel counts', async () => {
  const run = await runAt(0, 500, [KILL, { ...PAUSE, forTicks: 40 }, { ...SPLIT, at: 90, forTicks: 40 }])
  const seen = new Set()
  for (let tick = 10; tick <= 160; tick += 5) {
    await drawAt(run, tick)
    const verdicts = verdictsIn(run)
    expect(verdicts).toHaveLength(metricsOf(run.frame).falseAlarms)
    if (tick < 90 || tick >= 130) expect(verdicts).not.toContain('cutOff')
    for (const each of verdicts) seen.add(each)
  }
  expect(seen).toEqual(new Set(['running', 'paused', 'cutOff']))
})

test('a member that is down is undetected or detected, and never judged wrongly', async () => {
  const run = await runAt(70, 1500, [KILL])
  expect(readFacts(run, 0, t).get(3)).toMatchObject({ state: 'killed', finding: 'unnoticed' })
  for (const tick of [70, 135, 250]) {
    await drawAt(run, tick)
    expect(verdictsIn(run)).toEqual([])
    expect(alarmMarks(await drawGraph(run))).toEqual([])
  }
})

test('a node that has stopped spreading a rumour holds no verdict', async () => {
  const run = openLocalRun(scenarioOf({ protocol: 'rumour', nodes: 8, params: { k: 1 } }))
  await drawAt(run, 200)
  expect(verdictsIn(run)).toEqual([])
})

test('a healed SWIM cluster says why it stays split, also after a kill', async () => {
  const actions = [KILL, { ...SPLIT, at: 400 }, { at: 1500, kind: 'heal' }]
  const run = openLocalRun(scenarioOf({ protocol: 'swim', nodes: 5, actions }))
  await drawAt(run, 1800)
  expect((await drawGraph(run)).input.cluster.caption().text).toBe(
    'The network works, but the cluster is split: 2 + 2 nodes. Nodes soon stop contacting a member that they have declared dead.',
  )
})

test.each([
  ['timestamps', [0, 1, 2], /3 \+ 6 nodes. The seed nodes that could bring the sides together are down.$/],
  ['timestamps', [0, 1], /4 \+ 6 nodes. Everyone still knows the seed nodes/],
  ['ring', [], /6 \+ 6 nodes. Nodes soon stop contacting/],
])(
  'after a heal, %s with the dead nodes %j says what keeps the sides apart',
  async (protocol, dead, caption) => {
    const kills = dead.map((node) => ({ ...KILL, node }))
    const actions = [...kills, { ...SPLIT, at: 600, members: '0-5' }, { at: 2000, kind: 'heal' }]
    const run = openLocalRun(scenarioOf({ protocol, nodes: 12, actions }))
    await drawAt(run, 2001)
    expect((await drawGraph(run)).input.cluster.caption().text).toMatch(caption)
  },
)

test('the rule of a central monitor says when the monitor is down', async () => {
  const run = openLocalRun(scenarioOf({ protocol: 'central', nodes: 5, actions: [{ ...KILL, node: 0 }] }))
  const rules = []
  for (const tick of [50, 70]) {
    await drawAt(run, tick)
    rules.push(readMemberLists(run, t).explanation)
  }
  expect(rules).toEqual([t.sentences.rules.monitor, t.sentences.rules.monitorDown])
})

describe('with a short timeout', () => {
  test('only the wrong row is marked, and the caption keeps to the crash', async () => {
    const run = await runAt(110, 500, [KILL])
    const picture = await drawGraph(run)
    const marked = [0, 1, 2, 4].filter((node) => textsOf(labelsAt(picture, node)).join().includes('wrongly'))
    expect(marked).toEqual([0])
    expect(textsOf(labelsAt(picture, 0)).join(' ')).toContain('n4 2.00 wrongly stale')
    expect(alarmMarks(picture)).toHaveLength(1)
    expect(picture.input.cluster.caption().text).toBe('n3 is down, and 4 of 4 nodes have removed its entry.')
    expect(markupOf(<MemberList run={run} observer={0} />, t).match(/title="wrong: it is up"/g)).toHaveLength(
      1,
    )
  })

  test('recovering from a false positive gets no tick', async () => {
    const run = await runAt(1000, 750)
    const events = describedEvents(run, run.events)
    const [, ...recoveries] = events.filter(({ kind }) => kind === 'agreed')
    expect(recoveries.length).toBeGreaterThan(3)
    expect(
      timelineMarks(events, t, run.schedule.timeBase).filter(({ icon }) => icon === 'check'),
    ).toHaveLength(1)
    expect(events.filter((item) => eventIcon(item) === 'check')).toHaveLength(1)
  })
})

describe('a paused node that is taken for dead', () => {
  test('is marked in the lists and in View as, but in no card or bubble', async () => {
    const run = await runAt(140, 1500, [PAUSE])
    const areas = areasByLevel(run)
    const at = (level) => drawGraph(run, { area: areas.get(level) })
    for (const level of areas.keys())
      expect(alarmMarks(await at(level)), level).toHaveLength(level === 'table' ? 4 : 0)
    expect(textsOf(labelsAt(await at('table'), 0))).toContain('wrongly stale')
    expect(textsOf(labelsAt(await drawGraph(run, SCREENS.phone), 0))).toContain('wrongly stale')
    run.viewState.set({ arrange: 'age' })
    expect(alarmMarks(await drawGraph(run))).toEqual([])
    run.viewState.set({ arrange: 'links', observer: 0 })
    const viewedAs = await drawGraph(run)
    expect(textsIn(viewedAs, 'outlines').join()).toMatch(/presumed dead paused since/)
    expect(viewedAs.input.cluster.caption().text).toBe('n0 is wrong: n4 is paused, not crashed.')
  })

  test('is said to be paused by its own label, beside one bubble of eleven nodes', async () => {
    const picture = await drawGraph(await runAt(160, 2000, [PAUSE], 12))
    expect(textsIn(picture, 'bubble-truth', 'bubble-shared')).toEqual([
      expect.stringMatching(/^n4 paused/),
      expect.stringMatching(/^Each of these presumes n4 dead/),
    ])
  })

  test('is not called detected, and its return earns no tick', async () => {
    const run = await runAt(140, 1500, [{ ...PAUSE, forTicks: 85 }])
    expect(readTracedCluster(run, t).caption().text).toBe(
      '4 of 4 nodes presume n4 dead, although it is only paused. All at once: they compare the same timestamp with equal clocks.',
    )
    await drawAt(run, 250)
    expect(verdictsIn(run)).toEqual([])
    const marks = timelineMarks(describedEvents(run, run.events), t, run.schedule.timeBase).filter(
      ({ tick }) => tick >= PAUSE.at,
    )
    expect(marks.map(({ text }) => text)).toContain('n4 presumed dead')
    expect(marks.filter(({ icon, text }) => icon === 'check' || text.includes('detect'))).toEqual([])
  })
})

test('converging after a failure or a partition keeps its tick', async () => {
  for (const action of [KILL, { ...SPLIT, forTicks: 80 }]) {
    const run = await runAt(250, 1500, [action])
    const marks = timelineMarks(describedEvents(run, run.events), t, run.schedule.timeBase)
    expect(
      marks.filter(({ text, tick }) => text.startsWith('converged at') && tick > action.at),
    ).toHaveLength(1)
  }
})

test('the legend explains the label only while it is on the graph', async () => {
  const run = await runAt(50, 1500, [PAUSE])
  const isExplained = async () => {
    publishMarks(run, (await drawGraph(run)).input)
    return legendItems(run, t).some(({ name }) => name === 'wrongly stale')
  }
  expect(await isExplained()).toBe(false)
  await drawAt(run, 140)
  expect(await isExplained()).toBe(true)
})

test('the panel’s table counts as a copy only while the graph shows whole lists', async () => {
  const isCopy = async (run) => {
    publishMarks(run, (await drawGraph(run)).input)
    return marksOf(run).get().hasWholeLists
  }
  const run = await runAt(50, 1500)
  expect(await isCopy(run)).toBe(true)
  run.viewState.set({ oneRow: true, present: true })
  expect(await isCopy(run)).toBe(false)
  run.viewState.set({ present: false, arrange: 'age' })
  expect(await isCopy(run)).toBe(false)
  expect(await isCopy(await runAt(50, 1500, [], 12))).toBe(false)
})
