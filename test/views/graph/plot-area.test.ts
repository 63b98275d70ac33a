/** The picture uses the room of real viewports, and nothing in it is covered by a tool or a card. */
import { cross, extent, min, range } from 'd3'
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { centreOf, distance, encloses, overlaps } from '../../../src/ui/draw/geometry.ts'
import { flyingCopies } from '../../../src/views/graph/layers/cards.ts'
import { listBoxOf } from '../../../src/views/graph/layers/lists.ts'
import { distanceToBox, squareAt } from '../../../src/views/graph/layout/list-placement.ts'
import { graphScene } from '../../../src/views/graph/scene.ts'
import { sceneInputOf } from '../../../src/views/graph/scene-input.ts'
import { AT_ONCE, createStage } from '../../../src/views/graph/stage.ts'
import { combinations, IS_FULL, someOf } from '../../support/cases.ts'
import { drawGraph, viewportOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

/** A room with a tool in each top corner. */
function roomOf(width, height) {
  const [left, right] = width < 600 ? [91, 127] : [0.33 * width, 0.43 * width]
  const tools = [
    { x: 0, y: 0, width: left, height: 40 },
    { x: width - right, y: 0, width: right, height: 40 },
  ]
  return { ...viewportOf({ area: { width, height } }), tools }
}

/** By the window's size. */
const ROOMS = {
  '1366×650': roomOf(1003, 491),
  '1536×730': roomOf(1129, 543),
  '390×664': roomOf(382, 388),
  '360×640': roomOf(352, 364),
}
const params = { exchange: 'push-pull', tFailMs: 3000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const [HEALTHY, FAULT, DETECTED] = [90, 100, 230]

async function open(nodes, fault = { kind: 'kill', node: 3 }, more = {}) {
  const run = openLocalRun(scenarioOf({ nodes, params, actions: [{ at: FAULT, ...fault }], ...more }))
  await drawAt(run, HEALTHY)
  return run
}

const draw = async (run, viewport, t = en) => (await drawGraph(run, {}, t, { viewport })).input

async function nextStep(run, viewport) {
  await run.player.stepMessage(1)
  run.player.draw(0, false)
  return draw(run, viewport)
}

const coveredNodes = ({ positions, radius }, box) =>
  range(positions.length).filter((node) => distanceToBox(positions[node], box) < radius - 1)

function hiddenParts(input) {
  const { plotArea, tools } = input.viewport
  return input.positions
    .flatMap((at, node) => [squareAt(at, input.radius), listBoxOf(input, node) ?? []].flat())
    .filter((box) => !encloses(plotArea, box) || tools.some((tool) => overlaps(box, tool)))
}

test('twelve nodes span half of a 650 pixel window, with a sentence each', async () => {
  const { positions, level, scale } = await draw(await open(12), ROOMS['1366×650'])
  const [top, bottom] = extent(positions, ({ y }) => y)
  expect(bottom - top).toBeGreaterThan(325)
  expect([level, scale]).toEqual(['card', 1])
})

test('the Undo button that a first fault brings moves no node', async () => {
  const run = await open(5)
  const viewport = ROOMS['1366×650']
  const tools = [...viewport.tools, { x: 335, y: 6, width: 32, height: 32 }]
  expect((await draw(run, { ...viewport, tools })).positions).toEqual((await draw(run, viewport)).positions)
})

test.each(someOf([2, 3, 4, 5, 6, 8, 12, 16, 20, 24, 40, 100], 1))(
  'at any size, %i nodes and their lists are in the room and under no tool',
  async (nodes) => {
    const sizes = someOf(combinations(range(312, 1500, 130), range(240, 800, 90)), 6)
    for (const fault of [
      { kind: 'kill', node: 1 },
      { kind: 'partition', members: `0-${Math.floor(nodes / 3)}` },
    ]) {
      const run = await open(nodes, fault)
      for (const [tick, arrange] of cross([HEALTHY, DETECTED], ['links', 'age'])) {
        await drawAt(run, tick)
        run.viewState.set({ arrange })
        for (const size of sizes)
          expect(
            hiddenParts(await draw(run, roomOf(...size))),
            `${[size, fault.kind, tick, arrange]}`,
          ).toEqual([])
      }
    }
  },
)

test.each(someOf([12, 5, 8, 20, 24], 1))(
  'while %i nodes move under heavy loss, no list covers another, a tool or the edge, and few are hidden',
  async (nodes) => {
    const run = await open(nodes, { kind: 'loss', percent: 65 }, { params: { ...params, tFailMs: 750 } })
    // Twelve nodes have cards during an accusation only if they are asked for.
    run.viewState.set({ oneRow: true })
    const presented = { ...roomOf(936, 494), textScale: 4 / 3 }
    const screens = someOf([...Object.values(ROOMS).slice(0, 3), presented], 1).map((viewport) => ({
      viewport,
      stage: createStage(),
    }))
    let [shown, hidden, moving] = [0, 0, 0]
    for (const tick of range(FAULT, DETECTED, 2)) {
      await drawAt(run, tick)
      const cluster = readTracedCluster(run, en)
      for (const { viewport, stage } of screens) {
        const staging = stage.step(cluster, run.viewState.get(), viewport, 100)
        const input = sceneInputOf(run, cluster, staging, {
          t: en,
          compared: null,
          pointed: null,
          sideA: null,
        })
        const boxes = range(nodes).flatMap((node) => listBoxOf(input, node) ?? [])
        const misplaced = boxes.filter(
          (box, at) =>
            !encloses(viewport.plotArea, box) ||
            [...viewport.tools, ...boxes.slice(0, at)].some((other) => overlaps(box, other)),
        )
        expect(misplaced, `tick ${tick}`).toEqual([])
        shown += boxes.length
        // A node that changes places with another shows no list on its way.
        const staying = range(nodes).filter((node) => input.level !== 'dot' && !input.layout.isCrossing(node))
        hidden += staying.filter((node) => !listBoxOf(input, node)).length
        moving += Number(!stage.isAtRest)
      }
    }
    expect(moving).toBeGreaterThan(10)
    expect(hidden / shown).toBeLessThan(0.02)
  },
)

test.each([
  ['1366×650', 24, 'card', 'number'],
  ['390×664', 20, 'number', 'dot'],
])('at %s, cards that run out of room wait until playback stops', async (size, nodes, usual, cramped) => {
  const run = await open(nodes, { kind: 'partition', members: `0-${nodes / 2 - 1}`, forTicks: 160 })
  const stage = createStage()
  const levelAt = async (tick, motion) => {
    await drawAt(run, tick)
    const cluster = { ...readTracedCluster(run, en), motion }
    return stage.step(cluster, run.viewState.get(), ROOMS[size], AT_ONCE).level
  }
  expect(await levelAt(HEALTHY, 'playing')).toBe(usual)
  expect(await levelAt(250, 'playing')).toBe(cramped)
  expect(await levelAt(HEALTHY, 'playing')).toBe(cramped)
  expect(await levelAt(HEALTHY, 'still')).toBe(usual)
})

describe.each(someOf(Object.keys(ROOMS), 1))('at %s', (name) => {
  const viewport = ROOMS[name]

  test.each(someOf(['0,1', '1,2', '2,3', '0,2', '3'], 2))(
    'five nodes have tables, also with %s cut off',
    async (members) => {
      const run = await open(5, { kind: 'partition', members })
      for (const [tick, t] of cross([0, HEALTHY, DETECTED], [en, zh])) {
        await drawAt(run, tick)
        expect((await draw(run, viewport, t)).sizes.table?.lines, `tick ${tick}`).toBe(5)
      }
    },
  )

  test.each([5, 12])('any of %i nodes has room to leave, and the others stay', async (nodes) => {
    for (const node of someOf(range(nodes), 2)) {
      const run = await open(nodes, { kind: 'kill', node })
      const home = await draw(run, viewport)
      await drawAt(run, DETECTED)
      const after = await draw(run, viewport)
      const moves = after.positions.map((at, each) => distance(at, home.positions[each]))
      expect(moves[node], `n${node}`).toBeGreaterThan(1.5 * home.radius)
      expect(Math.max(...moves.toSpliced(node, 1)), `n${node}`).toBeLessThan(5)
      expect([after.level, after.scale, hiddenParts(after)], `n${node}`).toEqual([home.level, home.scale, []])
    }
  })

  test('in Next round, a copy between any two nodes covers none, and never jumps or vanishes', async () => {
    const run = await open(5)
    await drawAt(run, HEALTHY + 2)
    const input = await draw(run, viewport)
    for (const [from, to] of cross(range(5), range(5)).filter(([a, b]) => a !== b)) {
      const boxes = range(0, 1, 0.02).map((progress) => {
        const message = { ...input.messages[0], from, to, progress }
        return flyingCopies({ ...input, isSlow: true, calls: [message], messages: [message] })[0].box
      })
      expect(
        boxes.flatMap((box) => coveredNodes(input, box)),
        `${[from, to]}`,
      ).toEqual([])
      expect(
        min(boxes, ({ width }) => width),
        `${[from, to]}`,
      ).toBeGreaterThan(20)
      const moves = boxes.slice(1).map((box, at) => distance(centreOf(box), centreOf(boxes[at])))
      expect(Math.max(...moves)).toBeLessThan(30)
    }
  })

  test.each([5, 12])(
    'in Next step among %i nodes, no frame covers the sender or the receiver',
    async (nodes) => {
      const run = await open(nodes)
      const hasGaps = viewport.plotArea.width > 600 || nodes === 5
      for (const _ of range(IS_FULL ? 2 * nodes : 2)) {
        const input = await nextStep(run, viewport)
        const { from, to } = input.cluster.merge.flight
        for (const step of range(0, 0.6, 0.04)) {
          const { groups } = graphScene({ ...input, progress: { ...input.progress, step } })
          const cards = groups.filter(({ kind }) => kind === 'merge message' || kind === 'merge receiver')
          const covered = cards.flatMap(({ shapes }) => coveredNodes(input, shapes[0]))
          expect(cards).toHaveLength(2)
          expect(
            covered.filter((node) => hasGaps || node === from || node === to),
            `${[from, to, step]}`,
          ).toEqual([])
        }
      }
    },
  )

  test.each([
    [12, { params }],
    [5, { protocol: 'swim', params: {} }],
  ])('among %i nodes, a timeout’s card covers none', async (nodes, setup) => {
    const run = await open(nodes, undefined, setup)
    await drawAt(run, nodes === 12 ? FAULT + 100 : FAULT + 1)
    // The rows show the focus member's timeout themselves.
    if (nodes === 12) run.viewState.dispatch({ type: 'highlight', member: 0 })
    let input = await nextStep(run, viewport)
    while (input.cluster.step.timeouts.length === 0) input = await nextStep(run, viewport)
    const { shapes } = graphScene(input).groups.find(({ kind }) => kind === 'step labels')
    const cards = shapes.filter(({ fill }) => fill === 'panel')
    expect(cards).not.toEqual([])
    expect(cards.flatMap((box) => coveredNodes(input, box))).toEqual([])
  })
})
