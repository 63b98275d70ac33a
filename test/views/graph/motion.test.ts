/** The graph's motion: what moves when, what a resting picture tells, and what a message's copy shows. */

import { max, min, range } from 'd3'
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { LIVE, STALE } from '../../../src/sim/core/members/belief.ts'
import { readEvents } from '../../../src/sim/trace/reader.ts'
import { pointOn } from '../../../src/ui/draw/curve.ts'
import { centreOf, contains, distance, overlaps } from '../../../src/ui/draw/geometry.ts'
import { flyingCopies } from '../../../src/views/graph/layers/cards.ts'
import { choiceShapes } from '../../../src/views/graph/layers/choices.ts'
import { listBoxOf } from '../../../src/views/graph/layers/lists.ts'
import { messageShapes } from '../../../src/views/graph/layers/messages.ts'
import { ringsShown } from '../../../src/views/graph/layers/ring.ts'
import { distanceToBox } from '../../../src/views/graph/layout/list-placement.ts'
import { publishMarks } from '../../../src/views/graph/marks.ts'
import { linesBelowCaption } from '../../../src/views/graph/picture-key.ts'
import { curveBetween } from '../../../src/views/graph/routes.ts'
import { graphScene } from '../../../src/views/graph/scene.ts'
import { sceneInputOf } from '../../../src/views/graph/scene-input.ts'
import { AT_ONCE, createStage } from '../../../src/views/graph/stage.ts'
import { endKey } from '../../../src/views/graph/transitions.ts'
import { legendItems } from '../../../src/views/legend/items.ts'
import { IS_NIGHTLY, slowTest, someOf } from '../../support/cases.ts'
import {
  areasByLevel,
  drawGraph,
  labelsAt,
  labelsOf,
  SCREENS,
  textsOf,
  viewportOf,
} from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const FRAME_MS = 16
const params = { exchange: 'push-pull', tFailMs: 3000, latencyMinTicks: 4, latencyMaxTicks: 4 }

function watch(raw) {
  const run = openLocalRun(scenarioOf({ params, ...raw }))
  const [stage, viewport] = [createStage(), viewportOf()]
  const step = (elapsedMs) => stage.step(readTracedCluster(run, en), run.viewState.get(), viewport, elapsedMs)
  return { run, stage, step }
}

async function openAt(raw, tick) {
  const { run } = watch(raw)
  await drawAt(run, tick)
  return run
}

async function stepMessage(run, direction = 1) {
  await run.player.stepMessage(direction)
  run.player.draw(0, false)
}

describe.each(someOf([5, 12, 40], 1))('among %i nodes', (nodes) => {
  const victims = range(0, nodes, nodes > 12 && !IS_NIGHTLY ? 9 : 1)
  test.each(someOf(victims, 1))(
    'n%i leaves when it is detected, over no other node, and comes back to its home',
    async (victim) => {
      const actions = [
        { at: 150, kind: 'kill', node: victim },
        { at: 300, kind: 'restart', node: victim },
      ]
      const { run, stage, step } = watch({ nodes, actions })
      await drawAt(run, 140)
      const home = step(AT_ONCE)
      const others = range(nodes).filter((node) => node !== victim)
      const isTrusted = () => others.every((node) => run.frame.beliefs[node * nodes + victim] === LIVE)
      let shown = home
      let furthest = 0
      for (let tick = 145; tick <= 400; tick += 5) {
        await drawAt(run, tick)
        do {
          shown = step(FRAME_MS)
          const nearest = Math.min(
            ...others.map((node) => distance(shown.positions[node], shown.positions[victim])),
          )
          expect(nearest, `tick ${tick}`).toBeGreaterThan(2 * shown.radius)
        } while (!stage.isAtRest)
        if (isTrusted()) expect(shown.positions, `tick ${tick}`).toEqual(home.positions)
        const moves = range(nodes).map((node) => distance(shown.positions[node], home.positions[node]))
        furthest = Math.max(furthest, moves[victim])
        expect(Math.max(...others.map((node) => moves[node])), `tick ${tick}`).toBeLessThan(45)
        expect(shown.level).toBe(home.level)
      }
      expect(furthest).toBeGreaterThan(2 * home.radius)
      expect(isTrusted()).toBe(true)
    },
  )

  test('the arrows at rest are the calls of the last round in the trace', async () => {
    const run = await openAt({ nodes, params: { ...params, latencyMaxTicks: 7 } }, 90)
    const called = []
    readEvents(run.trace.wordsOf(8), {
      send(_tick, from, _seq, to, _due, kind) {
        if (run.protocol.messageKinds[kind].shape !== 'answer') called.push([from, to])
      },
    })
    expect(called).toHaveLength(nodes)
    // A large mesh keeps to the focus member.
    const drawn = called.filter((pair) => nodes <= 24 || pair.includes(0))
    const { input } = await drawGraph(run)
    const nearestNode = (x, y) => {
      const distances = input.positions.map((position) => distance(position, { x, y }))
      return distances.indexOf(Math.min(...distances))
    }
    const shapes = messageShapes(input)
    expect(
      shapes.map(({ shape }) => shape),
      'late replies are left out',
    ).toEqual(['curves', 'triangles'])
    const [shafts, heads] = shapes.map(({ points }) =>
      range(points.length / 6).map((at) => nearestNode(...points.slice(6 * at))),
    )
    expect(shafts.map((from, at) => [from, heads[at]])).toEqual(drawn)
  })

  test.each(someOf(Object.keys(SCREENS), 1))(
    'the landed copy is the message, and covers neither node on a %s',
    async (screen) => {
      const run = await openAt({ nodes }, 80)
      for (let step = 0; step < 10; step++) {
        await stepMessage(run)
        const { input, scene } = await drawGraph(run, SCREENS[screen])
        const { flight, before } = input.cluster.merge
        const { from, to } = flight
        const entries = run.details.contentOf(flight, run.shownTick)
        const group = (kind) => scene.groups.find((each) => each.kind === `merge ${kind}`).shapes
        const [copy, list] = [group('message'), group('receiver')]
        const labels = labelsOf(copy).slice(1)
        const shown = range(Math.floor(labels.length / 2)).map((row) => labels.slice(2 * row, 2 * row + 2))
        const more = Number(labels.at(-1).text.match(/^\+(\d+) more$/)?.[1] ?? 0)
        expect(shown.length + more).toBe(entries.length)
        for (const [name, value] of shown) {
          const { member, stamp } = entries.find((entry) => `n${entry.member}` === name.text)
          expect(value.text).toBe((stamp / 1000).toFixed(2))
          expect(value.weight > 400).toBe(member !== to && stamp > before.stamp(to, member))
        }
        const struck = copy.filter(({ shape }) => shape === 'strokes')
        expect(struck).toHaveLength(shown.filter(([, value]) => value.weight === 400).length)
        for (const [box] of [copy, list]) {
          for (const node of [from, to])
            expect(distanceToBox(input.positions[node], box)).toBeGreaterThan(input.radius)
          const senderList = listBoxOf(input, from)
          if (senderList) expect(overlaps(box, senderList)).toBe(false)
        }
      }
    },
  )
})

const evens = (nodes) => range(0, nodes, 2).join()

slowTest.each([
  [
    'a node leaves the middle of the disc and returns',
    { kind: 'kill', node: 47 },
    { kind: 'restart', node: 47 },
  ],
  ['interleaved sides sort themselves and merge', { kind: 'partition', members: evens(100), forTicks: 150 }],
])('among 100 nodes, none overlap by more than a fifth while %s', async (_, ...faults) => {
  const actions = faults.map((fault, index) => ({ ...fault, at: 150 + 150 * index }))
  const { run, stage, step } = watch({ nodes: 100, actions })
  await drawAt(run, 150)
  const home = step(AT_ONCE)
  const furthestMoves = []
  for (const tick of [290, 500]) {
    await drawAt(run, tick)
    let shown = home
    do {
      // A frame this short holds one tick of the simulation.
      shown = step(8)
      const { positions, radius } = shown
      const nearest = min(positions, (a, node) => min(positions.slice(0, node), (b) => distance(a, b)))
      expect(nearest).toBeGreaterThan(0.8 * 2 * radius)
    } while (!stage.isAtRest)
    furthestMoves.push(Math.max(...shown.positions.map((at, node) => distance(at, home.positions[node]))))
  }
  expect(furthestMoves[0]).toBeGreaterThan(5 * home.spacing)
  expect(furthestMoves[1]).toBe(0)
})

test('nodes move at the same speed at any refresh rate, and then sleep', async () => {
  const { run } = watch({ nodes: 12, actions: [{ at: 150, kind: 'kill', node: 3 }] })
  const viewport = viewportOf()
  const shares = []
  for (const framesPerSecond of [30, 60, 144]) {
    const stage = createStage()
    const step = (elapsedMs) =>
      stage.step(readTracedCluster(run, en), run.viewState.get(), viewport, elapsedMs)
    await drawAt(run, 150)
    const home = step(AT_ONCE).positions[3]
    await drawAt(run, 290)
    const frames = range(2 * framesPerSecond).map(() => step(1000 / framesPerSecond).positions[3])
    expect(stage.isAtRest).toBe(true)
    shares.push(distance(home, frames[framesPerSecond / 6 - 1]) / distance(home, frames.at(-1)))
  }
  expect(shares[0]).toBeGreaterThan(0.2)
  expect(shares[0]).toBeLessThan(0.8)
  for (const share of shares) expect(share).toBeCloseTo(shares[0], 2)
})

test('after a rerun or a jump, the same simulation moves the nodes on from where they are', async () => {
  const actions = [{ at: 150, kind: 'partition', members: evens(12) }]
  const { run, stage, step } = watch({ nodes: 12, actions })
  await drawAt(run, 290)
  const apart = step(AT_ONCE)
  const rerun = await openAt({ nodes: 12, actions, params: { ...params, tFailMs: 6000 } }, 290)
  const stepRerun = (elapsedMs) =>
    stage.step(readTracedCluster(rerun, en), rerun.viewState.get(), apart.viewport, elapsedMs)
  stage.reset()
  const next = stepRerun(FRAME_MS)
  expect(next.layout).toBe(apart.layout)
  while (!stage.isAtRest) stepRerun(FRAME_MS)
  const rest = stepRerun(FRAME_MS)
  expect(rest.positions).toEqual((await drawGraph(rerun)).input.positions)
  const furthestMove = ({ positions }) => max(positions, (at, node) => distance(at, apart.positions[node]))
  expect(furthestMove(next)).toBeGreaterThan(0)
  expect(furthestMove(next)).toBeLessThan(0.1 * furthestMove(rest))
})

slowTest('a link snaps in the tick in which its entry is given up, and no other does', async () => {
  const { run, step } = watch({
    nodes: 12,
    protocol: 'heartbeats',
    params: { tFailMs: 4000 },
    actions: [{ at: 300, kind: 'kill', node: 5 }],
  })
  await drawAt(run, 400)
  step(AT_ONCE)
  const stale = new Set()
  const instants = new Set()
  for (let tick = 401; tick <= 530; tick++) {
    await drawAt(run, tick)
    const now = range(12).filter((node) => run.frame.beliefs[node * 12 + 5] === STALE && !stale.has(node))
    const keys = now.flatMap((node) => [endKey(node, 5), endKey(5, node)])
    expect(new Set(step(FRAME_MS).progress.snaps.keys())).toEqual(new Set(keys))
    step(AT_ONCE)
    for (const node of now) stale.add(node)
    if (now.length > 0) instants.add(tick)
  }
  expect(stale.size).toBe(11)
  expect(instants.size).toBeGreaterThan(1)
})

test('a step forward animates the newest message, and a step back or reduced motion shows the end', async () => {
  const { run, step } = watch({ nodes: 5 })
  await drawAt(run, 80)
  step(AT_ONCE)
  await stepMessage(run)
  await drawGraph(run)
  expect(step(1000).progress.step).toBeCloseTo(0.4, 1)
  await stepMessage(run)
  expect(step(FRAME_MS).progress.step).toBeLessThan(0.05)
  await stepMessage(run, -1)
  expect(step(FRAME_MS).progress.step).toBe(1)
  await stepMessage(run)
  expect(step(AT_ONCE).progress.step).toBe(1)
})

/** Draws the step at the cursor as it looks after so long, in a stage that saw the picture before it. */
function frameOfStep({ run, step }, elapsedMs) {
  const context = { t: en, compared: null, pointed: null, sideA: null }
  const input = sceneInputOf(run, readTracedCluster(run, en), step(elapsedMs), context)
  return { input, scene: graphScene(input) }
}

test('a copy flies from the sender to the receiver, whose shade changes only after the merge', async () => {
  const watched = watch({ nodes: 5 })
  const { run, step } = watched
  await drawAt(run, 80)
  let merge = null
  do {
    step(AT_ONCE)
    await stepMessage(run)
    merge = (await drawGraph(run)).input.cluster.merge
  } while (!merge.changed.includes(0))
  const { from, to } = merge.flight
  const frames = [400, 350, 350, 1500].map((elapsedMs) => {
    const { input, scene } = frameOfStep(watched, elapsedMs)
    const copy = centreOf(scene.groups.find(({ kind }) => kind === 'merge message').shapes[0])
    const [gone, ahead] = [from, to].map((node) => distance(copy, input.positions[node]))
    return { share: gone / (gone + ahead), shade: input.cluster.metric.shade(to) }
  })
  const [lifting, midFlight, landing, merged] = frames
  expect(lifting.share).toBeLessThan(midFlight.share)
  expect(midFlight.share).toBeLessThan(landing.share)
  expect(midFlight.share).toBeCloseTo(0.45, 0)
  expect(landing.shade).toBeLessThan(merged.shade)
})

test('a slow round opens one copy at a time, and draws the other messages as darts', async () => {
  const run = await openAt({ nodes: 5 }, 80)
  await run.player.nextRound()
  const opened = new Set()
  while (run.shownTick < 89) {
    run.player.draw(200, true)
    const copies = flyingCopies((await drawGraph(run)).input)
    expect(copies.length).toBeLessThanOrEqual(1)
    for (const { message } of copies)
      opened.add(`${message.from === 0 ? 'from' : 'to'} n${message.from && message.to}`)
  }
  expect([...opened]).toEqual(['from n0', 'to n0'])
})

test('at a timeout the row’s bar runs out, and only then the link snaps', async () => {
  const watched = watch({ nodes: 5, actions: [{ at: 80, kind: 'kill', node: 3 }] })
  const { run, step } = watched
  await drawAt(run, 81)
  do {
    step(AT_ONCE)
    await stepMessage(run)
  } while (readTracedCluster(run, en).step.timeouts.length === 0)
  const [{ observer }] = readTracedCluster(run, en).step.timeouts
  const [early, late, over] = [200, 600, 400].map((elapsedMs) => {
    const picture = frameOfStep(watched, elapsedMs)
    const table = labelsAt(picture, observer)
    return {
      bar: table.find(({ shape, fill }) => shape === 'rect' && fill === 'suspect')?.width,
      isStale: textsOf(table).includes('stale'),
      snaps: picture.input.progress.snaps.has(endKey(observer, 3)),
    }
  })
  expect(late.bar).toBeLessThan(early.bar)
  expect([late.isStale, late.snaps, over.isStale, over.snaps]).toEqual([false, false, true, true])
})

test.each(someOf([5, 6, 7, 8, 9, 10, 16], 2))(
  'among %i nodes, a detection moves no other node on any screen',
  async (nodes) => {
    const { run } = watch({ nodes, actions: [{ at: 150, kind: 'kill', node: 3 }] })
    const stagingsAt = async (tick) => {
      await drawAt(run, tick)
      const cluster = readTracedCluster(run, en)
      return Object.values(SCREENS).map((screen) =>
        createStage().step(cluster, run.viewState.get(), viewportOf(screen), AT_ONCE),
      )
    }
    const homes = await stagingsAt(140)
    for (const [screen, { level, positions }] of (await stagingsAt(380)).entries()) {
      const home = homes[screen]
      const moves = positions
        .map((position, node) => distance(position, home.positions[node]))
        .toSpliced(3, 1)
      expect(level, Object.keys(SCREENS)[screen]).toBe(home.level)
      expect(Math.max(...moves), Object.keys(SCREENS)[screen]).toBeLessThan(10)
    }
  },
)

test('the links of a ring snap too, and a jump replays no snap', async () => {
  const { run, stage, step } = watch({
    protocol: 'ring',
    nodes: 8,
    params: {},
    actions: [{ at: 200, kind: 'kill', node: 5 }],
  })
  const snapped = new Set()
  for (let tick = 200; tick < 300; tick++) {
    await drawAt(run, tick)
    for (const key of step(FRAME_MS).progress.snaps.keys()) snapped.add(key)
  }
  expect([...snapped]).toEqual(expect.arrayContaining([endKey(4, 5), endKey(6, 5)]))

  await drawAt(run, 200)
  step(AT_ONCE)
  await drawAt(run, 300)
  stage.reset()
  expect(step(FRAME_MS).progress.snaps.size).toBe(0)
})

test('a message bends round a third node, and is straight where there is none', async () => {
  const { input } = await drawGraph(await openAt({ nodes: 12 }, 80))
  const middleOf = (a, b) => pointOn(curveBetween(input, a, b), 0.5)
  expect(distance(middleOf(11, 1), input.positions[0])).toBeGreaterThan(2.5 * input.radius)
  expect(middleOf(0, 6).x).toBeCloseTo(input.positions[0].x)
})

test('a square marks each possible partner, and not the dead node', async () => {
  const run = await openAt({ nodes: 12, actions: [{ at: 150, kind: 'kill', node: 5 }] }, 290)
  run.player.setCaller(0)
  const { input } = await drawGraph(run)
  const squares = choiceShapes(input).filter(
    (shape) => shape.shape === 'rect' && shape.width === shape.height,
  )
  const marked = input.positions.flatMap((at, node) => (squares.some((box) => contains(box, at)) ? node : []))
  expect(marked).toEqual([1, 2, 3, 4, 6, 7, 8, 9, 10, 11])
  expect(input.cluster.caption().text).toContain('Pick a dashed square')
})

test('bubbles name the member even where no card would fit, and no node has a ring', async () => {
  const run = await openAt({ nodes: 12, actions: [{ at: 150, kind: 'kill', node: 5 }] }, 290)
  const asDots = { area: areasByLevel(run).get('dot') }
  for (const [arrange, screen, count] of [
    ['links', asDots, 1],
    ['links', {}, 1],
    ['age', {}, 11],
  ]) {
    run.viewState.set({ arrange })
    const { input, scene } = await drawGraph(run, screen)
    expect([...ringsShown(input).keys()]).toEqual([])
    const words = scene.groups.flatMap(({ shapes }) => textsOf(shapes)).join(' ')
    expect(words.match(/n5 dead/g)).toHaveLength(count)
  }
})

slowTest('the legend lists what is on the screen', async () => {
  const shown = async (raw, tick) => {
    const run = await openAt(raw, tick)
    publishMarks(run, (await drawGraph(run)).input)
    return legendItems(run, en).flatMap(({ name, isInMenu }) => (isInMenu ? [] : name))
  }
  expect(await shown({ nodes: 12 }, 100)).toEqual(['call', 'link'])
  expect(await shown({ nodes: 5 }, 100)).toEqual(['call', 'link', 'bar', 'changed'])
  expect(await shown({ nodes: 64 }, 150)).toEqual(['call', 'link'])
  const killed = { nodes: 12, actions: [{ at: 150, kind: 'kill', node: 5 }] }
  expect(await shown(killed, 290)).toEqual(['told stamp', 'link', 'down', 'stale', 'explained'])
  const redis = await shown({ nodes: 5, protocol: 'redis', params: {} }, 301)
  expect(redis.filter((name) => name.startsWith('message'))).toEqual(['message ping'])
})

test('the key says why nodes with empty lists have links', async () => {
  const keyAt = async (tick) =>
    linesBelowCaption(readTracedCluster(await openAt({ nodes: 5 }, tick), en), 'links', en)
  expect(await keyAt(0)).toEqual([en.picture.seeds])
  expect(await keyAt(20)).not.toContain(en.picture.seeds)
})

test('the key counts the hops of the path to the selected node', async () => {
  const cluster = readTracedCluster(await openAt({ nodes: 5 }, 20), en)
  const infectionEdges = [
    [0, 1],
    [0, 2],
    [1, 3],
  ]
  const spread = { infectionEdges, has: (node) => node < 4, isByReply: () => false }
  const keyOf = (selected) => linesBelowCaption({ ...cluster, spread, selected }, 'links', en)[1]
  expect(keyOf(3)).toBe('The shaded path to n3 has 2 hops.')
  for (const selected of [null, 0, 4]) expect(keyOf(selected)).toBe(en.picture.following.arrowKey)
})
