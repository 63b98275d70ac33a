/** What the nodes' cards and marks say, when they are purple, and that the rest of the page agrees with them. */
import { cross, min, range } from 'd3'
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { wrongVerdict } from '../../../src/model/cluster.ts'
import { describedEvents } from '../../../src/model/simulated/seen-events.ts'
import { timelineMarks } from '../../../src/model/timeline-marks.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { OPENING } from '../../../src/session/opening.ts'
import { BELIEFS, DEAD, SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { boxOfLabel, createPen } from '../../../src/ui/draw/pen.ts'
import { distanceToBox } from '../../../src/views/graph/layout/list-placement.ts'
import { keyRow } from '../../../src/views/graph/picture-key.ts'
import { flattenScene, wholePicture } from '../../../src/views/graph/scene.ts'
import { drawSentence, SHORT_CARD } from '../../../src/views/graph/tables/sentence-card.ts'
import { someOf } from '../../support/cases.ts'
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
const marksIn = ({ scene }) => scene.groups.find(({ kind }) => kind === 'outlines').shapes

describe('a card', () => {
  test.each([
    ['all is well', 60, [], 'thinks n0 is alive / has timestamp 1.25'],
    ['a crash is undetected', 100, [KILL], 'still thinks n3 is alive / gives up in 0.8 s'],
    ['the timeout is about to run out', 130, [KILL], 'still thinks n3 is alive / gives up in 0.1 s'],
    ['it has run out', 140, [KILL], 'thinks n3 is stale / presumed dead'],
    ['the entry is gone', 400, [KILL], 'has removed n3 / presumed dead'],
    ['the member has left', 140, [{ ...KILL, kind: 'leave' }], 'thinks n3 is stale / presumed dead'],
    ['the member is paused', 140, [{ ...KILL, kind: 'freeze' }], 'presumes n3 dead / wrong: only paused'],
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
      'n8 is running',
      'presumes n8 dead / wrong: update is late',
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

  test('counts down only across a partition', async () => {
    const run = await openAt(100, { actions: [SPLIT] })
    const early = cardsOf(await drawGraph(run))
    expect([early[1], early[7]]).toEqual([
      expect.stringContaining('has timestamp'),
      expect.stringContaining('gives up in'),
    ])
    await drawAt(run, 160)
    expect(cardAt(await drawGraph(run), 7)).toBe('presumes n0 dead / wrong: only cut off')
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

  test.each([en, zh])('keeps its text legible at the smallest size, in $language', ({ sentences }) => {
    const shapes = []
    const pen = createPen(shapes, { x: 0, y: 0 }, 0.8)
    const { claims, wronglySuspects, presumesDead, phi } = sentences
    const beliefs = Object.entries(claims).map(([name, claim]) => [BELIEFS.indexOf(name), claim])
    for (const [belief, claim] of [...beliefs, [SUSPECT, wronglySuspects], [DEAD, presumesDead]]) {
      const sentence = { row: { belief, left: null }, claim: claim('n20'), evidence: phi('10.5', '8') }
      drawSentence(pen, SHORT_CARD, sentence, false)
    }
    expect(labelsOf(shapes)).toHaveLength(16)
    expect(textsOf(shapes.filter(({ size }) => size < 9.99))).toEqual([])
  })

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

describe('a node that is wrong', () => {
  /** The words of the marks, by the node that each is nearest to. */
  function tagsOf(picture) {
    const tags = {}
    const shapes = marksIn(picture)
    for (const box of shapes.filter(({ shape, ink }) => shape === 'rect' && ink === 'alarmText')) {
      const gaps = picture.input.positions.map((at) => distanceToBox(at, box))
      const lines = labelsOf(shapes).filter((label) => distanceToBox(boxOfLabel(label), box) === 0)
      tags[gaps.indexOf(min(gaps))] = textsOf(lines).join(' ')
    }
    return tags
  }

  test('names one or two members, unless its card has said it all', async () => {
    const picture = await drawGraph(await openAt(130, { params: HASTY }))
    expect(tagsOf(picture)).toEqual({ 0: 'wrong about n11', 1: 'wrong about n9', 2: 'wrong about n8, n9' })
    expect(cardAt(picture, 5)).toContain('wrong')
  })

  test('counts more, also while the topic is a crash', async () => {
    const run = await openAt(160, { params: HASTY, actions: [KILL] })
    run.viewState.set({ present: true })
    const picture = await drawGraph(run, SCREENS.presentation)
    expect(picture.input.cluster.caption().text).toContain('n1 is wrong about 3 members')
    expect(tagsOf(picture)).toEqual({ 1: 'wrong about 3 members' })
  })

  test('keeps to one line in a partition', async () => {
    const tags = tagsOf(await drawGraph(await openAt(160, { actions: [SPLIT] })))
    expect(Object.values(tags)).toEqual(range(12).map(() => '6 wrong beliefs'))
  })

  test('has only a sign while more than twelve are wrong during playback', async () => {
    const run = await openAt(160, { nodes: 20, actions: [SPLIT] })
    const cluster = readTracedCluster(run, en)
    expect(Object.keys(tagsOf(drawCluster(run, cluster))).length).toBeGreaterThan(12)
    const playing = drawCluster(run, { ...cluster, motion: 'playing' })
    expect(tagsOf(playing)).toEqual({})
    expect(marksIn(playing).filter(({ fill }) => fill === 'alarmText')).toHaveLength(20)
  })

  const sizes = someOf([20, 64], 1)

  test.each(sizes)('has one mark among %i nodes, on any screen, and no other node has', async (nodes) => {
    const run = await openAt(200, { nodes, params: { ...PARAMS, tFailMs: 750 } })
    for (const [screen, t] of cross([SCREENS.laptop, SCREENS.phone], [en, zh])) {
      const picture = await drawGraph(run, screen, t)
      const { cluster, labelSides } = picture.input
      const wrong = range(nodes).filter((node) =>
        range(nodes).some(
          (member) => wrongVerdict(cluster, node, member) && (member !== cluster.focus || !labelSides[node]),
        ),
      )
      const marks = marksIn(picture).filter(
        ({ shape, ink, fill }) => shape === 'rect' && [ink, fill].includes('alarmText'),
      )
      expect(wrong.length).toBeGreaterThan(0)
      expect(marks).toHaveLength(wrong.length)
    }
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
