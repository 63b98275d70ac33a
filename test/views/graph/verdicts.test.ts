/** What the graph says about a failure without its caption or legend. */
import { range } from 'd3'
import { describe, expect, test } from 'vitest'
import { captureMoment } from '../../../src/features/course/page/playlist/stops.ts'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { topicOf } from '../../../src/session/topic/topic.ts'
import { isDeadOrRemoved, isFailed, isSuspectedOrFailed } from '../../../src/sim/core/members/belief.ts'
import { cutLinks } from '../../../src/views/graph/layers/faults.ts'
import { flattenScene, wholePicture } from '../../../src/views/graph/scene.ts'
import { slowTest, someOf } from '../../support/cases.ts'
import { areasByLevel, drawGraph, labelsAt, labelsOf, textsOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const KILL = { at: 100, kind: 'kill', node: 3 }
const PARAMS = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const HASTY = { ...PARAMS, tFailMs: 750 }
/** The graph's room when presenting at 1280×720. */
const PRESENTED = { area: { width: 930, height: 490 }, textScale: 4 / 3 }
const SURVIVORS = [0, 1, 2, 4]

async function openAt(raw, tick) {
  const run = openLocalRun(scenarioOf({ nodes: 5, ...raw }))
  await drawAt(run, tick)
  return run
}

const accusersOf = ({ frame }, member, accuses = isSuspectedOrFailed) =>
  range(frame.nodes).filter((node) => accuses(frame.beliefs[node * frame.nodes + member]))
const wordsAt = (picture, node) => textsOf(labelsAt(picture, node)).join(' ')

/** Presents a crash, and returns the pictures of each round up to the first verdict. */
async function presentCrash(protocol, t = en) {
  const run = await openAt({ protocol, actions: [KILL] }, KILL.at)
  run.viewState.set({ present: true, oneRow: true })
  const pictures = []
  while (accusersOf(run, 3, isFailed).length === 0) {
    await drawAt(run, run.frame.tick + run.trace.ticksPerRound)
    const picture = await drawGraph(run, PRESENTED, t)
    pictures.push({ ...picture, words: textsOf(flattenScene(picture.scene)).join(' | ') })
  }
  return pictures
}

describe('a presented failure with oneRow', () => {
  test.each(
    someOf(
      [
        ['timestamps', /thinks n3 is alive \| has timestamp \d+\.\d\d/],
        ['heartbeats', /alive \| has heartbeat \d+/],
        ['all-to-all', /alive \| has heartbeat \d+/],
        ['phi', /alive \| suspicion φ \d\.\d of 8/],
        ['swim', /(?=.*suspects n3 \| its own ping failed).*suspects n3 \| told by n\d; \d\.\d\ss left/],
        ['redis', /suspects n3 \| PFAIL: \d of 3 reports/],
        ['ring', /times out in \d\.\d\ss.*until told otherwise|until told otherwise.*times out in \d\.\d\ss/],
        ['central', /times out in \d\.\d\ss \| monitor.*relies on the monitor/],
      ],
      3,
    ),
  )('with %s has one large card at each node, which says what it waits for', async (protocol, waiting) => {
    const pictures = await presentCrash(protocol)
    expect(pictures.some(({ words }) => waiting.test(words))).toBe(true)
    for (const picture of pictures)
      for (const node of range(5)) {
        const labels = labelsOf(labelsAt(picture, node))
        expect(labels[0].text).toContain('n3')
        // The last text of a running node is its own name.
        const sizes = labels.slice(0, node === 3 ? undefined : -1).map(({ size }) => size)
        expect(Math.min(...sizes), picture.words).toBeGreaterThanOrEqual(17.99)
      }
    expect(pictures.at(-1).scene.shapes.some(({ fill }) => fill === 'dead')).toBe(true)
  })

  test('is as large in Chinese', async () => {
    for (const protocol of ['swim', 'redis'])
      for (const { scene } of await presentCrash(protocol, zh)) {
        const rows = scene.groups
          .filter(({ kind }) => kind === 'list')
          .flatMap(({ shapes }) => shapes.slice(0, -1))
        expect(Math.min(...rows.map(({ size }) => size))).toBeGreaterThanOrEqual(17.99)
      }
  })

  test('says that φ’s check is still to come, and drains its bar evenly', async () => {
    const run = await openAt({ protocol: 'phi', actions: [KILL] }, KILL.at + 60)
    run.viewState.set({ present: true, oneRow: true })
    const shares = []
    while (accusersOf(run, 3).length === 0) {
      const { lists } = readTracedCluster(run, en)
      shares.push(lists.left(0, 3))
      for (const node of SURVIVORS.filter((each) => Number(lists.row(each, 3).detail) > 8))
        expect(wordsAt(await drawGraph(run, PRESENTED), node)).toContain('next check')
      await drawAt(run, run.frame.tick + 5)
    }
    const drops = shares.slice(1).flatMap((share, at) => (share > 0 ? shares[at] - share : []))
    expect(drops.length).toBeGreaterThan(2)
    for (const drop of drops) expect(drop).toBeCloseTo(drops[0], 6)
  })
})

test.each([
  ['a partition', { at: 100, kind: 'partition', members: '0-2' }],
  ['a crash', KILL],
])('a presentation keeps whole lists before and after %s', async (_, action) => {
  const run = await openAt({ params: PARAMS, actions: [action] }, 90)
  run.viewState.set({ present: true })
  for (const tick of [90, 120, 220]) {
    await drawAt(run, tick)
    expect((await drawGraph(run, PRESENTED)).input.level).toBe('table')
  }
})

describe('a wrongly accused member', () => {
  test('is the focus wherever the run rests', async () => {
    const run = await openAt({ nodes: 12, params: HASTY }, 0)
    const members = new Set()
    for (let tick = 60; tick <= 400; tick += 10) {
      await drawAt(run, tick)
      const { member } = topicOf(run)
      const isAnyAccused = range(12).some((each) => accusersOf(run, each).length > 0)
      expect(accusersOf(run, member).length > 0, `at ${tick}`).toBe(isAnyAccused)
      members.add(member)
    }
    expect(members.size).toBeGreaterThan(2)
  })

  test('stays the focus during playback and single steps', async () => {
    const run = await openAt({ nodes: 12, params: HASTY }, 400)
    await drawAt(run, 130)
    const { member } = topicOf(run)
    const wasCleared = []
    for (let step = 0; step < 12; step++) {
      await run.player.stepMessage(1)
      run.player.draw(0, false)
      expect(topicOf(run).member).toBe(member)
    }
    run.player.play()
    while (run.frame.tick < 300) {
      run.player.draw(500, true)
      await new Promise((resolve) => setTimeout(resolve))
      expect(topicOf(run).member).toBe(member)
      wasCleared.push(accusersOf(run, member).length === 0)
    }
    run.player.pause()
    expect(wasCleared).toContain(true)
  })

  test('gives way to a selected or a failed one', async () => {
    const run = await openAt({ nodes: 12, params: HASTY, actions: [{ ...KILL, at: 200 }] }, 130)
    expect(topicOf(run).member).not.toBe(3)
    await drawAt(run, 210)
    expect(topicOf(run).member).toBe(3)
    run.viewState.dispatch({ type: 'select', node: 5 })
    await drawAt(run, 130)
    expect(topicOf(run).member).toBe(5)
  })

  test('is stored with a playlist’s stop', async () => {
    const run = await openAt({ nodes: 12, params: HASTY }, 130)
    expect(captureMoment(run, undefined).display.focus).toBe(topicOf(run).member)
  })
})

test('a snapped link has stubs in its step, and is then gone', async () => {
  const run = await openAt({ params: PARAMS, actions: [KILL] }, 160)
  const stubs = async () =>
    flattenScene((await drawGraph(run)).scene).filter(
      ({ shape, ink, points }) => shape === 'curves' && ink === 'dead' && points.length > 0,
    )
  while (accusersOf(run, 3).length === 0) {
    await run.player.stepMessage(1)
    run.player.draw(0, false)
  }
  expect(await stubs()).not.toEqual([])
  await drawAt(run, 200)
  expect(await stubs()).toEqual([])
  // Nor does it snap again when the entry is removed.
  while (accusersOf(run, 3, isDeadOrRemoved).length === 0) {
    await run.player.stepMessage(1)
    run.player.draw(0, false)
  }
  expect(await stubs()).toEqual([])
})

slowTest('no node wears two rings, at any level of detail', async () => {
  const run = await openAt({ nodes: 12, params: PARAMS, actions: [{ ...KILL, kind: 'freeze' }] }, 220)
  run.viewState.dispatch({ type: 'select', node: 3 })
  for (const [level, area] of areasByLevel(run)) {
    const { input, scene } = await drawGraph(run, { area })
    const { x, y } = input.positions[3]
    const rings = flattenScene(scene).filter(
      (shape) =>
        ['circle', 'arc'].includes(shape.shape) &&
        shape.x === x &&
        shape.y === y &&
        shape.r > 1.15 * input.radius &&
        (shape.fill ?? shape.ink) !== 'paper',
    )
    expect(rings, level).toHaveLength(1)
  }
})

test('a partition is named, and neither side has a colour of its own', async () => {
  const run = await openAt({ params: PARAMS, actions: [{ at: 100, kind: 'partition', members: '0-2' }] }, 220)
  const shapes = flattenScene((await drawGraph(run)).scene)
  expect(textsOf(shapes)).toContain('partition')
  expect(shapes.filter(({ shape }) => shape === 'polygon').map(({ fill }) => fill)).toEqual(['soft', 'soft'])
  expect(
    shapes.filter(({ ink, fill, tint = 1 }) => ink === 'follow' || (fill === 'follow' && tint > 0)),
  ).toEqual([])
})

test('a line’s cut stays marked after its nodes have given the link up', async () => {
  const actions = [{ at: 100, kind: 'partition', members: '0-1' }]
  const run = await openAt({ params: { ...PARAMS, topology: 'line' }, actions }, 300)
  expect(cutLinks((await drawGraph(run)).input)).toEqual([[1, 2]])
})

test('the calls to a dead node leave it its one cross', async () => {
  const run = await openAt({ protocol: 'all-to-all', actions: [KILL] }, 120)
  const { input, scene } = await drawGraph(run)
  expect(input.calls.filter(({ isLost }) => isLost)).toHaveLength(4)
  expect(wholePicture(input, scene).filter(({ shape }) => shape === 'cross')).toHaveLength(1)
})

test('a step among twelve nodes shows the focus member’s numbers', async () => {
  const run = await openAt({ nodes: 12, params: PARAMS }, 100)
  run.viewState.dispatch({ type: 'highlight', member: 11 })
  await run.player.stepMessage(1)
  run.player.draw(0, false)
  const { input, scene } = await drawGraph(run)
  const { flight, merged } = input.cluster.merge
  const receiver = textsOf(scene.groups.find(({ kind }) => kind === 'merge receiver').shapes)
  expect(input.level).toBe('card')
  expect(receiver.slice(receiver.indexOf('n11'))).toContain(merged.row(flight.to, 11).value)
})
