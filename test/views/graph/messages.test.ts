/** The messages on the graph, and the marks of the faults that stop them. */
import { cross, min, polygonContains, range } from 'd3'
import { expect, test } from 'vitest'
import { pointOn } from '../../../src/ui/draw/curve.ts'
import { targetAt } from '../../../src/views/graph/hit-test.ts'
import { flyingCopies } from '../../../src/views/graph/layers/cards.ts'
import { cutLinks, sideTints } from '../../../src/views/graph/layers/faults.ts'
import { messagePosition } from '../../../src/views/graph/layers/messages.ts'
import { sharedTints } from '../../../src/views/graph/layers/shared-bubbles.ts'
import { curveBetween } from '../../../src/views/graph/routes.ts'
import { depthBehind } from '../../../src/views/graph/walls.ts'
import { drawGraph, textsOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const params = { latencyMinTicks: 4, latencyMaxTicks: 4 }

async function open(raw, tick) {
  const run = openLocalRun(scenarioOf({ params, ...raw }))
  await drawAt(run, tick)
  return run
}

test.each([12, 40])(
  'among %i nodes, a purple message is one that updates the focus member’s entry',
  async (nodes) => {
    const run = await open({ nodes }, 62)
    const { messages } = (await drawGraph(run)).input
    const held = (node) => run.frame.stamps[node * nodes]
    const before = [...Array(nodes).keys()].map(held)
    await drawAt(run, 65)
    const receivers = (list) => [...new Set(list.map(({ to }) => to))].sort()
    const updated = messages.filter(({ to }) => held(to) > before[to])
    expect(updated.length).toBeGreaterThan(0)
    expect(receivers(messages.filter(({ isNews }) => isNews))).toEqual(receivers(updated))
  },
)

test('nothing in a message is new to a node that is down', async () => {
  const run = await open({ nodes: 3, actions: [{ at: 50, kind: 'kill', node: 1 }] }, 52)
  const rows = []
  for (const tick of [52, 62, 72, 82]) {
    await drawAt(run, tick)
    const { messages } = (await drawGraph(run)).input
    rows.push(...messages.filter(({ to }) => to === 1).flatMap((message) => message.rows() ?? []))
  }
  expect(rows.length).toBeGreaterThan(0)
  expect(rows.filter(({ isNew }) => isNew)).toEqual([])
})

test('a message shows its content only when pointed at', async () => {
  const run = await open({ nodes: 12 }, 62)
  const { input, scene } = await drawGraph(run)
  expect([input.level, scene.cards]).toEqual(['card', []])
  const [message] = input.messages
  const pointed = targetAt(input, [], messagePosition(input, message), 'mouse')
  expect(pointed).toEqual({ kind: 'message', from: message.from, seq: message.seq, to: message.to })
  const { groups } = (await drawGraph(run, {}, undefined, { pointed })).scene
  expect(groups.filter(({ kind }) => kind === 'message').map(({ shapes }) => textsOf(shapes)[0])).toEqual([
    expect.stringContaining(`n${message.from} → n${message.to}`),
  ])
  expect((await drawGraph(await open({ nodes: 3 }, 62))).scene.cards).toEqual([])
})

test.each([
  { kind: 'kill', node: 3 },
  { kind: 'partition', members: '0-1' },
])('a $kind raises no card, neither on the way nor at rest', async (action) => {
  const run = await open({ nodes: 5 }, 60)
  await run.inject(action)
  for (const elapsedMs of [5, 5, 5000]) {
    run.player.draw(elapsedMs, true)
    const { input, scene } = await drawGraph(run)
    expect(input.messages).not.toEqual([])
    expect([...scene.cards, ...flyingCopies(input)]).toEqual([])
  }
})

test('a partition is marked at once, and the messages across it die at its wall', async () => {
  const run = await open({ nodes: 12, actions: [{ at: 100, kind: 'partition', members: '0-5' }] }, 105)
  const { input } = await drawGraph(run)
  const crossing = input.messages.filter(({ from, to }) => from < 6 !== to < 6)
  expect(crossing.length).toBeGreaterThan(0)
  const [x1, y1, x2, y2] = input.walls[0].ends
  const pxFromWall = ({ x, y }) =>
    ((x2 - x1) * (y - y1) - (y2 - y1) * (x - x1)) / Math.hypot(x2 - x1, y2 - y1)
  for (const message of crossing) {
    expect(message.loss).toBeGreaterThan(0)
    expect(Math.abs(pxFromWall(messagePosition(input, message)))).toBeLessThan(1)
  }
  const sides = input.positions.map((position) => Math.sign(pxFromWall(position)))
  expect(sides).toEqual([...Array(6).fill(sides[0]), ...Array(6).fill(-sides[0])])
})

test.each([5, 10, 16])(
  'among %i nodes, the wall keeps clear of the tinted sides and of their calls',
  async (nodes) => {
    const members = `0-${Math.floor(nodes / 2) - 1}`
    const run = await open({ nodes, actions: [{ at: 100, kind: 'partition', members }] }, 100)
    for (const tick of [105, 400]) {
      await drawAt(run, tick)
      const { input } = await drawGraph(run)
      const tints = [...sideTints(input), ...sharedTints(input)].map(({ points }) =>
        range(0, points.length, 2).map((at) => points.slice(at, at + 2)),
      )
      expect(tints).toHaveLength(2)
      const tinted = tints.map((tint) =>
        range(nodes).filter((node) =>
          polygonContains(tint, [input.positions[node].x, input.positions[node].y]),
        ),
      )
      for (const wall of input.walls) {
        const own = range(nodes).filter((node) => input.cluster.network.sides[node] === wall.side)
        expect(tinted).toContainEqual(own)
        for (const node of own)
          expect(depthBehind(wall, input.positions[node])).toBeGreaterThan(2 * input.radius)
        const ways = cross(own, own, (from, to) => curveBetween(input, from, to))
        const points = cross(ways, range(0, 1, 0.1), pointOn)
        expect(min(points, (point) => depthBehind(wall, point))).toBeGreaterThan(input.radius)
      }
    }
  },
)

test('the wall stays within a low room', async () => {
  const run = await open({ nodes: 5, actions: [{ at: 100, kind: 'partition', members: '0,2,4' }] }, 400)
  const { walls } = (await drawGraph(run, { area: { width: 430, height: 190 } })).input
  const [x1, y1, x2, y2] = walls[0].ends
  expect(Math.min(y1, y2)).toBeGreaterThanOrEqual(0)
  expect(Math.max(y1, y2)).toBeLessThanOrEqual(190)
  expect(Math.hypot(x2 - x1, y2 - y1)).toBeGreaterThan(150)
})

test('a cut link is marked, and can be pointed at', async () => {
  const run = await open(
    { nodes: 4, params: { topology: 'line' }, actions: [{ at: 20, kind: 'one-way', from: 1, to: 2 }] },
    30,
  )
  const { input } = await drawGraph(run)
  expect(new Set(cutLinks(input).map(String))).toEqual(new Set(['1,2']))
  const [a, b] = [input.positions[1], input.positions[2]]
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }
  expect(targetAt({ ...input, messages: [] }, [], middle, 'mouse')).toEqual({ kind: 'link', from: 1, to: 2 })
})
