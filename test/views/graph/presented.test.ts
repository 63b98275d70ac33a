/** The graph on a projector of 1280×720. */
import { min } from 'd3'
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { overlaps } from '../../../src/ui/draw/geometry.ts'
import { boxOfLabel } from '../../../src/ui/draw/pen.ts'
import { squareAt } from '../../../src/views/graph/layout/list-placement.ts'
import { someOf } from '../../support/cases.ts'
import { drawGraph, labelsAt, labelsOf, textsOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const BESIDE_CHART = { area: { width: 937, height: 489 }, textScale: 4 / 3 }
const WITHOUT_CHART = { ...BESIDE_CHART, area: { width: 1110, height: 489 } }
const TIMESTAMPS = { params: { exchange: 'push-pull', tFailMs: 2000 } }
const SWIM = { protocol: 'swim', params: { roundMs: 250 } }
const PAUSE = { at: 200, kind: 'freeze', node: 3, forTicks: 40 }

async function presentAt(tick, raw) {
  const run = openLocalRun(scenarioOf({ nodes: 5, ...raw }))
  run.viewState.set({ present: true })
  await drawAt(run, tick)
  return run
}

const smallestText = (shapes) => min(labelsOf(shapes), ({ size }) => size)
const read = (shapes) => textsOf(shapes).join(' / ').replaceAll('\u00a0', ' ')

test.each([
  ['swim', 'incarnation / n0'],
  ['heartbeats', 'heartbeat / local time / time left / n0'],
  ['phi', 'heartbeat / φ / time left / n0'],
])('the lists of %s are as large as those of timestamps', async (protocol, headings) => {
  const listOf = async (raw) => labelsAt(await drawGraph(await presentAt(200, raw), BESIDE_CHART), 1)
  const list = await listOf({ protocol })
  expect(read(list)).toContain(headings)
  expect(smallestText(list)).toBeCloseTo(smallestText(await listOf(TIMESTAMPS)))
})

test.each([en, zh])(
  'a list’s heading stands above its timestamps, and not above the names, in $language',
  async (t) => {
    const picture = await drawGraph(await presentAt(200, TIMESTAMPS), BESIDE_CHART, t)
    const list = picture.scene.groups.find(({ kind, label }) => kind === 'list' && label).shapes
    const [heading, bars, name, value] = labelsOf(list).map(boxOfLabel)
    expect(textsOf(list).slice(0, 3)).toEqual([
      t.lists.stamps.timestamp,
      t === en ? 'timer' : t.lists.timeLeft,
      'n0',
    ])
    expect(heading.x).toBeGreaterThan(name.x + 0.8 * name.width)
    expect(heading.x + heading.width).toBeGreaterThanOrEqual(value.x + value.width - 1)
    expect(bars.x).toBeGreaterThan(heading.x + heading.width)
  },
)

test.each(
  someOf(
    DECLARATIONS.map(({ name }) => name),
    3,
  ),
)('the lists of %s stay when a node is killed', async (protocol) => {
  const run = await presentAt(200, { protocol, actions: [{ at: 200, kind: 'kill', node: 3 }] })
  const { level } = (await drawGraph(run, BESIDE_CHART)).input
  for (const tick of [210, 300, 700]) {
    await drawAt(run, tick)
    expect((await drawGraph(run, BESIDE_CHART)).input.level, `at ${tick}`).toBe(level)
  }
})

test.each([160, 200])(
  'the lists keep the timestamp of a killed node at tick %i, and their size',
  async (tick) => {
    const run = await presentAt(100, { ...TIMESTAMPS, actions: [{ at: 110, kind: 'kill', node: 3 }] })
    const healthy = smallestText(labelsAt(await drawGraph(run, BESIDE_CHART), 1))
    await drawAt(run, tick)
    for (const t of [en, zh]) {
      const { scene } = await drawGraph(run, BESIDE_CHART, t)
      expect(scene.groups.filter(({ shapes }) => read(shapes).includes('n3 / 2.50'))).toHaveLength(4)
    }
    expect(smallestText(labelsAt(await drawGraph(run, BESIDE_CHART), 1))).toBeCloseTo(healthy)
  },
)

/** Returns the pictures of the next steps that have a merge. */
async function nextMerges(run, screen, steps) {
  const pictures = []
  for (let step = 0; step < steps; step++) {
    await run.player.stepMessage(1)
    run.player.draw(0, false)
    pictures.push(await drawGraph(run, screen))
  }
  return pictures.filter(({ input }) => input.cluster.merge)
}

test.each(
  someOf(
    [
      ['SWIM', 5, SWIM, WITHOUT_CHART],
      ['SWIM', 12, SWIM, WITHOUT_CHART],
      ['timestamps', 5, TIMESTAMPS, BESIDE_CHART],
      ['timestamps', 12, TIMESTAMPS, BESIDE_CHART],
      ['heartbeats', 5, { protocol: 'heartbeats' }, BESIDE_CHART],
    ],
    2,
  ),
)('a merge of %s hides none of %i nodes', async (_, nodes, raw, screen) => {
  const merges = await nextMerges(await presentAt(240, { ...raw, nodes, actions: [PAUSE] }), screen, 12)
  expect(merges).not.toEqual([])
  for (const { input, scene } of merges) {
    const boxes = scene.groups
      .filter(({ kind }) => kind === 'merge message' || kind === 'merge receiver')
      .map(({ shapes }) => shapes.find(({ shape }) => shape === 'rect'))
    const isHidden = (node) =>
      boxes.some((box) => overlaps(box, squareAt(input.positions[node], input.radius)))
    expect.soft(input.cluster.order.filter(isHidden)).toEqual([])
  }
})

test('the sender’s card shows the same instant as the others, although its message has waited', async () => {
  const run = await presentAt(240, { ...SWIM, actions: [PAUSE] })
  run.viewState.set({ oneRow: true })
  const [picture] = await nextMerges(run, WITHOUT_CHART, 3)
  const senderIn = ({ scene }) => read(scene.groups.find(({ kind }) => kind === 'merge sender').shapes)
  expect(senderIn(picture)).toBe('suspects n3 / its own ping failed')
  const [track, bar] = picture.scene.groups
    .find(({ kind }) => kind === 'merge sender')
    .shapes.filter(({ shape }) => shape === 'rect')
    .slice(-2)
  expect(bar.width / track.width, 'of its 1.5 s').toBeCloseTo(1.3 / 1.5, 1)
  run.viewState.set({ present: false })
  expect(senderIn(await drawGraph(run)), 'and so does a table').toMatch(/n3 \/ 0 \/ 1\.3 s/)
})
