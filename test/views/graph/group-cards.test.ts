/** The cards beside a crowd's dial, and the bubbles that take their place: what they count, what they say, and where they stand. */
import { cross, rollup, sum } from 'd3'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { toPlainFrame } from '../../../src/sim/trace/plain-frame.ts'
import { encloses, overlaps } from '../../../src/ui/draw/geometry.ts'
import { boxOfLabel } from '../../../src/ui/draw/pen.ts'
import { bubblesOf } from '../../../src/views/graph/layers/bubbles.ts'
import { squareAt } from '../../../src/views/graph/layout/list-placement.ts'
import { wholePicture } from '../../../src/views/graph/scene.ts'
import { slowShare, someOf } from '../../support/cases.ts'
import {
  drawCluster,
  drawGraph,
  groupCardsIn,
  labelsAt,
  labelsOf,
  SCREENS,
  textsOf,
} from '../../support/graph.ts'
import { invariant } from '../../support/invariant.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const PARAMS = { exchange: 'push-pull', tFailMs: 3000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const KILL = { at: 80, kind: 'kill', node: 3 }
const SPLIT = { at: 80, kind: 'partition', members: '0-15' }
const SWIM = { protocol: 'swim', params: { roundMs: 250, acquainted: true } }

async function openAt(tick, raw = {}) {
  const run = openLocalRun(scenarioOf({ nodes: 32, seed: 7, params: PARAMS, ...raw }))
  await drawAt(run, tick)
  return run
}

const groupsIn = ({ scene }) =>
  scene.groups.filter(({ kind }) => ['group-card', 'bubble-shared'].includes(kind))

/** The verb of each belief's card, the worst first. */
const VERBS = {
  dead: 'presume',
  stale: 'presume',
  removed: 'presume',
  suspect: 'suspect',
  live: 'think',
  unknown: 'no entry',
}

const verbOf = (claim) => /presume|suspect|think|no entry/.exec(claim.replace('removed', 'presume'))[0]
const countOf = (claim) => Number(/\d+/.exec(claim))

invariant(
  'the cards and the bubbles agree with the beliefs in frame()',
  slowShare(400),
  {
    protocols: LOCAL_REGISTRY.protocols.filter(detectsFailures).map(({ name }) => name),
    nodes: { min: 10, max: 32 },
    rounds: { min: 4, max: 24 },
  },
  async ({ scenario, rounds }, rng) => {
    const run = openLocalRun(scenario)
    run.viewState.set({ arrange: rng(() => fc.constantFrom('links', 'age')) })
    const lastTick = rounds * scenario.params.ticksPerRound
    for (const tick of [lastTick, rng(() => fc.nat(lastTick))]) {
      await drawAt(run, tick)
      const picture = await drawGraph(run)
      const { focus, topicSides, order } = picture.input.cluster
      const { up, frozen } = run.frame
      const { beliefs } = toPlainFrame(run.frameAtCursor())
      const isSplit = topicSides !== undefined
      const verbs = new Map()
      for (const node of order.filter((node) => up[node] && !frozen[node] && (isSplit || node !== focus))) {
        const members = isSplit
          ? order.filter((other) => up[other] && topicSides[other] !== topicSides[node])
          : [focus]
        const worst = Object.keys(VERBS).find((belief) =>
          members.some((one) => beliefs[node][one] === belief),
        )
        verbs.set(node, VERBS[worst])
      }

      const { speech, viewport } = picture.input
      if (viewport.groupPlaces) {
        const cards = picture.scene.groups.flatMap(({ kind, label }) => (kind === 'group-card' ? label : []))
        const counting = cards.filter((claim) => !/running|^n\d/.test(claim))
        expect(rollup(counting, (claims) => sum(claims, countOf), verbOf)).toEqual(
          rollup(
            verbs.values(),
            (nodes) => nodes.length,
            (verb) => verb,
          ),
        )
        for (const claim of counting) expect(claim).toContain(`n${focus}`)
      }
      if (!speech) continue

      const said = new Map()
      const bubbles = bubblesOf(picture.input)
      const textOf = ({ shapes }) => textsOf(shapes).join(' ')
      const shared = bubbles.filter(({ form }) => form === 'shared').map(textOf)
      for (const [index, { stances }] of speech.shared.entries()) {
        expect(shared[index]).toMatch(isSplit ? /the (other side|rest)/ : `n${focus}`)
        for (const { node } of stances) said.set(node, verbOf(shared[index]))
      }
      expect(bubbles.map(textOf).join()).not.toContain('wrong')
      const own = bubbles.filter(({ form }) => form !== 'truth' && form !== 'shared')
      expect(
        own.filter(({ node }) => said.has(node)).length,
        'only the first prober speaks twice',
      ).toBeLessThan(2)
      for (const bubble of own) {
        const has = (ink) => bubble.shapes.some(({ fill }) => fill === ink)
        if (has('suspect')) said.set(bubble.node, 'suspect')
        else if (has('dead')) said.set(bubble.node, 'presume')
        else said.set(bubble.node, textOf(bubble).includes('alive') ? 'think' : 'no entry')
      }
      for (const [node, verb] of verbs)
        if (said.has(node) || /presume|suspect/.test(verb)) expect(said.get(node), `n${node}`).toBe(verb)
      expect([...said.keys()].filter((node) => !verbs.has(node))).toEqual([])
    }
  },
)

const SCENES = [
  [
    'the timeout is too short',
    130,
    { params: { ...PARAMS, tFailMs: 1000 } },
    [/^n0 is running$/, /alive .* left to hear from it/, /dead its own timer ran out/],
  ],
  [
    'all is well',
    80,
    {},
    [/^n0 is running$/, /^31 nodes think n0 is alive holding its timestamp [\d.]+ to 1\.75/],
  ],
  [
    'a crash is undetected',
    130,
    { actions: [KILL] },
    [/^n3 killed/, /^31 nodes still think n3 is alive 1\.5 s left to hear from it/],
  ],
  [
    'it is detected',
    210,
    { actions: [KILL] },
    [/^n3 killed/, /^31 nodes presume n3 dead its own timer ran out/],
  ],
  [
    'a member has said goodbye',
    240,
    { ...SWIM, actions: [{ ...KILL, kind: 'leave' }] },
    [/^n3 left/, /^31 nodes have removed n3 n3 left the cluster/],
  ],
  [
    'only monitors have a φ',
    210,
    { protocol: 'phi', params: { monitors: 5, carrier: 'direct' }, actions: [{ ...KILL, at: 200 }] },
    [/killed/, /^31 nodes .* at 5 nodes/],
  ],
  [
    'the network is split',
    210,
    { actions: [SPLIT] },
    [/^n0 is running but is cut off from 16 nodes/, /^15 nodes think/, /^16 nodes presume n0 dead/],
  ],
]

async function dialAt(tick, raw) {
  const run = await openAt(tick, raw)
  run.viewState.set({ arrange: 'age' })
  return run
}

test.each(SCENES)('the cards say what is so when %s, also in an export', async (_, tick, raw, cards) => {
  const picture = await drawGraph(await dialAt(tick, raw))
  expect(groupCardsIn(picture)).toEqual(cards.map((card) => expect.stringMatching(card)))
  const exported = textsOf(wholePicture(picture.input)).join(' ')
  for (const { label } of groupsIn(picture)) expect(exported).toContain(label)
})

test.each([
  ['nothing has been detected', 100, {}, [/^Each of these still thinks the other side is alive/]],
  ['both sides have', 210, {}, Array(2).fill(/^Each of these presumes the other side dead/)],
  ['SWIM has begun to', 200, SWIM, [/^Each of these suspects part of the other side/]],
])('the bubbles speak of the other side of a partition when %s', async (_, tick, raw, said) => {
  const picture = await drawGraph(await openAt(tick, { ...raw, actions: [SPLIT] }))
  expect(groupCardsIn(picture)).toEqual(said.map((text) => expect.stringMatching(text)))
})

const STAGES = [
  ...Object.values(SCREENS),
  { area: { width: 470, height: 185 } }, // Half of a comparison
  { area: { width: 1100, height: 455 }, textScale: 4 / 3 }, // Presented at 1280×720
]

test.each(someOf(SCENES, 1))(
  'cards and bubbles are legible and cover nothing when %s',
  async (_, tick, raw) => {
    const runs = [await openAt(tick, raw), await dialAt(tick, raw)]
    for (const [run, stage, t] of cross(runs, STAGES, [en, zh])) {
      const { input, scene } = await drawGraph(run, stage, t)
      const labels = scene.groups
        .filter(({ kind }) => /^(group-card|bubble-)/.test(kind))
        .flatMap(({ shapes }) => labelsOf(shapes))
      const taken = input.positions.map((at) => squareAt(at, input.radius))
      expect(labels).not.toEqual([])
      for (const label of labels) {
        const box = boxOfLabel(label)
        expect(label.size, label.text).toBeGreaterThan(9.99)
        expect(encloses({ x: 0, y: 0, ...stage.area }, box), label.text).toBe(true)
        expect(
          taken.filter((other) => overlaps(box, other)),
          label.text,
        ).toEqual([])
        taken.push(box)
      }
    }
  },
)

test('the timers of a suspicion do not vanish when a round begins', async () => {
  const run = await dialAt(200, { ...SWIM, actions: [KILL] })
  await drawGraph(run)
  await drawAt(run, 201)
  expect(groupCardsIn(drawCluster(run, readTracedCluster(run, en))).at(-1)).toMatch(
    /suspect.*\d s left to hear from it/,
  )
})

test('pointing and zooming give a node’s own numbers', async () => {
  const run = await openAt(80)
  const picture = await drawGraph(run)
  const stamp = (run.frame.stamps[15 * 32] / 1000).toFixed(2)
  expect(textsOf(labelsAt(picture, 15))).toEqual(['n15'])
  expect(picture.input.cluster.describe(15)).toContain(`timestamp ${stamp}`)
  const { x, y } = picture.input.positions[15]
  const zoomed = await drawGraph(run, { zoom: { k: 2, x: -x, y: -y } })
  expect(textsOf(labelsAt(zoomed, 15)).join()).toContain(stamp)
})

test('there are no cards where the picture is one node’s view', async () => {
  const run = await openAt(130, { actions: [KILL] })
  run.viewState.set({ observer: 5 })
  const picture = await drawGraph(run)
  expect(groupsIn(picture)).toEqual([])
  expect(picture.input.viewport.room.width).toBe(SCREENS.laptop.area.width)
  expect(
    picture.scene.shapes.filter(({ shape }) => shape === 'arc'),
    'its timers',
  ).toHaveLength(31)
})
