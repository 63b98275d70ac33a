/** What the nodes' cards and marks say, when they are purple, and that the rest of the page agrees with them. */
import { cross, range } from 'd3'
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { timelineMarks } from '../../../src/model/event-marks.ts'
import { describedEvents } from '../../../src/model/simulated/seen-events.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { OPENING } from '../../../src/session/opening.ts'
import { happeningsOf } from '../../../src/session/steps/happenings.ts'
import { DEAD, LIVE, SUSPECT, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { createPen } from '../../../src/ui/draw/pen.ts'
import { bubblesOf } from '../../../src/views/graph/layers/bubbles.ts'
import { messageShapes } from '../../../src/views/graph/layers/messages.ts'
import { keyRow } from '../../../src/views/graph/picture-key.ts'
import { flattenScene, wholePicture } from '../../../src/views/graph/scene.ts'
import { drawSentence, FULL_CARD, SHORT_CARD } from '../../../src/views/graph/tables/sentence-card.ts'
import { someOf } from '../../support/cases.ts'
import { drawCluster, drawGraph, labelsAt, labelsOf, SCREENS, textsIn, textsOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const PARAMS = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const HASTY = { ...PARAMS, tFailMs: 750 }
const KILL = { at: 60, kind: 'kill', node: 3 }
const SPLIT = { at: 60, kind: 'partition', members: '0-5' }
const SWIM = { protocol: 'swim', params: { roundMs: 250 } }

async function openAt(tick, raw = {}) {
  const run = openLocalRun(scenarioOf({ nodes: 12, seed: 7, params: PARAMS, ...raw }))
  await drawAt(run, tick)
  return run
}

/** A failure has a card at each node only if a link or a lesson asks for it. */
async function withCardsAt(tick, raw) {
  const run = await openAt(tick, raw)
  run.viewState.set({ oneRow: true })
  return run
}

/** A node's card or note, without the name on its body. */
const cardAt = (picture, node) =>
  textsOf(labelsAt(picture, node))
    .filter((text, line) => line === 0 || text !== `n${node}`)
    .join(' / ')
    .replaceAll('\u00a0', ' ')
const cardsOf = (picture) => picture.input.cluster.order.map((node) => cardAt(picture, node))
const isPurple = ({ ink, fill, tint = 1 }) => ink === 'follow' || (fill === 'follow' && tint > 0)

describe('a card', () => {
  test('is at each node while all is well, and at none during a failure', async () => {
    expect(cardAt(await drawGraph(await openAt(60)), 1)).toBe('thinks n0 is alive / has timestamp 1.25')
    for (const [tick, raw] of [
      [100, { actions: [KILL] }],
      [130, { params: HASTY }],
      [160, { actions: [SPLIT] }],
    ])
      expect(cardsOf(await drawGraph(await openAt(tick, raw))).join(' ')).toMatch(/^(n\d+| )+$/)
    const back = await openAt(300, { actions: [KILL, { at: 140, kind: 'restart', node: 3 }] })
    expect(cardAt(await drawGraph(back), 1)).toMatch(/^thinks n3 is alive \/ has timestamp/)
  })

  test.each([
    ['a crash is undetected', 100, [KILL], 'still thinks n3 is alive / has timestamp 1.25'],
    ['the timeout has run out', 140, [KILL], 'presumes n3 dead / has timestamp 1.25'],
    ['the entry is gone', 400, [KILL], 'presumes n3 dead / lists it as removed'],
    ['the member is paused', 140, [{ ...KILL, kind: 'freeze' }], 'presumes n3 dead / has timestamp 1.25'],
    ['the network is split', 160, [SPLIT], /^thinks n0 is alive \/ has timestamp/],
  ])('keeps the entry with oneRow when %s', async (_, tick, actions, card) => {
    expect(cardAt(await drawGraph(await withCardsAt(tick, { actions })), 1)).toMatch(card)
  })

  test('leaves it to the member’s own card to show that a verdict is wrong', async () => {
    const cards = cardsOf(await drawGraph(await withCardsAt(130, { params: HASTY })))
    expect([cards[8], cards[2]]).toEqual([
      expect.stringMatching(/^n8 is running \/ has timestamp/),
      expect.stringMatching(/^presumes n8 dead \/ has timestamp [\d.]+$/),
    ])
  })

  test('knows of a leave only if the protocol sends a goodbye', async () => {
    const run = await withCardsAt(400, { ...SWIM, actions: [{ at: 240, kind: 'leave', node: 3 }] })
    expect(cardAt(await drawGraph(run), 1)).toMatch(/n3 left the cluster$/)
  })

  test('counts down while φ stands still during the acceptable pause', async () => {
    const run = await withCardsAt(160, { protocol: 'phi', params: {}, actions: [{ ...KILL, at: 100 }] })
    expect(cardAt(await drawGraph(run), 1)).toMatch(/φ 0\.0, limit in \d\.\d s$/)
  })

  test('says in SWIM whose probe failed, and who was told', async () => {
    const run = await withCardsAt(400, { ...SWIM, actions: [{ ...KILL, at: 400 }] })
    const causes = new Map()
    for (const tick of range(405, 520, 5)) {
      await drawAt(run, tick)
      for (const [node, card] of cardsOf(await drawGraph(run)).entries()) {
        if (card.startsWith('suspects')) causes.set(node, /\/ ([^;]*)/.exec(card)[1])
        else if (node !== 3) expect(card).toMatch(/^still thinks n3 is alive/)
      }
    }
    const onsets = range(run.trace.rounds)
      .flatMap((round) => happeningsOf(run, round).happenings)
      .filter(
        ({ tick, changes }) => tick < 515 && changes.some(({ member, to }) => member === 3 && to === SUSPECT),
      )
    expect(causes).toEqual(
      new Map(
        onsets.map(({ node, from, failedProbe }) => [
          node,
          failedProbe ? 'its own ping failed' : `told by n${from}`,
        ]),
      ),
    )
  })

  test('awaits its next check once φ has reached the threshold, and has no bar', async () => {
    const picture = await drawGraph(
      await withCardsAt(480, { protocol: 'phi', params: { pauseMs: 0 }, actions: [{ ...KILL, at: 400 }] }),
    )
    expect(cardAt(picture, 9)).toBe('still thinks n3 is alive / at its next check: φ ≥ 8')
    expect(cardAt(picture, 0)).toBe('still thinks n3 is alive / suspicion φ 6.0 of 8')
    expect(picture.scene.shapes.filter(({ fill }) => fill === 'mute')).toEqual([])
  })

  test('shows φ rising towards its threshold', async () => {
    const run = await withCardsAt(100, {
      protocol: 'phi',
      params: { pauseMs: 0 },
      actions: [{ ...KILL, at: 100 }],
    })
    const values = []
    for (const tick of [140, 155, 170]) {
      await drawAt(run, tick)
      values.push(Number(/suspicion φ (\S+) of 8/.exec(cardAt(await drawGraph(run), 1))[1]))
    }
    expect(values[1]).toBeGreaterThan(values[0])
    expect(values[2]).toBeGreaterThan(values[1])
  })

  test.each([en, zh])(
    'keeps its text legible at the smallest size, in $language',
    ({ sentences, beliefs }) => {
      const { claims } = sentences
      const all = ['n3', 'n20'].flatMap((name) => [
        ...Object.entries({ unknown: UNKNOWN, alive: LIVE, suspect: SUSPECT, failed: DEAD }).map(
          ([kind, belief]) => [belief, claims[kind](name), sentences.phi('7.5', '8')],
        ),
        [DEAD, claims.removed(name), sentences.listedAs(beliefs.removed)],
        [LIVE, claims.stillAlive(name), sentences.phiDue('8')],
        [LIVE, sentences.running(name), sentences.timeLeft(9900)],
        [SUSPECT, claims.suspect(name), sentences.suspicion(null, 9900)],
        [SUSPECT, claims.suspect(name), sentences.suspicion(20, 9900)],
      ])
      for (const [card, scale] of [
        [SHORT_CARD, 0.8],
        [FULL_CARD, 0.8],
        [FULL_CARD, 1],
      ]) {
        const shapes = []
        const pen = createPen(shapes, { x: 0, y: 0 }, scale)
        for (const [belief, claim, evidence] of all)
          drawSentence(pen, card, { belief, left: null, claim, evidence }, false)
        expect(labelsOf(shapes)).toHaveLength(2 * all.length)
        expect.soft(textsOf(shapes.filter(({ size }) => size < 9.99))).toEqual([])
      }
    },
  )

  test('gives way to a note at a paused node, which the caption does not count', async () => {
    const actions = [
      { at: 240, kind: 'freeze', node: 0 },
      { at: 241, kind: 'kill', node: 6 },
    ]
    const run = await withCardsAt(250, { ...SWIM, actions })
    const picture = await drawGraph(run)
    expect(cardsOf(picture).filter((card) => card.includes('n6 is alive'))).toHaveLength(10)
    expect(picture.input.cluster.caption().text).toBe(
      'n6 is down and n0 is paused, but 10 running nodes still list them as alive.',
    )
    run.viewState.dispatch({ type: 'select', node: 0 })
    for (const screen of Object.values(SCREENS))
      expect(cardAt(await drawGraph(run, screen), 0)).toMatch(/^n0 \/ paused/)
  })
})

test.each([
  [0, '0.0'],
  [1, '0.1'],
  [100, '0.1'],
  [101, '0.2'],
  [749, '0.8'],
])('a countdown of %i ms reads %s s', (ms, text) => {
  expect(en.format.countdown(ms)).toBe(`${text}\u00a0s`)
})

describe('the links of the focus member', () => {
  const curvesIn = ({ scene }) =>
    scene.shapes.filter(({ shape, points }) => shape === 'curves' && points.length > 0)

  test('are blue while overdue beside the lists', async () => {
    const picture = await drawGraph(await openAt(120, { nodes: 5, actions: [KILL] }))
    expect(curvesIn(picture)).toMatchObject([{ ink: 'bar', dash: [], points: { length: 6 * 4 } }])
  })

  test.each(someOf([5, 12, 24], 1))('are never dashed or dotted among %i nodes', async (nodes) => {
    for (const [tick, raw] of [
      [520, { ...SWIM, actions: [{ ...KILL, at: 400 }] }],
      [130, { params: { ...PARAMS, tFailMs: 300 } }],
    ]) {
      const picture = await drawGraph(await openAt(tick, { ...raw, nodes }))
      expect(picture.input.cluster.caption().text).toMatch(/suspect|wrongly/)
      expect(curvesIn(picture).filter(({ dash }) => dash.length > 0)).toEqual([])
    }
  })
})

test('one of the crosses among the calls says “lost”, but only at rest', async () => {
  const run = await openAt(400, { ...SWIM, nodes: 5, actions: [{ at: 240, kind: 'loss', percent: 40 }] })
  const picture = await drawGraph(run)
  const countIn = ({ scene }) => textsOf(flattenScene(scene)).filter((text) => text === 'lost').length
  expect(countIn(picture)).toBe(1)
  expect(countIn(drawCluster(run, { ...picture.input.cluster, motion: 'playing' }))).toBe(0)
  await drawAt(run, 200)
  expect(countIn(await drawGraph(run))).toBe(0)
})

test.each(
  someOf(
    [
      ['a table', 5, SCREENS.laptop, /ping failed/],
      ['a card', 12, SCREENS.laptop, /its own ping failed/],
      ['a short card', 12, SCREENS.phone, /ping failed/],
    ],
    1,
  ),
)('the node whose own probe began a suspicion says so with %s', async (_, nodes, screen, words) => {
  for (const kind of ['kill', 'freeze']) {
    const run = await withCardsAt(560, { ...SWIM, nodes, actions: [{ ...KILL, at: 400, kind }] })
    const onsets = range(run.trace.rounds)
      .flatMap((round) => happeningsOf(run, round).happenings)
      .filter(({ changes }) => changes.some(({ member, to }) => member === 3 && to === SUSPECT))
    await drawAt(run, onsets[0].tick + 1)
    const cards = cardsOf(await drawGraph(run, screen))
    const probers = onsets.filter(({ tick }) => tick === onsets[0].tick).map(({ node }) => node)
    const saying = range(nodes).filter((node) => words.test(cards[node]))
    expect(saying, kind).toContain(Math.min(...probers))
    expect(probers, kind).toEqual(expect.arrayContaining(saying))
  }
})

test('only the truth is solid among the bubbles', async () => {
  const isSolid = ({ shape, fill, opacity }) =>
    shape === 'rect' && opacity === 1 && ['ink', 'dead', 'alarmText', 'okText'].includes(fill)
  const accused = await drawGraph(await openAt(130, { params: HASTY }))
  expect(flattenScene(accused.scene).filter(isSolid)).toMatchObject([bubblesOf(accused.input)[0].box])
  const killed = await drawGraph(await openAt(160, { actions: [KILL] }))
  expect(flattenScene(killed.scene).filter(isSolid)).toMatchObject([bubblesOf(killed.input)[0].box])
  expect([accused, killed].flatMap((picture) => textsIn(picture, 'bubble-truth'))).toEqual([
    'n8 is running',
    'n3 killed 2.5 s ago',
  ])
  const split = await drawGraph(await openAt(160, { actions: [SPLIT] }))
  expect(flattenScene(split.scene).filter(isSolid)).toHaveLength(1)
  expect(textsOf(flattenScene(split.scene))).toContain('all nodes are running')
  const mixed = await drawGraph(await openAt(160, { actions: [SPLIT, { ...KILL, at: 50 }] }))
  expect(textsOf(flattenScene(mixed.scene))).not.toContain('all nodes are running')
})

test('the wall of a crowd says too that all nodes are running', async () => {
  const run = await openAt(240, { nodes: 64, actions: [{ ...SPLIT, members: '0-31' }] })
  expect(textsOf(flattenScene((await drawGraph(run)).scene))).toContain('all nodes are running')
})

test('the focus member’s outline is green only while it is wrongly accused', async () => {
  const greenRings = async (tick, raw) =>
    (await drawGraph(await openAt(tick, raw))).scene.shapes.filter(
      ({ shape, ink }) => shape === 'circle' && ink === 'okText',
    )
  expect(await greenRings(130, { params: HASTY })).toHaveLength(1)
  expect(await greenRings(130, {})).toEqual([])
})

test('a node that has lost the update is not said to be waiting for it', async () => {
  const actions = [
    { at: 200, kind: 'kill', node: 5 },
    { at: 219, kind: 'restart', node: 5 },
  ]
  const run = await openAt(220, { actions })
  run.viewState.dispatch({ type: 'follow', update: { member: 0, stamp: 2000 } })
  const { input, scene } = await drawGraph(run)
  expect([input.cluster.observes(5), input.cluster.spread.has(5)]).toEqual([true, false])
  expect(textsOf(flattenScene(scene)).join()).not.toContain('not told')
})

test.each([12, 64])(
  'one of %i nodes says that it has not been told, until all have the update',
  async (nodes) => {
    const run = await openAt(100, { nodes })
    run.viewState.dispatch({ type: 'follow', update: { member: 0, stamp: 2000 } })
    const count = async () =>
      textsOf(flattenScene((await drawGraph(run)).scene)).filter((text) => text === 'running, not told yet')
        .length
    expect(await count()).toBe(1)
    await drawAt(run, 200)
    expect(await count()).toBe(0)
  },
)

test('the caption tells one story, although other members are accused too', async () => {
  const captionAt = async (tick, raw) => readTracedCluster(await openAt(tick, raw), en).caption().text
  expect(await captionAt(130, { params: HASTY })).toBe(
    'n8 is running, but 2 nodes wrongly presume it dead: news took longer than the timeout of 3 rounds.',
  )
  expect(await captionAt(160, { params: HASTY, actions: [KILL] })).toMatch(/^n3 is down[^.]*\.$/)
})

describe('purple', () => {
  test('shades the nodes by the timestamp that they hold, the member like any other', async () => {
    const { cluster } = (await drawGraph(await openAt(60))).input
    const [stampAt, { shade }] = [(node) => cluster.lists.stamp(node, 0), cluster.metric]
    for (const [a, b] of cross(range(12), range(12)))
      expect(Math.sign(shade(a) - shade(b))).toBe(Math.sign(stampAt(a) - stampAt(b)))
    expect(new Set(range(12).map(shade)).size).toBeGreaterThan(1)
  })

  test.each(
    someOf(
      [
        ['a crash', 100, { actions: [KILL] }],
        ['a crash among five', 100, { nodes: 5, actions: [KILL] }],
        ['a pause', 100, { actions: [{ ...KILL, kind: 'freeze' }] }],
        ['false positives', 130, { params: HASTY }],
        ['a partition', 100, { actions: [SPLIT] }],
        ['SWIM, in which nothing spreads', 240, SWIM],
        [
          'SWIM after a refutation',
          900,
          { ...SWIM, actions: [{ at: 240, kind: 'freeze', node: 3, forTicks: 100 }] },
        ],
        ['SWIM’s probe', 330, { ...SWIM, actions: [{ ...KILL, at: 240 }] }],
      ],
      3,
    ),
  )('is on no node with %s', async (_, tick, raw) => {
    const run = await openAt(tick, raw)
    for (const arrange of ['links', 'age']) {
      run.viewState.set({ arrange })
      expect(
        flattenScene((await drawGraph(run)).scene).filter(
          (shape) => shape.shape === 'circle' && isPurple(shape),
        ),
        arrange,
      ).toEqual([])
    }
  })

  test.each([
    ['a partition', [SPLIT], false],
    ['a crash', [KILL], false],
    ['a healthy cluster', [], true],
  ])('is on messages in mid-round only if it is on nodes, with %s', async (_, actions, hasPurple) => {
    const { input } = await drawGraph(await openAt(62, { actions }))
    expect(input.cluster.messages().some(({ isNews }) => isNews)).toBe(true)
    expect(messageShapes(input).some(isPurple)).toBe(hasPurple)
  })

  test('comes back with a healthy topic, or a followed update', async () => {
    const run = await openAt(100, { actions: [KILL] })
    const shaded = () => range(12).filter((node) => readTracedCluster(run, en).metric.shade(node) > 0)
    run.viewState.dispatch({ type: 'select', node: 5 })
    expect(shaded().length).toBeGreaterThan(6)
    run.viewState.dispatch({ type: 'follow', update: { member: 3, stamp: 1000 } })
    expect(shaded().length).toBeGreaterThan(6)
  })
})

test('the first screen has arrows, but no purple and no changes until the user acts', async () => {
  const run = await openAt(OPENING.tick, { nodes: OPENING.nodes })
  const read = async () => {
    const { input, scene } = await drawGraph(run)
    const shapes = wholePicture(input, scene)
    const hasChanges = shapes.some(({ fill }) => fill === 'changed')
    return [input.calls.length, shapes.some(isPurple), hasChanges, input.cluster.caption().rule]
  }
  expect(await read()).toEqual([5, false, false, 'first-screen'])
  run.viewState.dispatch({ type: 'select', node: 2 })
  expect(await read()).toEqual([5, true, true, 'stamps-held'])
})

test('the timeline says when the cluster converged, and not in green', async () => {
  const run = await openAt(160, { params: HASTY, actions: [KILL] })
  const marks = timelineMarks(describedEvents(run, run.events), en, run.schedule.timeBase)
  const converged = marks.filter(({ event }) => event.kind === 'agreed')
  expect(converged).not.toEqual([])
  for (const { look, text, tick } of converged)
    expect([look, text]).toEqual(['plain', `converged at ${en.format.roughly(25 * tick)}`])
})

test('the key of 64 nodes names arrows and purple only while the picture has them', async () => {
  const run = await openAt(190, {
    nodes: 64,
    params: { ...PARAMS, tFailMs: 3000 },
    actions: [{ ...KILL, at: 200, node: 6 }],
  })
  expect(keyRow(readTracedCluster(run, en), 'links', en)).toMatch(/purple.*Arrows/)
  await drawAt(run, 340)
  expect(keyRow(readTracedCluster(run, en), 'links', en)).toBe('')
  expect(keyRow({ ...readTracedCluster(run, en), motion: 'playing' }, 'links', en)).toBe('')
})
