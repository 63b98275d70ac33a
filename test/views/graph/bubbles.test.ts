/** The bubbles of a crowd: what a body may show, where bubbles stand, and that their form holds still. */
import { cross, pairs, range } from 'd3'
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { happeningsOf } from '../../../src/session/steps/happenings.ts'
import { DEAD, SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { toPlainFrame } from '../../../src/sim/trace/plain-frame.ts'
import { contains, encloses, overlaps } from '../../../src/ui/draw/geometry.ts'
import { sampleBubble } from '../../../src/views/graph/bubble-shapes.ts'
import { bubblesOf } from '../../../src/views/graph/layers/bubbles.ts'
import { nodeShapes } from '../../../src/views/graph/layers/nodes.ts'
import { sharedBubbleGroups, sharedShades } from '../../../src/views/graph/layers/shared-bubbles.ts'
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
  const shared = sharedBubbleGroups(input).map(({ box }) => box)
  return { shared, own: bubblesOf(input, shared) }
}

const SCENES = [
  ['false positives', 160, HASTY],
  ['an undetected crash', 180, { actions: [KILL] }],
  ['a detected crash', 240, { actions: [KILL] }],
  ['SWIM under loss', 200, LOSSY],
  ['a partition', 240, { actions: [SPLIT] }],
]

test.each(someOf(SCENES, 2))('with %s, all running nodes have the same plain body', async (_, tick, raw) => {
  const { input } = await drawGraph(await openAt(tick, raw))
  const { cluster } = input
  const others = cluster.order.filter((node) => cluster.observes(node) && node !== cluster.focus)
  const { bodies } = nodeShapes(input)
  for (const node of others)
    expect(bodies.get(node)).toMatchObject([{ shape: 'circle', tint: 0, dash: [] }, { text: `n${node}` }])
})

test.each(someOf(SCENES, 2))(
  'with %s, no bubble covers another or leaves the stage',
  async (_, tick, raw) => {
    const run = await openAt(tick, raw)
    for (const [screen, t] of cross(Object.values(SCREENS), [en, zh])) {
      const picture = await drawGraph(run, screen, t)
      const { shared, own } = placed(picture)
      const boxes = [...shared, ...own.map(({ box }) => box)]
      expect(boxes.length).toBeGreaterThan(1)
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
  expect(textsIn(few, 'bubble-words')).toEqual(
    few.input.speech.own.map(() => expect.stringMatching(/^“?n0 (is )?dead”?$/)),
  )
  expect(textsIn(few, 'bubble-words')).toContain('“n0 is dead”')
  expect(textsIn(few, 'bubble-truth')).toEqual(['n0 is running'])
  const many = await drawGraph(await openAt(160, { params: { ...PARAMS, tFailMs: 750 } }))
  expect(textsIn(many, 'bubble-words')).toEqual([])
  expect(placed(many).own.filter(({ form }) => form === 'sign').length).toBeGreaterThan(24)
})

test('a member that has said goodbye is not called dead', async () => {
  const picture = await drawGraph(
    await openAt(90, { ...SWIM, actions: [{ ...KILL, kind: 'leave', node: 5 }] }),
  )
  expect(textsIn(picture, 'bubble-words')).toContain('removed n5')
  expect(textsIn(picture, 'bubble-words').join()).not.toContain('dead')
})

test('a card counts only the nodes that share no bubble', async () => {
  const picture = await drawGraph(await openAt(240, { nodes: 32, actions: [{ ...SPLIT, members: '5' }] }))
  expect(textsIn(picture, 'shared-bubble', 'group-card')).toEqual([
    expect.stringMatching(/^All 31 presume the other side dead/),
    expect.stringMatching(/split into/),
    expect.stringMatching(/^1 node presumes the other side dead/),
  ])
})

test('the bubbles of three sides say on a phone too that they are wrong', async () => {
  const actions = ['0-10', '11-21'].map((members) => ({ ...SPLIT, members }))
  const picture = await drawGraph(await openAt(240, { nodes: 33, actions }), SCREENS.phone)
  expect(textsIn(picture, 'shared-bubble')).toEqual(Array(3).fill('All 11 presume the rest dead (wrong)'))
})

test('the signs differ without colour, and the legend shows them', async () => {
  const sample = (belief, isWrong) => sampleBubble({ belief, isWrong }, { x: 0, y: 0 }, 1)
  const signs = [sample(SUSPECT, true), sample(DEAD, true), sample(DEAD, false)]
  expect(new Set(signs.map((shapes) => shapes.at(-1).points.join())).size).toBe(3)
  const run = await openAt(160, HASTY)
  publishMarks(run, (await drawGraph(run)).input)
  const item = legendItems(run, en).find(({ name }) => name === 'wrongly stale')
  expect(item.sign({ x: 0, y: 0 }, 1)).toEqual(sample(DEAD, true))
})

test('a killed node lies outside the shade of those who believe it alive', async () => {
  const { input } = await drawGraph(await openAt(180, { actions: [KILL] }))
  const [{ points }] = sharedShades(input)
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

slowTest('a suspicion spreads from the node whose probe failed, while the cards hold still', async () => {
  const run = await openAt(80, { ...SWIM, actions: [KILL] })
  const [counts, causes, places] = [new Set(), new Set(), new Set()]
  for (const tick of range(90, 260, 10)) {
    await drawAt(run, tick)
    const picture = await drawGraph(run)
    const suspecting = range(64).filter((node) => toPlainFrame(run.frame).beliefs[node][28] === 'suspect')
    counts.add(suspecting.length)
    if (placed(picture).shared.length > 0) continue
    const speaking = placed(picture).own.filter(({ form }) => form !== 'truth')
    expect(new Set(speaking.map(({ node }) => node))).toEqual(new Set(suspecting))
    for (const text of textsIn(picture, 'bubble-cause')) causes.add(text)
    for (const { kind, label, shapes } of picture.scene.groups)
      if (kind === 'group-card') places.add([/think|suspect/.exec(label), shapes[0].x, shapes[0].y].join())
  }
  const first = range(run.trace.rounds)
    .flatMap((round) => happeningsOf(run, round).happenings)
    .find(({ changes }) => changes.some(({ member, to }) => member === 28 && to === SUSPECT))
  expect([...causes]).toEqual([`n${first.node} got no answer from n28`])
  expect(counts.size).toBeGreaterThan(4)
  expect([...places].map((place) => place.split(',')[0])).toEqual(['think', 'suspect'])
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

slowTest('during playback, agreement against a running member gets no shared bubble', async () => {
  const run = await openAt(40, { nodes: 32, params: { ...PARAMS, tFailMs: 250 } })
  run.viewState.dispatch({ type: 'select', node: 0 })
  const ticks = range(40, 140)
  expect(await formsPlayed(run, ticks, sharing, 'still')).toContain('failed')
  expect(await formsPlayed(run, ticks, sharing)).toEqual(['own'])
})

slowTest('during playback, a shared bubble that has burst does not come back', async () => {
  // A node that gives up just before the member's last timestamp reaches it takes its verdict back.
  const run = await openAt(80, { nodes: 32, params: { ...PARAMS, tFailMs: 1500 }, actions: [KILL] })
  const ticks = range(81, 160, 2)
  const count = (forms) => forms.filter((form) => form === 'alive').length
  expect(count(await formsPlayed(run, ticks, sharing, 'still'))).toBeGreaterThan(1)
  expect(count(await formsPlayed(run, ticks, sharing))).toBe(1)
})

slowTest('during playback, words that have given way to signs do not come back', async () => {
  const run = await openAt(100, { params: { ...PARAMS, tFailMs: 1100 } })
  run.viewState.dispatch({ type: 'select', node: 0 })
  const ticks = range(100, 240, 3)
  const areFew = (speech) => speech.areFew
  expect((await formsPlayed(run, ticks, areFew, 'still')).length).toBeGreaterThan(3)
  expect((await formsPlayed(run, ticks, areFew)).join()).toMatch(/^(true,)?false$/)
})

test('at every zoom, each accuser in the middle of the stage has a bubble or a card', async () => {
  const run = await openAt(160, HASTY)
  const { area } = SCREENS['small laptop']
  const middle = { x: 120, y: 100, width: area.width - 450, height: area.height - 200 }
  const levels = new Set()
  for (const k of [1.3, 1.6, 2, 2.5, 3.2]) {
    const picture = await drawGraph(run, { area, zoom: { k, x: 350 * (1 - k), y: 250 * (1 - k) } })
    const { positions, labelSides, speech, level } = picture.input
    const speaking = placed(picture).own.map(({ node }) => node)
    for (const { node } of speech.own.filter(({ node }) => contains(middle, positions[node])))
      expect(speaking.includes(node) || Boolean(labelSides[node]), `n${node} at ${k}`).toBe(true)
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
  expect(textsIn(above, 'veil', 'bubble-truth', 'shared-bubble', 'step labels').slice(1)).toEqual([
    expect.stringMatching(/^n28 killed/),
    expect.stringMatching(/^All 63 presume n28 dead/),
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
