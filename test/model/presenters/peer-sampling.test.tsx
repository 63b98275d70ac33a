import { mean } from 'd3'
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { OverlaySummary } from '../../../src/model/presenters/partial-view/summary.tsx'
import { answerOf } from '../../../src/model/race/answer.ts'
import { readRace } from '../../../src/model/race/race.ts'
import { tableOf } from '../../../src/model/race/table.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { memberLists } from '../../../src/session/exports/member-lists.ts'
import { inDegreesOf, viewOf } from '../../../src/sim/trace/queries/overlay.ts'
import { distance } from '../../../src/ui/draw/geometry.ts'
import { createStage } from '../../../src/views/graph/stage.ts'
import { drawnLinks } from '../../../src/views/graph/styles.ts'
import { legendItems } from '../../../src/views/legend/items.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { drawCluster, drawGraph, labelsAt, textsOf, viewportOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { textsOf as textsIn } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'
import { drawSpaceTime } from '../../support/space-time.ts'

const ROUND = 50

async function open(nodes: number, tick: number, params = {}, actions = []) {
  const run = openLocalRun(scenarioOf({ protocol: 'peer-sampling', nodes, params, actions }))
  await drawAt(run, tick)
  return run
}

const killOdd = (nodes: number, at: number) =>
  Array.from({ length: nodes / 2 }, (_, half) => ({ at, kind: 'kill', node: 2 * half + 1 }))

test('the links are the views, with their direction, and the shade grows with the in-degree', async () => {
  const run = await open(16, 5 * ROUND, { viewSize: 4 })
  const { input } = await drawGraph(run)
  const { order, metric } = input.cluster
  expect(drawnLinks(input).map(({ a, b }) => [a, b])).toEqual(
    order.flatMap((node) => viewOf(run.frame, node).map((member) => [node, member])),
  )
  const degrees = inDegreesOf(run.frame)
  expect(order.map(metric.text)).toEqual(degrees.map(String))
  const shades = order.toSorted((a, b) => degrees[a] - degrees[b]).map(metric.shade)
  expect(shades).toEqual(shades.toSorted((a, b) => a - b))
  expect(shades[0]).toBeLessThan(shades.at(-1))
})

test('a node alone has a shade and a place', async () => {
  const { metric } = readTracedCluster(await open(1, ROUND), en)
  expect(metric.shade(0)).toBe(0)
  expect(metric.distance(0)).toBeGreaterThan(0)
})

test('before the first tick the graph shows the starting overlay', async () => {
  const run = await open(5, 1, { overlay: 'star' })
  await drawAt(run, 0)
  expect(drawnLinks((await drawGraph(run)).input).map(({ a, b }) => `${a}→${b}`)).toEqual([
    '0→1',
    '1→0',
    '2→0',
    '3→0',
    '4→0',
  ])
})

test('before the first tick the list, the description and the measures agree with it', async () => {
  const run = await open(12, 1, { viewSize: 4 })
  await drawAt(run, 0)
  const { lists, describe } = readTracedCluster(run, en)
  expect(lists.wholeList(0).members).toEqual([1, 2, 10, 11])
  expect(describe(0)).toMatch(/4 believe it is alive/)
  expect(textsIn(<OverlaySummary run={run} />, en, /<\/th><td>(.+?)<\/td>/g).slice(0, 4)).toEqual([
    'yes',
    '0%',
    '0.0',
    '0.50',
  ])
})

test('a comparison has the overlay’s measures, and none of failure detection', async () => {
  const [run, otherRun] = await Promise.all(
    ['healer', 'blind'].map((policy) => open(16, 9 * ROUND, { policy }, killOdd(16, ROUND))),
  )
  const race = readRace(run, otherRun)
  const answer = answerOf(race, ['Healer', 'Blind'], 'messages', en)
  const { main, more } = tableOf(race, answer, [run, otherRun], en)
  expect([
    ...answer.charts.map(({ title }) => title),
    ...[...main, ...more].map(({ label }) => label),
  ]).toEqual([
    'Time until no view has the crashed node',
    'Messages per node and second',
    'Links to dead nodes',
    'In-degree, std. dev.',
    'Clustering',
    'Bytes per node and second',
  ])
})

test('a table lists only the members of the view, with their ages', async () => {
  const run = await open(5, 1, { viewSize: 2 })
  expect(textsOf(labelsAt(await drawGraph(run), 0)).join(' ')).toBe('age n1 0 n4 0 n0')
  await drawAt(run, 4 * ROUND)
  const picture = await drawGraph(run, { area: { width: 2400, height: 1600 } })
  for (const node of picture.input.cluster.order) {
    const rows = viewOf(run.frame, node).flatMap((member) => [
      `n${member}`,
      `${run.frame.notes[0][5 * node + member]}`,
    ])
    // An entry that is new in this round reads "– → age".
    const texts = textsOf(labelsAt(picture, node)).filter((text) => !'–→'.includes(text))
    expect(texts).toEqual(['age', ...rows, `n${node}`])
  }
})

slowTest('a ring has a hole, which has filled up after some rounds of stepping', async () => {
  const run = await open(48, 1)
  const options = { stage: createStage(), viewport: viewportOf() }
  const holeAt = async (tick: number) => {
    await drawAt(run, tick)
    const { positions: points } = drawCluster(run, readTracedCluster(run, en), options).input.layout
    const centre = { x: mean(points, ({ x }) => x), y: mean(points, ({ y }) => y) }
    const radii = points.map((point) => distance(point, centre))
    return Math.min(...radii) / Math.max(...radii)
  }
  expect(await holeAt(1)).toBeGreaterThan(0.4)
  for (let round = 1; round < 12; round++) await holeAt(round * ROUND)
  expect(await holeAt(12 * ROUND)).toBeLessThan(0.2)
})

slowTest('parts that have forgotten each other stand apart, and the caption says so', async () => {
  const partition = { at: ROUND, kind: 'partition', members: '0-15', forTicks: 0 }
  const run = await open(32, 1, { policy: 'healer', overlay: 'random' }, [partition])
  const options = { stage: createStage(), viewport: viewportOf() }
  let input = null
  for (let round = 1; round <= 30; round++) {
    await drawAt(run, round * ROUND)
    input = drawCluster(run, readTracedCluster(run, en), options).input
  }
  const xs = input.positions.map(({ x }) => x)
  expect(Math.max(...xs.slice(0, 16))).toBeLessThan(Math.min(...xs.slice(16)))
  expect(input.cluster.caption().text).toBe(
    'The network is split: 16 + 16 nodes. The overlay has split into 2 parts. No node knows a member of another part.',
  )
})

test('the caption, the dashed arrows and the panel count the same links to dead nodes, until none is left', async () => {
  const run = await open(24, 0, { policy: 'healer' }, killOdd(24, 4 * ROUND))
  const counts = []
  for (const round of [5, 8, 30]) {
    await drawAt(run, round * ROUND)
    const { input, scene } = await drawGraph(run)
    const dead = input.cluster.order
      .flatMap((node) => viewOf(run.frame, node))
      .filter((member) => member % 2).length
    const dashed = scene.shapes.find(({ shape, ink }) => shape === 'strokes' && ink === 'alarm')
    expect((dashed?.points.length ?? 0) / 4).toBe(dead)
    expect(input.cluster.caption().text).toMatch(dead > 0 ? `${dead} of 96 links` : 'Each running node')
    const cells = textsIn(<OverlaySummary run={run} />, en, /<td>(.+?)<\/td>/g)
    expect(cells).toContain(en.format.percent(dead / 96))
    counts.push(dead)
  }
  expect(counts[0]).toBeGreaterThan(counts[1])
  expect(counts[2]).toBe(0)
})

test.each(someOf(['blind', 'healer', 'swapper'], 1))(
  'each merge of the %s shows what was sent, added, kept and dropped',
  async (policy) => {
    const run = await open(16, 3 * ROUND, { viewSize: 6, policy })
    let drops = 0
    for (let step = 0; step < 8; step++) {
      await run.player.stepMessage(1)
      run.player.draw(0, false)
      const { merge } = (await drawGraph(run)).input.cluster
      const { flight, sent, merged, rows, changes } = merge
      const having = (lists, node, ...states) =>
        lists.members.filter((member) => states.includes(lists.row(node, member).state))
      expect(rows.map(({ member }) => member)).toContain(flight.from)
      // The sender's table is the one from which it made the offer.
      for (const { member, text } of rows)
        expect(member === flight.from ? '0' : sent.row(flight.from, member).value).toBe(text)
      expect(having(merged, flight.to, 'added', 'kept')).toEqual(viewOf(run.frame, flight.to))
      for (const member of having(merged, flight.to, 'added'))
        expect(changes(flight.to, member).value).toBe('–')
      // An offered age that is lower than the receiver's wins, and its row is highlighted.
      for (const { member, isNew } of rows) {
        expect(merge.changed.includes(member)).toBe(isNew)
        if (isNew) expect(changes(flight.to, member)).not.toBeNull()
      }
      expect(merge.caption).toMatch(/Then every age goes up by one\.$/)
      drops += having(merged, flight.to, 'dropped').length
    }
    expect(drops).toBeGreaterThan(0)
  },
)

test('space–time draws the messages of every node', async () => {
  const run = await open(12, 3 * ROUND, { viewSize: 4 })
  expect(new Set(drawSpaceTime(run).window.arrows.map(({ from }) => from)).size).toBe(12)
})

test('the export of the member lists has the ages', async () => {
  const run = await open(5, ROUND, { viewSize: 2 })
  const { head, round } = memberLists.open({ ...run, scenario: run.schedule.scenario })
  const [member] = viewOf(run.frame, 0)
  expect(head + round(null, run.frame)).toMatch(
    `belief,age,age_ms\n1,250,n0,n${member},live,${run.frame.notes[0][member]},\n`,
  )
})

test('nothing speaks of failure detection, rumours or followed updates', async () => {
  const run = await open(12, 6 * ROUND, {}, killOdd(12, ROUND))
  run.viewState.dispatch({ type: 'follow', update: { member: 0, stamp: 1 } })
  const { input, scene } = await drawGraph(run)
  const texts = [
    ...legendItems(run, en).map(({ text }) => text),
    ...scene.groups.flatMap(({ label, shapes }) => [label, ...textsOf(shapes)]),
    ...textsIn(<OverlaySummary run={run} />, en, />([^<]+)</g),
    input.cluster.caption().text,
  ]
  expect(texts.filter((text) => /stale|suspect|detect|positive|rumour|told|news/i.test(text))).toEqual([])
  expect(input.cluster.spread).toBeNull()
})
