/** The graph of a large cluster, which is always arranged by age. */
import { min, range } from 'd3'
import { describe, expect, test, vi } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { MUTED_DOWN } from '../../../src/model/muted.ts'
import { LIMIT } from '../../../src/model/presenters/presenter.ts'
import { callsToShow, readSampledCluster } from '../../../src/model/sampled/cluster.ts'
import { createViewState } from '../../../src/session/view-state.ts'
import { ABSENT, LIVE } from '../../../src/sim/core/members/belief.ts'
import { distance } from '../../../src/ui/draw/geometry.ts'
import { targetAt } from '../../../src/views/graph/hit-test.ts'
import { dialRadius } from '../../../src/views/graph/layout/by-age.ts'
import { marksOf, publishMarks } from '../../../src/views/graph/marks.ts'
import { flattenScene } from '../../../src/views/graph/scene.ts'
import { slowTest } from '../../support/cases.ts'
import { drawCluster, textsOf, viewportOf } from '../../support/graph.ts'
import { sampleOf, sampleRounds } from '../../support/samples.ts'

const NODES = 600

/** Returns a function that draws a round, from as much of a session as the graph reads. */
function graphOf(raw, rounds) {
  const at = sampleRounds({ nodes: NODES, ...raw }, 0, rounds)
  return (round, { viewState = {}, ...options } = {}) => {
    const source = at(round)
    const tick = 10 * round
    source.frame.up.set(source.now.up)
    source.frame.tick = tick
    const player = { store: { get: () => ({ playing: false, cursorTick: tick }) } }
    const store = { get: () => ({ scenario: source.schedule.scenario }) }
    const run = {
      ...source,
      player,
      controls: player,
      store,
      shownTick: tick,
      trace: { ticksPerRound: 10 },
      viewState: createViewState(viewState),
    }
    const { input, scene } = drawCluster(run, readSampledCluster(run, en), { t: en, ...options })
    const radiusOf = (node) =>
      distance(input.positions[node], input.projection.offset) / input.projection.scale.x
    return { run, input, scene, radiusOf, sample: source.now }
  }
}

test('the caption has the one count of the beliefs, and the dial is centred', () => {
  const at = graphOf(
    { params: { exchange: 'push-pull', tFailMs: 3000 }, actions: [{ at: 140, kind: 'kill', node: 0 }] },
    28,
  )
  for (const round of [16, 22, 28]) {
    const picture = at(round)
    const alive = picture.sample.beliefs.slice(1).filter((belief) => belief === LIVE).length
    const { cluster, positions, viewport } = picture.input
    expect(cluster.caption().text).toContain(
      alive > 0 ? `${alive} nodes still list` : `${NODES - 1} nodes presume`,
    )
    expect(textsOf(flattenScene(picture.scene)).join()).not.toContain('nodes')
    expect(positions[0].x).toBeCloseTo(viewport.size.width / 2, 0)
  }
})

slowTest('nodes that hold one belief fill its band as separate dots', () => {
  const { input } = graphOf({ protocol: 'swim', nodes: 4096, params: { acquainted: true } }, 1)(1)
  const dots = input.positions.slice(1)
  const gaps = dots
    .slice(0, 200)
    .map((dot) => min(dots, (other) => (other === dot ? null : distance(dot, other))))
  expect(min(gaps)).toBeGreaterThan(2 * input.radius)
})

slowTest('shades stay away for eight rounds after a false positive', () => {
  const draw = graphOf({ params: { exchange: 'push-pull', tFailMs: 2250 } }, 42)
  const rounds = range(28, 42).map((round) => draw(round).input.cluster)
  const first = rounds.findIndex(({ overview }) => overview.counts.detected > 0)
  const after = rounds.slice(first, first + 8)
  expect(rounds[first - 1].metric.shade(1)).toBeGreaterThan(0)
  expect(after.some(({ overview }) => overview.counts.detected === 0)).toBe(true)
  expect(after.map(({ metric }) => metric.shade(1))).toEqual(range(8).map(() => 0))
})

test('a rumour’s rounds and its caption match the samples', () => {
  const draw = graphOf({ protocol: 'rumour', params: { k: 100 } }, 8)
  const gotIn = new Map([[0, 0]])
  for (let round = 1; round <= 7; round++) {
    const { input, sample } = draw(round)
    const { order, spread, caption } = input.cluster
    for (const node of order)
      if (sample.stamps[sample.has[node]] === 1 && !gotIn.has(node)) gotIn.set(node, round)
    expect(order.map(spread.round)).toEqual(order.map((node) => gotIn.get(node) ?? null))
    expect(caption().text).toContain(`${gotIn.size} of 600 have it after ${round} round`)
  }
})

const others = [...Array(NODES).keys()].slice(1)
const dotsOf = (scene, fill) =>
  scene.shapes
    .filter((shape) => shape.shape === 'dots' && shape.fill === fill)
    .flatMap(({ points }) => points).length / 2

describe('with timestamps', () => {
  const actions = [
    { at: 300, kind: 'partition', members: others.filter((node) => node % 2 === 1).join() },
    { at: 300, kind: 'kill', node: 8 },
  ]
  const draw = graphOf({ params: { exchange: 'push-pull', tFailMs: 1750 }, actions }, 36)

  test('exactly the nodes that gave the running member up are marked wrong and are outside the circle', () => {
    const { scene, radiusOf, sample } = draw(29)
    const outside = others.filter((node) => radiusOf(node) > dialRadius(LIMIT))
    expect(outside.length).toBeGreaterThan(0)
    expect(outside).toEqual(others.filter((node) => sample.beliefs[node] !== LIVE))
    expect([dotsOf(scene, 'alarmText'), dotsOf(scene, 'live'), dotsOf(scene, 'follow')]).toEqual([
      outside.length,
      others.length - outside.length,
      0,
    ])
    expect(dotsOf(draw(29, { viewState: { muted: ['stale'] } }).scene, 'alarm')).toBe(0)
  })

  test('a node with a newer timestamp is further in', () => {
    const { radiusOf, sample } = draw(29)
    const byRadius = others
      .filter((node) => sample.beliefs[node] === LIVE)
      .sort((a, b) => radiusOf(a) - radiusOf(b))
    const stamps = byRadius.map((node) => sample.has[node])
    expect(stamps).toEqual(stamps.toSorted((a, b) => b - a))
  })

  test('interleaved sides get a lettered sector each, and a killed node a cross', () => {
    const { input, scene } = draw(36)
    const isOnTheRight = (node) => input.positions[node].x > input.projection.offset.x
    expect(others.filter((node) => isOnTheRight(node) !== (node % 2 === 0)).length).toBeLessThanOrEqual(1)
    expect(textsOf(flattenScene(scene))).toEqual(expect.arrayContaining(['A', 'B']))
    expect(scene.shapes.filter(({ shape }) => shape === 'cross')).toMatchObject([input.positions[8]])
  })

  test('a dot can be pointed at, is named when selected, and shows its entry when zoomed in', () => {
    const { input, scene } = draw(29, { viewState: { selected: 77 } })
    expect(targetAt(input, [], input.positions[77], 'mouse')).toEqual({ kind: 'node', node: 77 })
    expect(textsOf(flattenScene(scene))).toContain('n77')
    const { x, y } = input.positions[77]
    const zoomed = draw(29, { viewport: viewportOf({ zoom: { k: 12, x: 500 - 12 * x, y: 300 - 12 * y } }) })
    expect(textsOf(flattenScene(zoomed.scene))).toEqual(
      expect.arrayContaining(['n77', `n0 ${input.cluster.metric.text(77)}`]),
    )
  })
})

test('with a rumour, the distance is the round of infection', () => {
  const draw = graphOf({ protocol: 'rumour', params: { feedback: false, k: 100 } }, 9)
  const heardBy = (round) => {
    const { sample } = draw(round)
    return others.filter((node) => sample.stamps[sample.has[node]] !== ABSENT)
  }
  const { radiusOf } = draw(9)
  for (const round of [3, 6, 9]) {
    const heard = heardBy(round)
    const later = others.filter((node) => !heard.includes(node))
    expect(Math.max(...heard.map(radiusOf))).toBeLessThan(Math.min(...later.map(radiusOf)))
  }
})

test('a message is shown if it carries the followed update, or if its sender or receiver is selected', () => {
  const before = sampleOf(6, { has: Uint16Array.of(1, 0, 0, 0, 0, 0) })
  const next = sampleOf(6, { calls: Uint16Array.of(0, 1, 2, 3, 4, 5), lost: Uint8Array.of(0, 1, 0) })
  expect(callsToShow(before, next, 3, 250)).toEqual([
    { from: 0, to: 1, isLost: false, isNews: true },
    { from: 2, to: 3, isLost: true, isNews: false },
  ])
})

test('the legend reads the nodes’ states once a moment, however many frames show it', () => {
  const draw = graphOf({ actions: [{ at: 10, kind: 'kill', node: 7 }] }, 3)
  for (const round of [0, 3]) {
    const { run, input } = draw(round)
    const state = vi.spyOn(input.cluster, 'state')
    for (let frame = 0; frame < 5; frame++) publishMarks(run, input)
    expect(state).toHaveBeenCalledTimes(NODES)
    expect(marksOf(run).get().names?.has(MUTED_DOWN)).toBe(round === 3)
  }
})
