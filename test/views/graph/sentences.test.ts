/** What the nodes' cards and marks say, when they are purple, and that the rest of the page agrees with them. */
import { cross, range, sum } from 'd3'
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { wrongVerdict } from '../../../src/model/cluster.ts'
import { describedEvents } from '../../../src/model/simulated/seen-events.ts'
import { timelineMarks } from '../../../src/model/timeline-marks.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { OPENING } from '../../../src/session/opening.ts'
import { happeningsOf } from '../../../src/session/steps/happenings.ts'
import { DEAD, LIVE, SUSPECT, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { createPen } from '../../../src/ui/draw/pen.ts'
import { wrongLinks } from '../../../src/views/graph/layers/links.ts'
import { listBoxOf } from '../../../src/views/graph/layers/lists.ts'
import { messageShapes } from '../../../src/views/graph/layers/messages.ts'
import { keyRow } from '../../../src/views/graph/picture-key.ts'
import { flattenScene, wholePicture } from '../../../src/views/graph/scene.ts'
import {
  drawSentence,
  FULL_CARD,
  SHORT_CARD,
  WIDE_CARD,
} from '../../../src/views/graph/tables/sentence-card.ts'
import { endKey } from '../../../src/views/graph/transitions.ts'
import { drawCluster, drawGraph, labelsAt, labelsOf, SCREENS, textsOf } from '../../support/graph.ts'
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

/** A node's card or note, without the name on its body. */
const cardAt = (picture, node) =>
  textsOf(labelsAt(picture, node))
    .filter((text, line) => line === 0 || text !== `n${node}`)
    .join(' / ')
    .replaceAll('\u00a0', ' ')
const cardsOf = (picture) => picture.input.cluster.order.map((node) => cardAt(picture, node))
const isPurple = ({ ink, fill, tint = 1 }) => ink === 'follow' || (fill === 'follow' && tint > 0)

describe('a card', () => {
  test.each([
    ['all is well', 60, [], 'thinks n0 is alive / has timestamp 1.25'],
    ['a crash is undetected', 100, [KILL], 'still thinks n3 is alive / gives up in 0.8 s'],
    ['the timeout is about to run out', 130, [KILL], 'still thinks n3 is alive / gives up in 0.1 s'],
    ['it has run out', 140, [KILL], 'presumes n3 dead / stale: no update in time'],
    ['the entry is gone', 400, [KILL], 'presumes n3 dead / lists it as removed'],
    ['the member has left', 140, [{ ...KILL, kind: 'leave' }], 'presumes n3 dead / stale: no update in time'],
    ['the member is paused', 140, [{ ...KILL, kind: 'freeze' }], 'presumes n3 dead / wrong: it is paused'],
    [
      'it is back',
      141,
      [KILL, { at: 140, kind: 'restart', node: 3 }],
      'presumes n3 dead / wrong: it is back',
    ],
    [
      'it has long been back',
      300,
      [KILL, { at: 140, kind: 'restart', node: 3 }],
      /^thinks n3 is alive \/ has timestamp/,
    ],
    [
      'a clock is ahead',
      62,
      [{ at: 60, kind: 'offset', node: 1, aheadMs: 3000 }],
      /^presumes n\d+ dead \/ wrong: clocks differ/,
    ],
  ])('gives the belief and its evidence when %s', async (_, tick, actions, card) => {
    expect(cardAt(await drawGraph(await openAt(tick, { actions })), 1)).toMatch(card)
  })

  test('says why a node is wrong although nothing is broken', async () => {
    const cards = cardsOf(await drawGraph(await openAt(130, { params: HASTY })))
    expect([cards[8], cards[2], cards[9]]).toEqual([
      'n8 is running, but / 2 nodes presume it dead',
      'presumes n8 dead / wrong: no update in time',
      'thinks n8 is alive / gives up in 0.5 s',
    ])
  })

  test.each([
    ['a one-way cut', 'all-to-all', { at: 60, kind: 'one-way', from: 3, to: 1 }, 400],
    [
      'a partition that has just healed',
      'heartbeats',
      { at: 60, kind: 'partition', members: '2-7', forTicks: 100 },
      161,
    ],
    ['a pause that has just ended', 'timestamps', { at: 60, kind: 'freeze', node: 3, forTicks: 100 }, 161],
  ])('does not blame a late update after %s', async (_, protocol, action, tick) => {
    const run = await openAt(tick, { protocol, params: { tFailMs: 2000 }, actions: [action] })
    run.viewState.dispatch({ type: 'select', node: 3 })
    expect(cardAt(await drawGraph(run), 1)).toBe('presumes n3 dead / wrong: it is running')
  })

  test('knows of a leave only if the protocol sends a goodbye', async () => {
    const run = await openAt(400, { ...SWIM, actions: [{ at: 240, kind: 'leave', node: 3 }] })
    expect(cardAt(await drawGraph(run), 1)).toMatch(/n3 left the cluster$/)
  })

  test('counts down while φ stands still during the acceptable pause', async () => {
    const run = await openAt(160, { protocol: 'phi', params: {}, actions: [{ ...KILL, at: 100 }] })
    expect(cardAt(await drawGraph(run), 1)).toMatch(/φ 0\.0, limit in \d\.\d s$/)
  })

  test('speaks of the other side of a partition, before the verdicts and after them', async () => {
    const run = await openAt(100, { actions: [SPLIT] })
    const others = range(12).map((node) => (node < 6 ? 'n6–n11' : 'n0–n5'))
    expect(cardsOf(await drawGraph(run))).toEqual(
      others.map((side) => expect.stringContaining(`thinks ${side} are alive / first timeout in`)),
    )
    await drawAt(run, 160)
    const picture = await drawGraph(run)
    expect(cardsOf(picture)).toEqual(others.map((side) => `presumes ${side} dead / wrong: only cut off`))
    expect(wrongLinks(picture.input)).toEqual({ toFocus: [], others: [] })
  })

  test('counts down only across a partition if the nodes are arranged around one member', async () => {
    const run = await openAt(100, { actions: [SPLIT] })
    run.viewState.set({ arrange: 'age' })
    const cards = cardsOf(await drawGraph(run))
    expect([cards[1], cards[7]]).toEqual([
      expect.stringContaining('“n0 alive” / t='),
      expect.stringContaining(' s left'),
    ])
  })

  test('does not blame a late update for a counter that has restarted', async () => {
    const actions = [
      { at: 1200, kind: 'kill', node: 1 },
      { at: 1280, kind: 'restart', node: 1 },
    ]
    const cards = cardsOf(
      await drawGraph(await openAt(1520, { protocol: 'heartbeats', seed: 3, params: {}, actions })),
    )
    expect(new Set(cards.filter((card) => card.includes('wrong')))).toEqual(
      new Set(['presumes n1 dead / wrong: it is running']),
    )
  })

  test('does not blame a partition for a verdict from a crash', async () => {
    const actions = [KILL, { at: 200, kind: 'restart', node: 3 }, { ...SPLIT, at: 201 }]
    expect(cardAt(await drawGraph(await openAt(210, { actions })), 7)).toBe(
      'presumes n3 dead / wrong: it is back',
    )
  })

  test('speaks of the other side after a partition has healed, until the sides have met', async () => {
    const run = await openAt(161, { actions: [{ ...SPLIT, forTicks: 100 }] })
    const picture = await drawGraph(run)
    expect(cardAt(picture, 1)).toBe('presumes n6–n11 dead / wrong: still running')
    expect(wrongLinks(picture.input)).toEqual({ toFocus: [], others: [] })
    await drawAt(run, 600)
    expect(cardAt(await drawGraph(run), 1)).toContain('thinks n0 is alive')
  })

  test('does not say of a whole side that it is back', async () => {
    const actions = [
      { ...KILL, node: 0 },
      { at: 200, kind: 'restart', node: 0 },
      { ...SPLIT, at: 200 },
    ]
    expect(cardAt(await drawGraph(await openAt(300, { actions })), 7)).toBe(
      'presumes n0–n5 dead / wrong: only cut off',
    )
  })

  test.each([
    ['all run', [], 'wrong: still running'],
    ['one is paused', [{ at: 290, kind: 'freeze', node: 2 }], 'wrong'],
  ])('gives a true reason about a side after a heal, when %s', async (_, pause, reason) => {
    const run = await openAt(300, { actions: [SPLIT, ...pause, { at: 299, kind: 'heal' }] })
    run.viewState.load({ topic: 'network', focus: 0 })
    expect(cardAt(await drawGraph(run), 7)).toBe(`presumes n0–n5 dead / ${reason}`)
  })

  test('says in SWIM who waits for an ack, whose probe failed, and who was told', async () => {
    const run = await openAt(400, { ...SWIM, actions: [{ ...KILL, at: 400 }] })
    const [waiting, causes] = [new Set(), new Map()]
    for (const tick of range(405, 520, 5)) {
      await drawAt(run, tick)
      for (const [node, card] of cardsOf(await drawGraph(run)).entries()) {
        if (card.includes('awaits an ack')) waiting.add(node)
        else if (card.startsWith('suspects')) causes.set(node, /\/ ([^;]*)/.exec(card)[1])
        else if (node !== 3) expect(card).toBe('still thinks n3 is alive / has not detected it yet')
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
          failedProbe ? 'its own ping got no answer' : `told by n${from}`,
        ]),
      ),
    )
    expect([...waiting]).toContain(onsets[0].node)
    expect(waiting.size).toBeLessThan(onsets.length)
  })

  test('is about to give up once φ has reached the threshold, and has no bar', async () => {
    const picture = await drawGraph(
      await openAt(480, { protocol: 'phi', params: { pauseMs: 0 }, actions: [{ ...KILL, at: 400 }] }),
    )
    expect(cardAt(picture, 9)).toBe('about to give up on n3 / at its next check: φ ≥ 8')
    expect(cardAt(picture, 0)).toBe('still thinks n3 is alive / suspicion φ 6.0 of 8')
    expect(picture.scene.shapes.filter(({ fill }) => fill === 'mute')).toEqual([])
  })

  test('shows φ rising towards its threshold', async () => {
    const run = await openAt(100, {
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
      const { claims, wrong } = sentences
      const lines = (who) => [
        ...Object.entries({ unknown: UNKNOWN, alive: LIVE, suspect: SUSPECT, failed: DEAD }).map(
          ([kind, belief]) => [belief, claims[kind](who), sentences.phi('7.5', '8')],
        ),
        [DEAD, sentences.removed(who), sentences.listedAs(beliefs.removed)],
        ...Object.values(wrong).map((reason) => [DEAD, claims.failed(who), reason]),
        [LIVE, sentences.undetected(who), sentences.unaware],
        [LIVE, sentences.undetected(who), sentences.awaitsAck],
        [LIVE, sentences.aboutToGiveUp(who), sentences.phiDue('8')],
        [LIVE, sentences.runningBut(who), sentences.presumedDeadBy(23)],
      ]
      const withCauses = (who) => [
        ...lines(who),
        [SUSPECT, sentences.wronglySuspects(who), sentences.suspicion(null, 9900)],
        [SUSPECT, claims.suspect(who), sentences.suspicion(20, 9900)],
        [SUSPECT, claims.suspect(who), sentences.suspicion(20, 8800)],
      ]
      for (const [card, scale, linesOf] of [
        [SHORT_CARD, 0.8, withCauses],
        [FULL_CARD, 0.8, withCauses],
        [FULL_CARD, 1, lines],
        [{ ...FULL_CARD, isBrief: true }, 1, withCauses],
        [WIDE_CARD, 1, withCauses],
      ]) {
        const all = ['n3', 'n20'].flatMap((name) => linesOf({ name, count: 1 }))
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
    const run = await openAt(250, { ...SWIM, actions })
    const picture = await drawGraph(run)
    expect(cardsOf(picture).filter((card) => card.includes('n6 is alive'))).toHaveLength(10)
    expect(picture.input.cluster.caption().text).toBe(
      'n6 is down, but 10 nodes still list it as alive. n0 is paused, and not counted.',
    )
    run.viewState.dispatch({ type: 'select', node: 0 })
    for (const screen of Object.values(SCREENS))
      expect(cardAt(await drawGraph(run, screen), 0)).toMatch(/^n0 \/ paused/)
  })
})

test.each([
  [0, '0.1'],
  [1, '0.1'],
  [100, '0.1'],
  [101, '0.2'],
  [749, '0.8'],
])('a countdown of %i ms reads %s s', (ms, text) => {
  expect(en.format.countdown(ms)).toBe(`${text}\u00a0s`)
})

const notesIn = ({ scene }) => scene.groups.flatMap(({ kind, label }) => (kind === 'graph-note' ? label : []))

test('a picture says once what the nodes wait for', async () => {
  expect(notesIn(await drawGraph(await openAt(50), SCREENS['small laptop']))).toEqual([
    expect.stringContaining('waits for a newer timestamp from n0'),
  ])
})

test.each([
  ['timestamps', 100],
  ['timestamps', 107],
  ['heartbeats', 120],
])(
  'with %s at tick %i, the age in the note and a card’s countdown add up to the timeout',
  async (protocol, tick) => {
    const picture = await drawGraph(
      await openAt(tick, { protocol, params: { tFailMs: 2000 }, actions: [KILL] }),
      SCREENS['small laptop'],
    )
    const tenthsIn = (text) => text.match(/\d\.\d(?=\ss)/g).map((seconds) => Math.round(10 * seconds))
    const [note] = notesIn(picture)
    const lefts = cardsOf(picture)
      .filter((card) => card.includes('gives up'))
      .flatMap(tenthsIn)
    const ages = tenthsIn(note)
    expect(note).toMatch(/^The last \w+ from n3/)
    expect([ages[0] + Math.max(...lefts), ages.at(-1) + Math.min(...lefts)]).toEqual([20, 20])
  },
)

describe('the links of the focus member', () => {
  const linksIn = ({ scene }, ink) => scene.shapes.filter((one) => one.shape === 'curves' && one.ink === ink)

  test('are solid while overdue, one for each node, also beside an arrow', async () => {
    const picture = await drawGraph(await openAt(120, { actions: [KILL] }))
    expect(picture.input.calls.some(({ to }) => to === 3)).toBe(true)
    expect(linksIn(picture, 'bar')).toMatchObject([{ dash: [], points: { length: 6 * 11 } }])
    expect(linksIn(picture, 'suspect')).toEqual([])
  })

  test('are dashed for each node that suspects it, also beside a probe', async () => {
    const run = await openAt(400, { ...SWIM, actions: [{ ...KILL, at: 400 }] })
    let probes = 0
    for (const tick of range(440, 640, 40)) {
      await drawAt(run, tick)
      const picture = await drawGraph(run)
      const suspecting = cardsOf(picture).filter((card) => card.startsWith('suspects'))
      const links = linksIn(picture, 'suspect').filter(({ dash }) => dash.length > 0)
      expect(sum(links, ({ points }) => points.length / 6)).toBe(suspecting.length)
      if (suspecting.length > 0) probes += picture.input.probe.length
    }
    expect(probes).toBeGreaterThan(0)
  })
})

test.each([12, 64])('one of the crosses among %i nodes says “lost”, but only at rest', async (nodes) => {
  const run = await openAt(400, { ...SWIM, nodes, actions: [{ at: 240, kind: 'loss', percent: 40 }] })
  const picture = await drawGraph(run)
  const countIn = ({ scene }) => textsOf(flattenScene(scene)).filter((text) => text === 'lost').length
  expect(countIn(picture)).toBe(1)
  expect(countIn(drawCluster(run, { ...picture.input.cluster, motion: 'playing' }))).toBe(0)
  await drawAt(run, 200)
  expect(countIn(await drawGraph(run))).toBe(0)
})

test.each([
  ['a table', 5, SCREENS.laptop, /ping failed/],
  ['a card', 12, SCREENS.laptop, /its own ping got no answer/],
  ['a short card', 12, SCREENS.phone, /ping failed/],
])('the node whose own probe began a suspicion says so with %s', async (_, nodes, screen, words) => {
  for (const kind of ['kill', 'freeze']) {
    const run = await openAt(560, { ...SWIM, nodes, actions: [{ ...KILL, at: 400, kind }] })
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

test('only the truth is solid among the cards', async () => {
  const isSolid = ({ shape, fill, opacity }) =>
    shape === 'rect' && opacity === 1 && ['ink', 'dead', 'alarmText', 'okText'].includes(fill)
  const accused = await drawGraph(await openAt(130, { params: HASTY }))
  expect(flattenScene(accused.scene).filter(isSolid)).toMatchObject([listBoxOf(accused.input, 8)])
  const killed = await drawGraph(await openAt(160, { actions: [KILL] }))
  expect(flattenScene(killed.scene).filter(isSolid)).toMatchObject([listBoxOf(killed.input, 3)])
  const split = await drawGraph(await openAt(160, { actions: [SPLIT] }))
  expect(flattenScene(split.scene).filter(isSolid)).toHaveLength(1)
  expect(textsOf(flattenScene(split.scene))).toContain('all nodes still run')
  const mixed = await drawGraph(await openAt(160, { actions: [SPLIT, { ...KILL, at: 50 }] }))
  expect(textsOf(flattenScene(mixed.scene))).not.toContain('all nodes still run')
})

test('the wall of a crowd says too that all nodes still run', async () => {
  const run = await openAt(240, { nodes: 64, actions: [{ ...SPLIT, members: '0-31' }] })
  expect(textsOf(flattenScene((await drawGraph(run)).scene))).toContain('all nodes still run')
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

describe('a wrong verdict', () => {
  test('is a strong link to the focus member, which stands out, and a thin one with one label to any other', async () => {
    const picture = await drawGraph(await openAt(130, { params: HASTY }))
    const { input, scene } = picture
    expect(wrongLinks(input)).toEqual({
      toFocus: [
        [2, 8],
        [5, 8],
      ],
      others: [
        [0, 11],
        [1, 9],
        [2, 9],
      ],
    })
    const [thin, strong] = scene.shapes.filter(({ shape, ink }) => shape === 'curves' && /alarm/.test(ink))
    expect([thin.points.length / 6, strong.points.length / 6, strong.width / thin.width]).toEqual([3, 2, 2])
    expect(notesIn(picture)).toContain('n9 and n11 are also wrongly presumed dead')
    expect(scene.shapes.filter(({ shape, width }) => shape === 'circle' && width > 2)).toMatchObject([
      input.positions[8],
    ])
    expect(input.cluster.caption().text).toBe(
      'n8 is running, but 2 nodes presume it dead. n9 and n11 are wrongly accused.',
    )
  })

  test('has its link while the old one is still snapping, which may outlast it', async () => {
    const { input } = await drawGraph(await openAt(130, { params: HASTY }))
    const progress = { step: 1, snaps: new Map([[endKey(2, 8), 0.1]]) }
    expect(wrongLinks({ ...input, progress }).toFocus).toContainEqual([2, 8])
  })

  test('has its link while the topic is a crash, unlike a correct one', async () => {
    const { input } = await drawGraph(await openAt(160, { params: HASTY, actions: [KILL] }))
    expect(input.cluster.caption().text).toMatch(/^n3 is down.* 3 other members are wrongly accused by n1/)
    expect(wrongLinks(input)).toMatchObject({ toFocus: [], others: { length: 3 } })
  })

  test.each([24, 25])('has a link only up to 24 nodes: %i', async (nodes) => {
    const { input } = await drawGraph(await openAt(200, { nodes, params: HASTY }))
    const wrong = cross(range(nodes), range(nodes)).filter((pair) => wrongVerdict(input.cluster, ...pair))
    expect(wrong).not.toEqual([])
    expect(Object.values(wrongLinks(input)).flat().sort()).toEqual(nodes === 24 ? wrong.sort() : [])
  })
})

describe('the calls at rest', () => {
  const countStrong = (input) =>
    sum(messageShapes(input), ({ shape, opacity, points }) =>
      shape === 'curves' && opacity > 0.1 ? points.length / 6 : 0,
    )

  test('fade unless they reach a failed member or change an entry for it', async () => {
    const run = await openAt(70, { actions: [KILL] })
    const { input } = await drawGraph(run)
    const updates = happeningsOf(run, 6).happenings.filter(({ learned }) => learned.includes(3))
    const concerns = ({ from, to }) =>
      to === 3 || updates.some((one) => [one.from, one.node].sort().join() === [from, to].sort().join())
    expect(updates).not.toEqual([])
    expect(countStrong(input)).toBe(input.calls.filter(concerns).length)
    expect(countStrong(input)).toBeLessThan(11)
    expect(countStrong(drawCluster(run, { ...input.cluster, motion: 'playing' }).input)).toBe(11)
  })

  test('stay as they are in a healthy cluster', async () => {
    expect(countStrong((await drawGraph(await openAt(70))).input)).toBe(12)
  })
})

describe('purple', () => {
  test('shades the nodes by the timestamp that they hold, the member like any other', async () => {
    const { cluster } = (await drawGraph(await openAt(60))).input
    const [stampAt, { shade }] = [(node) => cluster.lists.stamp(node, 0), cluster.metric]
    for (const [a, b] of cross(range(12), range(12)))
      expect(Math.sign(shade(a) - shade(b))).toBe(Math.sign(stampAt(a) - stampAt(b)))
    expect(new Set(range(12).map(shade)).size).toBeGreaterThan(1)
  })

  test.each([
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
  ])('is absent with %s', async (_, tick, raw) => {
    const run = await openAt(tick, raw)
    for (const arrange of ['links', 'age']) {
      run.viewState.set({ arrange })
      expect(flattenScene((await drawGraph(run)).scene).filter(isPurple), arrange).toEqual([])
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
})
