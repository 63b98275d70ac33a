/** Position is belief: properties of the layouts, whatever their coordinates. */
import { mean, polygonContains, polygonHull } from 'd3'
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { LIMIT } from '../../../src/model/presenters/presenter.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { LIVE, STALE } from '../../../src/sim/core/members/belief.ts'
import { distance } from '../../../src/ui/draw/geometry.ts'
import { dialRadius } from '../../../src/views/graph/layout/by-age.ts'
import { isGivenUp } from '../../../src/views/graph/layout/links.ts'
import { AT_ONCE, createStage } from '../../../src/views/graph/stage.ts'
import { drawnLinks } from '../../../src/views/graph/styles.ts'
import { IS_FULL, IS_NIGHTLY, slowTest, someOf } from '../../support/cases.ts'
import { drawGraph, viewportOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const TICKS = 10
const viewport = viewportOf()

/** Opens a run that can be watched round by round, as on the page. */
function watch(raw) {
  const run = openLocalRun(scenarioOf(raw))
  const stage = createStage()
  const step = (elapsedMs = AT_ONCE) =>
    stage.step(readTracedCluster(run, en), run.viewState.get(), viewport, elapsedMs)
  let round = -1
  return {
    run,
    stage,
    step,
    async until(last) {
      while (round < last) {
        await drawAt(run, ++round * TICKS)
        step()
      }
      return step()
    },
  }
}

const hullOf = (points) => polygonHull(points.map(({ x, y }) => [x, y]))
const centroid = (points) => ({ x: mean(points, ({ x }) => x), y: mean(points, ({ y }) => y) })
const gapBetween = (one, other) => Math.min(...one.flatMap((a) => other.map((b) => distance(a, b))))
const furthestMove = (before, after) =>
  Math.max(...before.positions.map((position, node) => distance(position, after.positions[node])))

describe.each([
  [5, 8],
  [12, 8],
  ...(IS_FULL
    ? [
        [40, 12],
        [IS_NIGHTLY ? 256 : 140, 16],
      ]
    : []),
])('with %i nodes', (nodes, timeoutRounds) => {
  const params = {
    exchange: 'push-pull',
    tFailMs: 250 * timeoutRounds,
    latencyMinTicks: 4,
    latencyMaxTicks: 4,
  }
  const joined = timeoutRounds + 4
  const evens = [...Array(nodes).keys()].filter((node) => node % 2 === 0)

  test('a healthy cluster rests, a kill moves nothing, and its detection puts the node outside', async () => {
    const faultRound = joined + 8
    const { until } = watch({ nodes, params, actions: [{ at: faultRound * TICKS, kind: 'kill', node: 3 }] })
    const rest = await until(joined)
    for (let round = joined; round <= faultRound + 1; round++)
      expect(furthestMove(rest, await until(round)), `round ${round}`).toBe(0)

    const { positions, spacing } = await until(faultRound + timeoutRounds + 2)
    const others = positions.filter((_, node) => node !== 3)
    expect(polygonContains(hullOf(others), [positions[3].x, positions[3].y])).toBe(false)
    expect(gapBetween([positions[3]], others)).toBeGreaterThan(1.3 * spacing)
  })

  test('interleaved sides separate once they give each other up, and merge after healing', async () => {
    const forTicks = (timeoutRounds + 2) * TICKS
    const { until } = watch({
      nodes,
      params,
      actions: [{ at: joined * TICKS, kind: 'partition', members: evens.join(), forTicks }],
    })
    const sidesIn = ({ positions }) => [0, 1].map((side) => positions.filter((_, node) => node % 2 === side))
    const rest = await until(joined)
    expect(furthestMove(rest, await until(joined + 1))).toBe(0)

    const apart = await until(joined + timeoutRounds + 2)
    const [even, odd] = sidesIn(apart)
    const xs = (side) => side.map(({ x }) => x)
    const corridor = Math.max(
      Math.min(...xs(even)) - Math.max(...xs(odd)),
      Math.min(...xs(odd)) - Math.max(...xs(even)),
    )
    expect(corridor).toBeGreaterThan(apart.spacing)

    const healed = await until(joined + 3 * timeoutRounds)
    expect(healed.layout.links.filter(({ states }) => states?.some(isGivenUp))).toEqual([])
    expect(gapBetween(...sidesIn(healed))).toBeLessThan(1.3 * healed.spacing)
    expect(distance(...sidesIn(healed).map(centroid))).toBeLessThan(distance(centroid(even), centroid(odd)))
  })

  test('halves part once they give each other up', async () => {
    const half = Math.floor(nodes / 2)
    const actions = [{ at: joined * TICKS, kind: 'partition', members: `0-${half - 1}` }]
    const { until } = watch({ nodes, params, actions })
    const gapIn = ({ layout: { positions } }) => gapBetween(positions.slice(0, half), positions.slice(half))
    const before = gapIn(await until(joined))
    expect(gapIn(await until(joined + timeoutRounds + 2))).toBeGreaterThan(1.25 * before)
  })

  test('by age, the distance is that of the frame, and crossing the circle is detection', async () => {
    const { run, step } = watch({ nodes, params, actions: [{ at: joined * TICKS, kind: 'kill', node: 3 }] })
    run.viewState.load({ arrange: 'age', focus: 3 })
    const seen = new Set()
    for (const round of [joined, joined + 3, joined + timeoutRounds - 2, joined + timeoutRounds + 1]) {
      await drawAt(run, round * TICKS)
      const { positions, projection, layout } = step()
      const { stamps, beliefs } = run.frame
      expect(distance(positions[3], projection.offset)).toBe(0)
      for (const node of positions.keys()) {
        if (node === 3) continue
        const radius = distance(positions[node], projection.offset) / projection.scale.x
        const belief = beliefs[node * nodes + 3]
        seen.add(belief)
        expect(radius > dialRadius(LIMIT), `n${node} in round ${round}`).toBe(belief !== LIVE)
        if (belief !== LIVE) continue
        const share = (250 * round - stamps[node * nodes + 3]) / params.tFailMs
        // Within the node's own size, or in a large cluster within a round.
        const tolerance = Math.max(0.61 * layout.spacing, 0.7 / timeoutRounds)
        expect(Math.abs(radius - dialRadius(0.95 * share))).toBeLessThanOrEqual(tolerance)
      }
    }
    expect([...seen].sort()).toEqual([LIVE, STALE])
  })
})

const pairsOf = (links) => links.map(({ a, b }) => `${Math.min(a, b)}-${Math.max(a, b)}`).sort()

async function linksAt(raw, tick) {
  const run = openLocalRun(scenarioOf(raw))
  await drawAt(run, tick)
  return drawnLinks((await drawGraph(run)).input)
}

describe('the links', () => {
  test('at round 0 lead to the seeds', async () => {
    expect(pairsOf(await linksAt({ nodes: 4, params: { seeds: 2 } }, 0))).toEqual([
      '0-1',
      '0-2',
      '0-3',
      '1-2',
      '1-3',
    ])
  })

  test('weaken before the timeout, and are gone after it', async () => {
    const raw = {
      nodes: 5,
      params: { exchange: 'push-pull', tFailMs: 2000 },
      actions: [{ at: 100, kind: 'kill', node: 3 }],
    }
    const statesAt = async (tick) =>
      (await linksAt(raw, tick)).filter(({ a, b }) => a === 3 || b === 3).flatMap(({ states }) => states)
    expect(await statesAt(101)).toEqual(Array(8).fill('alive'))
    expect(await statesAt(155)).toEqual(Array(8).fill('overdue'))
    expect(await statesAt(190)).toEqual([])
  })

  test.each([
    [{ params: { topology: 'line' } }, ['0-1', '1-2', '2-3']],
    [{ params: { topology: 'grid' } }, ['0-1', '0-2', '1-3', '2-3']],
    [{ protocol: 'central' }, ['0-1', '0-2', '0-3']],
    [{ protocol: 'ring' }, ['0-1', '0-3', '1-2', '2-3']],
    [
      { protocol: 'ring', params: { tFailMs: 1000 }, actions: [{ at: 20, kind: 'kill', node: 2 }] },
      ['0-1', '0-3', '1-3'],
    ],
  ])('of %j are %j', async (raw, pairs) => {
    const held = (await linksAt({ nodes: 4, ...raw }, 100)).filter(({ states }) => !states.some(isGivenUp))
    expect(pairsOf(held)).toEqual(pairs)
  })
})

test('the central monitor stands in the middle', async () => {
  const { positions } = await watch({ protocol: 'central' }).until(3)
  expect(distance(positions[0], centroid(positions.slice(1)))).toBeLessThan(1)
})

test.each(someOf([12, 64], 1))(
  'a rumour among %i nodes grows a tree, outside which the others wait',
  async (nodes) => {
    const { run, until } = watch({ protocol: 'rumour', nodes, params: { feedback: false, k: 100 } })
    run.viewState.set({ arrange: 'tree' })
    for (const round of [2, 4, 20]) {
      const { layout } = await until(round)
      const { spread } = readTracedCluster(run, en)
      const radiiOf = (hasHeard) =>
        layout.positions
          .filter((_, node) => (spread.round(node) !== null) === hasHeard)
          .map(({ x, y }) => Math.hypot(x, y))
      expect(layout.links).toHaveLength(radiiOf(true).length - 1)
      expect(Math.max(...radiiOf(true))).toBeLessThan(Math.min(...radiiOf(false)))
      for (const { a, b } of layout.links)
        expect(distance(layout.positions[a], layout.positions[b])).toBeLessThan(3)
    }
  },
)

test('a dragged node pulls on its neighbours, and all return when it is let go', async () => {
  const { stage, step, until } = watch({ nodes: 12, params: { exchange: 'push-pull' } })
  const rest = await until(10)
  const held = { x: rest.positions[3].x + 150, y: rest.positions[3].y }
  stage.hold(3, held)
  const dragged = step()
  expect(distance(dragged.positions[3], held)).toBeLessThan(0.01)
  expect(dragged.positions[2].x).toBeGreaterThan(rest.positions[2].x + 5)
  stage.hold(3, null)
  expect(furthestMove(rest, step())).toBeLessThan(2)
})

test('nodes glide to a new layout, unless they are told to jump', async () => {
  const { run, stage, step, until } = watch({ nodes: 12 })
  const before = await until(10)
  run.viewState.set({ arrange: 'age' })
  const onTheWay = step(16)
  expect(stage.isAtRest).toBe(false)
  const after = step()
  expect(stage.isAtRest).toBe(true)
  expect(furthestMove(before, onTheWay)).toBeGreaterThan(0)
  expect(furthestMove(before, onTheWay)).toBeLessThan(0.2 * furthestMove(before, after))
})

test.each(someOf([12, 40], 1))(
  'after forgetting its history, the picture of %i nodes is that of a link',
  async (nodes) => {
    const raw = {
      nodes,
      params: { tFailMs: 3000 },
      actions: [{ at: 120, kind: 'partition', members: '0-4' }],
    }
    const { run, stage, step, until } = watch(raw)
    await until(26)
    stage.reset()
    expect(step().positions).toEqual((await drawGraph(run)).input.positions)
  },
)

slowTest('by age, a killed node stays where it was', async () => {
  const { run, until } = watch({
    nodes: 100,
    params: { exchange: 'push-pull' },
    actions: [{ at: 100, kind: 'kill', node: 7 }],
  })
  run.viewState.load({ arrange: 'age', focus: 0 })
  const before = (await until(10)).positions[7]
  expect((await until(13)).positions[7]).toEqual(before)
})
