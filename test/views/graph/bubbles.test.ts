/** The bubbles: what they say, what a body may show, where bubbles stand, and that their form holds still. */
import { cross, pairs, range } from 'd3'
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { happeningsOf } from '../../../src/session/steps/happenings.ts'
import { DEAD, SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { toPlainFrame } from '../../../src/sim/trace/plain-frame.ts'
import { contains, encloses, overlaps } from '../../../src/ui/draw/geometry.ts'
import { boxOfLabel } from '../../../src/ui/draw/pen.ts'
import { isLabel } from '../../../src/ui/draw/shape.ts'
import { sampleBubble } from '../../../src/views/graph/bubble-shapes.ts'
import { bubblesOf } from '../../../src/views/graph/layers/bubbles.ts'
import { nodeShapes } from '../../../src/views/graph/layers/nodes.ts'
import { nameTags } from '../../../src/views/graph/layers/outlines.ts'
import { crossBoxes, hopArrows, pathBoxes } from '../../../src/views/graph/layers/past-messages.ts'
import { sharedTints } from '../../../src/views/graph/layers/shared-bubbles.ts'
import { timerShapes } from '../../../src/views/graph/layers/timers.ts'
import { publishMarks } from '../../../src/views/graph/marks.ts'
import { wholePicture } from '../../../src/views/graph/scene.ts'
import { createStage } from '../../../src/views/graph/stage.ts'
import { legendItems } from '../../../src/views/legend/items.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { drawCluster, drawGraph, SCREENS, textsIn } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const PARAMS = { exchange: 'push-pull', tFailMs: 3000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const HASTY = { params: { ...PARAMS, tFailMs: 1200 } }
const KILL = { at: 80, kind: 'kill', node: 28 }
const SPLIT = { at: 80, kind: 'partition', members: '0-31' }
const SWIM = { protocol: 'swim', params: { roundMs: 250, acquainted: true } }
const LOSSY = { ...SWIM, actions: [{ at: 0, kind: 'loss', percent: 20 }] }

async function openAt(tick, raw = {}) {
  const run = openLocalRun(scenarioOf({ nodes: 64, seed: 7, params: PARAMS, ...raw }))
  await drawAt(run, tick)
  return run
}

function placed({ input }) {
  const arrows = hopArrows(input)
  const names = nameTags(input).filter(isLabel).map(boxOfLabel)
  const all = bubblesOf(input, [...names, ...crossBoxes(input, arrows), ...pathBoxes(input, arrows)])
  return {
    shared: all.filter(({ node }) => node === null).map(({ box }) => box),
    own: all.filter(({ node }) => node !== null),
  }
}

const saidIn = (picture) => textsIn(picture, 'bubble-shared', 'bubble-reason', 'bubble-words')

/** The same scene among twelve nodes. */
const inTwelve = ({ actions = [], params }) => ({
  nodes: 12,
  actions: actions.map((action) => ({
    ...action,
    ...(action.node && { node: 5 }),
    ...(action.members && { members: '0-5' }),
  })),
  ...(params === HASTY.params && { params: { ...PARAMS, tFailMs: 750 } }),
})

const SCENES = [
  ['false positives', 160, HASTY],
  ['an undetected crash', 180, { actions: [KILL] }],
  ['a detected crash', 240, { actions: [KILL] }],
  ['SWIM under loss', 200, LOSSY],
  ['a partition', 240, { actions: [SPLIT] }],
]

test.each(someOf(SCENES, 1))('with %s, all running nodes have the same plain body', async (_, tick, raw) => {
  const { input } = await drawGraph(await openAt(tick, raw))
  const { cluster } = input
  const others = cluster.order.filter((node) => cluster.observes(node) && node !== cluster.focus)
  const { bodies } = nodeShapes(input)
  for (const node of others)
    expect(bodies.get(node)).toMatchObject([{ shape: 'circle', tint: 0, dash: [] }, { text: `n${node}` }])
})

test.each(someOf(SCENES, 1))(
  'with %s, no bubble covers another or leaves the stage',
  async (_, tick, raw) => {
    const runs = [await openAt(tick, raw), await openAt(tick, { ...raw, ...inTwelve(raw) })]
    for (const [run, screen, t] of cross(runs, Object.values(SCREENS), [en, zh])) {
      const picture = await drawGraph(run, screen, t)
      const { shared, own } = placed(picture)
      const boxes = [...shared, ...own.map(({ box }) => box)]
      expect(boxes.length).toBeGreaterThan(run === runs[0] ? 1 : 0)
      for (const [index, box] of boxes.entries()) {
        expect(encloses({ x: 0, y: 0, ...screen.area }, box)).toBe(true)
        expect(boxes.slice(0, index).filter((other) => overlaps(box, other))).toEqual([])
      }
      expect(wholePicture(picture.input)).toEqual(expect.arrayContaining(own.flatMap(({ shapes }) => shapes)))
    }
  },
)

test('the bare names of a crowd are not read as member lists', async () => {
  const { scene } = await drawGraph(await openAt(160, HASTY))
  expect(scene.groups.filter(({ kind }) => kind === 'list').map(({ label }) => label)).toEqual(
    Array(64).fill(null),
  )
})

test('a few accusers have words, and many have signs', async () => {
  const few = await drawGraph(await openAt(160, HASTY))
  expect(textsIn(few, 'bubble-words')).toEqual(few.input.speech.own.map(() => '“n0 dead”'))
  expect(few.input.speech.own.length).toBeGreaterThan(2)
  expect(textsIn(few, 'bubble-truth')).toEqual(['n0 is running'])
  const many = await drawGraph(await openAt(160, { params: { ...PARAMS, tFailMs: 750 } }))
  expect(textsIn(many, 'bubble-words')).toEqual([])
  expect(placed(many).own.filter(({ form }) => form === 'sign').length).toBeGreaterThan(24)
})

test('a member that has said goodbye is not called dead', async () => {
  const picture = await drawGraph(
    await openAt(90, { ...SWIM, actions: [{ ...KILL, kind: 'leave', node: 5 }] }),
  )
  expect(textsIn(picture, 'bubble-words')).toContain('n5 gone')
  expect(textsIn(picture, 'bubble-words').join()).not.toContain('dead')
})

const TIMED_OUT = 'its own timer ran out: timestamp too old'
const TWELVE = { nodes: 12, seed: 3, params: { ...PARAMS, tFailMs: 2000 } }
const KILL_N5 = { ...KILL, node: 5 }

test.each([
  [
    'a crash is undetected',
    130,
    { actions: [KILL_N5] },
    ['Each of these still thinks n5 is alive until its own timer (the bar) runs out'],
  ],
  ['it is detected', 220, { actions: [KILL_N5] }, [`Each of these presumes n5 dead ${TIMED_OUT}`]],
  [
    'a pause is too long',
    200,
    { actions: [{ ...KILL_N5, kind: 'freeze' }] },
    [`Each of these presumes n5 dead ${TIMED_OUT}`],
  ],
  [
    'one node is wrong',
    200,
    { params: { ...PARAMS, tFailMs: 1000 }, actions: [{ at: 0, kind: 'loss', percent: 30 }] },
    [`n5 presumes n0 dead ${TIMED_OUT}`],
  ],
  [
    'a suspicion has reached all but one',
    600,
    { protocol: 'swim', params: { roundMs: 250 }, actions: [{ at: 0, kind: 'loss', percent: 25 }] },
    [
      'Each of these suspects n1 n7 got no answer, and the word spread',
      'n7 suspects n1 got no answer, even through helpers',
      'thinks n1 is alive',
    ],
  ],
  [
    'the network is split',
    240,
    { actions: [{ ...SPLIT, members: '0-5' }] },
    Array(2).fill(`Each of these presumes the other side dead ${TIMED_OUT}`),
  ],
  [
    'a member has said goodbye',
    240,
    { ...SWIM, actions: [{ ...KILL_N5, kind: 'leave' }] },
    ['Each of these has removed n5'],
  ],
  [
    'an operator has removed it, which no timer explains',
    240,
    {
      protocol: 'redis',
      params: { nodeTimeoutMs: 1000 },
      actions: [KILL_N5, { at: 230, kind: 'remove', node: 4, by: 0 }],
    },
    ['Each of these presumes n5 dead'],
  ],
])('twelve nodes say each thing once when %s', async (_, tick, raw, said) => {
  const run = await openAt(tick, { ...TWELVE, ...raw })
  if (raw.protocol === 'redis') run.viewState.dispatch({ type: 'select', node: 5 })
  expect(saidIn(await drawGraph(run))).toEqual(said)
})

test('a bubble looks the same whether its verdict is right or wrong', async () => {
  const inksAfter = async (kind) => {
    const { input } = await drawGraph(await openAt(220, { ...TWELVE, actions: [{ ...KILL_N5, kind }] }))
    return bubblesOf(input)[1].shapes.map(({ fill, ink, text }) => [fill, ink, text])
  }
  expect(await inksAfter('freeze')).toEqual(await inksAfter('kill'))
})

test('a shared bubble has no tail, which would make one node its speaker', async () => {
  const { input } = await drawGraph(await openAt(220, { ...TWELVE, actions: [KILL_N5] }))
  const [truth, shared] = bubblesOf(input).map(({ shapes }) =>
    shapes.some(({ shape }) => shape === 'triangles'),
  )
  expect([truth, shared]).toEqual([true, false])
})

test.each([12, 64])('each of %i nodes keeps its own timer until it runs out', async (nodes) => {
  const run = await openAt(90, { nodes, actions: [KILL_N5] })
  const lengthsOf = ({ points }) => range(0, points.length, 4).map((at) => points[at + 2] - points[at])
  const totals = []
  for (const tick of [140, 160, 180]) {
    await drawAt(run, tick)
    const { input } = await drawGraph(run)
    const [track, ...bars] = timerShapes(input).map(lengthsOf)
    expect([track.length, bars.flat().length]).toEqual([nodes - 1, nodes - 1])
    expect(Math.max(...bars.flat()) / track[0]).toBeCloseTo(input.cluster.left(0, 5))
    totals.push(Math.max(...bars.flat()))
  }
  expect(totals).toEqual([...new Set(totals)].sort((a, b) => b - a))
  await drawAt(run, 220)
  expect(timerShapes((await drawGraph(run)).input)).toEqual([])
})

test('a kill moves no node by itself, although the cards give way to bubbles', async () => {
  const run = await openAt(80, { ...TWELVE, actions: [KILL_N5] })
  const before = (await drawGraph(run)).input
  await drawAt(run, 90)
  const after = (await drawGraph(run)).input
  expect([before.speech, after.speech]).toEqual([undefined, expect.anything()])
  expect(after.positions).toEqual(before.positions)
})

test('a crowd is centred, with room for the failed node’s label', async () => {
  const { area } = SCREENS['small laptop']
  const { input } = await drawGraph(await openAt(240, { actions: [KILL_N5] }), { area })
  const xs = input.positions.filter((_, node) => node !== 5).map(({ x }) => x)
  expect((Math.min(...xs) + Math.max(...xs)) / 2 / area.width).toBeCloseTo(0.5, 1)
  expect(input.positions[5].x).toBeGreaterThan(0.06 * area.width)
})

test('the side of a single node has a sign, and a key for it', async () => {
  const picture = await drawGraph(await openAt(240, { nodes: 32, actions: [{ ...SPLIT, members: '5' }] }))
  expect(placed(picture).own.map(({ node, form }) => [node, form])).toEqual([[5, 'sign']])
  expect(textsIn(picture, 'bubble-shared').sort()).toEqual([
    `Each of these presumes the other side dead ${TIMED_OUT}`,
    `presumes the other side dead ${TIMED_OUT}`,
  ])
})

test('three sides have a bubble each on a phone too', async () => {
  const actions = ['0-10', '11-21'].map((members) => ({ ...SPLIT, members }))
  const picture = await drawGraph(await openAt(240, { nodes: 33, actions }), SCREENS.phone)
  expect(textsIn(picture, 'bubble-shared')).toEqual(
    Array(3).fill(expect.stringMatching(/^Each of these presumes the rest dead/)),
  )
})

test('the signs differ without colour, and the keys show them only where they are drawn', async () => {
  const sample = (belief) => sampleBubble(belief, { x: 0, y: 0 }, 1)
  expect(sample(SUSPECT).at(-1).points).not.toEqual(sample(DEAD).at(-1).points)
  const keysOf = async (raw) => {
    const run = await openAt(160, raw)
    const picture = await drawGraph(run)
    publishMarks(run, picture.input)
    const items = legendItems(run, en)
    expect(items.filter(({ text }) => text.includes('wrong'))).toEqual([])
    return [
      items.find(({ name }) => name === 'stale').sign({ x: 0, y: 0 }, 1),
      textsIn(picture, 'bubble-shared'),
    ]
  }
  expect(await keysOf({ params: { ...PARAMS, tFailMs: 750 } })).toEqual([
    sample(DEAD),
    [`presumes n0 dead ${TIMED_OUT}`],
  ])
  const [amongWords, key] = await keysOf(HASTY)
  expect(amongWords).not.toEqual(sample(DEAD))
  expect(key).toEqual([])
})

test('a killed node lies outside the shade of those who believe it alive', async () => {
  const { input } = await drawGraph(await openAt(180, { actions: [KILL] }))
  const [{ points }] = sharedTints(input)
  const corners = range(0, points.length, 2).map((index) => points.slice(index, index + 2))
  /** The winding number, by which both the canvas and SVG fill a polygon. */
  const isShaded = ({ x, y }) => {
    let winding = 0
    for (const [[x1, y1], [x2, y2]] of pairs([...corners, corners[0]]))
      if (y1 <= y !== y2 <= y && x1 + ((y - y1) * (x2 - x1)) / (y2 - y1) > x) winding += Math.sign(y2 - y1)
    return winding !== 0
  }
  expect(range(64).filter((node) => !isShaded(input.positions[node]))).toEqual([KILL.node])
})

slowTest('a suspicion spreads from the node whose probe failed', async () => {
  const run = await openAt(80, { ...SWIM, actions: [KILL] })
  const [counts, causes] = [new Set(), new Set()]
  for (const tick of range(90, 260, 10)) {
    await drawAt(run, tick)
    const picture = await drawGraph(run)
    const suspecting = range(64).filter((node) => toPlainFrame(run.frame).beliefs[node][28] === 'suspect')
    counts.add(suspecting.length)
    if (picture.input.speech.shared.length > 0) continue
    const speaking = placed(picture).own.filter(({ form }) => form !== 'truth')
    expect(new Set(speaking.map(({ node }) => node))).toEqual(new Set(suspecting))
    for (const text of textsIn(picture, 'bubble-reason')) if (text.includes('no answer')) causes.add(text)
  }
  const first = range(run.trace.rounds)
    .flatMap((round) => happeningsOf(run, round).happenings)
    .find(({ changes }) => changes.some(({ member, to }) => member === 28 && to === SUSPECT))
  expect([...causes]).toEqual([`n${first.node} suspects n28 got no answer, even through helpers`])
  expect(counts.size).toBeGreaterThan(4)
})

/** Plays a run on one stage, and returns each form that the picture takes, without immediate repeats. */
async function formsPlayed(run, ticks, formOf, motion = 'playing') {
  const stage = createStage()
  const forms = []
  for (const tick of ticks) {
    await drawAt(run, tick)
    const form = formOf(drawCluster(run, { ...readTracedCluster(run, en), motion }, { stage }).input.speech)
    if (form !== forms.at(-1)) forms.push(form)
  }
  return forms
}

const sharing = ({ shared }) => shared.map(({ kind }) => kind).join() || 'own'

slowTest('during playback, a crash passes through each form once', async () => {
  const run = await openAt(80, { ...SWIM, nodes: 32, actions: [KILL] })
  const forms = await formsPlayed(run, range(85, 900, 10), sharing)
  expect(forms).toEqual(['alive', 'own', 'suspect', 'own', 'failed'])
})

slowTest('during playback among twelve nodes, the majority changes once', async () => {
  const run = await openAt(80, { ...SWIM, nodes: 12, actions: [KILL_N5] })
  const forms = await formsPlayed(run, range(85, 500, 2), sharing)
  expect(forms.filter((form) => form !== 'own')).toEqual(['alive', 'suspect', 'failed'])
})

slowTest('during playback, agreement against a running member gets no shared bubble', async () => {
  const run = await openAt(40, { nodes: 32, params: { ...PARAMS, tFailMs: 250 } })
  run.viewState.dispatch({ type: 'select', node: 0 })
  const ticks = range(40, 140)
  expect(await formsPlayed(run, ticks, sharing, 'still')).toContain('failed')
  expect(await formsPlayed(run, ticks, sharing)).toEqual(['own'])
})

slowTest('during playback, a shared bubble that has burst does not come back', async () => {
  // A node that gives up just before the member's last timestamp reaches it takes its verdict back.
  const run = await openAt(80, { nodes: 32, params: { ...PARAMS, tFailMs: 1000 }, actions: [KILL] })
  const ticks = range(81, 160, 2)
  const count = (forms) => forms.filter((form) => form === 'alive').length
  expect(count(await formsPlayed(run, ticks, sharing, 'still'))).toBeGreaterThan(1)
  expect(count(await formsPlayed(run, ticks, sharing))).toBe(1)
})

slowTest('during playback, words that have given way to signs do not come back', async () => {
  const run = await openAt(100, { params: { ...PARAMS, tFailMs: 1100 } })
  run.viewState.dispatch({ type: 'select', node: 0 })
  const ticks = range(100, 240, 3)
  const areFew = (speech) => speech.form !== 'signs'
  expect((await formsPlayed(run, ticks, areFew, 'still')).length).toBeGreaterThan(3)
  expect((await formsPlayed(run, ticks, areFew)).join()).toMatch(/^(true,)?false$/)
})

slowTest('at every zoom, each accuser in the middle of the stage has a bubble', async () => {
  const run = await openAt(160, HASTY)
  const { area } = SCREENS['small laptop']
  const middle = { x: 120, y: 100, width: area.width - 450, height: area.height - 200 }
  const levels = new Set()
  for (const k of [1.3, 1.6, 2, 2.5, 3.2]) {
    const picture = await drawGraph(run, { area, zoom: { k, x: 350 * (1 - k), y: 250 * (1 - k) } })
    const { positions, speech, level } = picture.input
    const speaking = placed(picture).own.map(({ node }) => node)
    for (const { node } of speech.own.filter(({ node }) => contains(middle, positions[node])))
      expect(speaking, `at ${k}`).toContain(node)
    levels.add(level)
  }
  expect(levels.size).toBeGreaterThan(1)
})

test('a step that detects a crash leaves the truth and the verdict above its veil', async () => {
  const run = await openAt(170, { actions: [KILL] })
  const isUndetected = () => toPlainFrame(run.frameAtCursor()).beliefs[0][28] === 'live'
  for (let steps = 0; steps < 20 && isUndetected(); steps++) await run.player.stepMessage(1)
  run.player.draw(0, false)
  const { scene } = await drawGraph(run)
  const above = {
    scene: { groups: scene.groups.slice(scene.groups.findIndex(({ kind }) => kind === 'veil')) },
  }
  expect(textsIn(above, 'veil', 'bubble-truth', 'bubble-shared', 'step labels').slice(1)).toEqual([
    expect.stringMatching(/^n28 killed/),
    expect.stringMatching(/^Each of these presumes n28 dead/),
    '',
  ])
})

test('the dial keeps its marks on the bodies, and has no bubbles', async () => {
  const run = await openAt(160, { ...HASTY, nodes: 32 })
  run.viewState.set({ arrange: 'age' })
  const picture = await drawGraph(run)
  expect(placed(picture)).toEqual({ shared: [], own: [] })
  expect(picture.scene.shapes.some(({ shape }) => shape === 'arc')).toBe(true)
})
