/** The bubbles agree with the frame, and are legible on every stage. */
import { cross } from 'd3'
import * as fc from 'fast-check'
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
import { timerShapes } from '../../../src/views/graph/layers/timers.ts'
import { squareAt } from '../../../src/views/graph/layout/list-placement.ts'
import { IS_FULL, slowShare, someOf } from '../../support/cases.ts'
import { drawCluster, drawGraph, labelsAt, labelsOf, SCREENS, textsIn, textsOf } from '../../support/graph.ts'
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

const groupsIn = ({ scene }) => scene.groups.filter(({ kind }) => kind === 'bubble-shared')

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

invariant(
  'the bubbles agree with the beliefs in frame()',
  IS_FULL ? slowShare(400) : 3,
  {
    protocols: LOCAL_REGISTRY.protocols.filter(detectsFailures).map(({ name }) => name),
    nodes: { min: 10, max: 32 },
    rounds: { min: 4, max: 24 },
  },
  async ({ scenario, rounds }, rng) => {
    const run = openLocalRun(scenario)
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

      const { speech } = picture.input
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
  ['the timeout is too short', 130, { params: { ...PARAMS, tFailMs: 1000 } }],
  ['a crash is undetected', 130, { actions: [KILL] }],
  ['it is detected', 210, { actions: [KILL] }],
  ['a member has said goodbye', 240, { ...SWIM, actions: [{ ...KILL, kind: 'leave' }] }],
  ['the network is split', 210, { actions: [SPLIT] }],
]

test.each([
  ['nothing has been detected', 100, {}, [/^Each of these still thinks the other side is alive/]],
  ['both sides have', 210, {}, Array(2).fill(/^Each of these presumes the other side dead/)],
  ['SWIM has begun to', 200, SWIM, [/^Each of these suspects part of the other side/]],
])('the bubbles speak of the other side of a partition when %s', async (_, tick, raw, said) => {
  const picture = await drawGraph(await openAt(tick, { ...raw, actions: [SPLIT] }))
  expect(textsIn(picture, 'bubble-shared')).toEqual(said.map((text) => expect.stringMatching(text)))
})

const STAGES = [
  ...Object.values(SCREENS),
  { area: { width: 470, height: 185 } }, // Half of a comparison
  { area: { width: 1100, height: 455 }, textScale: 4 / 3 }, // Presented at 1280×720
]

test.each(someOf(SCENES, 1))('the bubbles are legible and cover nothing when %s', async (_, tick, raw) => {
  const runs = [await openAt(tick, raw), await openAt(tick, { ...raw, nodes: 24 })]
  for (const [run, stage, t] of cross(runs, STAGES, [en, zh])) {
    const { input, scene } = await drawGraph(run, stage, t)
    const labels = scene.groups
      .filter(({ kind }) => kind.startsWith('bubble-'))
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
})

test('the timers of a suspicion do not vanish when a round begins', async () => {
  const run = await openAt(200, { ...SWIM, actions: [KILL] })
  await drawGraph(run)
  await drawAt(run, 201)
  expect(timerShapes(drawCluster(run, readTracedCluster(run, en)).input)[0].points).toHaveLength(4 * 31)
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

test('there are no bubbles where the picture is one node’s view', async () => {
  const run = await openAt(130, { actions: [KILL] })
  run.viewState.set({ observer: 5 })
  const picture = await drawGraph(run)
  expect(groupsIn(picture)).toEqual([])
  expect(picture.input.viewport.plotArea.width).toBe(SCREENS.laptop.area.width)
})
