/** The arrows of the past: one node's path, a tree's branches, and the crosses of the messages that failed. */
import { min, range } from 'd3'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { reasonOf } from '../../../src/model/cards/claims.ts'
import { stanceOf } from '../../../src/model/cards/stance.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { ABSENT, DEAD, isFailed, LIVE, SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createFrameReader } from '../../../src/sim/trace/derived.ts'
import { actsOf } from '../../../src/sim/trace/queries/acts.ts'
import { messagesSentBetween } from '../../../src/sim/trace/queries/sent-messages.ts'
import { pointOn } from '../../../src/ui/draw/curve.ts'
import { distance } from '../../../src/ui/draw/geometry.ts'
import { arrangeChoices } from '../../../src/views/graph/arrangements.ts'
import { ringedNode } from '../../../src/views/graph/layers/outlines.ts'
import { hopArrows } from '../../../src/views/graph/layers/past-messages.ts'
import { keyRow, linesBelowCaption } from '../../../src/views/graph/picture-key.ts'
import { flattenScene, wholePicture } from '../../../src/views/graph/scene.ts'
import { IS_FULL, share, slowTest, someOf } from '../../support/cases.ts'
import { drawCluster, drawGraph, SCREENS, textsOf } from '../../support/graph.ts'
import { invariant } from '../../support/invariant.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const frameAt = createFrameReader()

/** Replays a run up to the cursor, and checks its news against what each act did to the frame. */
function checkNews(run) {
  const { trace, frame } = run
  const cluster = readTracedCluster(run, en)
  const { focus } = cluster
  const { deliveries, probe, lost } = cluster.news()
  const acts = range(trace.rounds)
    .flatMap((round) => actsOf(trace, round))
    .filter(({ after }) => after <= frame.tick)
  const entryAt = (position, node) => {
    const { stamps, beliefs, nodes } = frameAt(trace, position)
    return { stamp: stamps[node * nodes + focus], belief: beliefs[node * nodes + focus] }
  }
  const find = (kind, { from, to, seq }) =>
    acts.find((act) => act.kind === kind && act.from === from && act.seq === seq && act.node === to)
  const bringsStamp = (act) =>
    act.kind === 'deliver' &&
    act.learned.includes(focus) &&
    ![entryAt(act.before, act.node).stamp, ABSENT].includes(entryAt(act.after, act.node).stamp)

  expect(new Set(deliveries.map(({ to }) => to)).size).toBe(deliveries.length)
  for (const delivery of deliveries) {
    const { to, content } = delivery
    const act = find('deliver', delivery)
    expect(act, `the message to n${to}`).toBeDefined()
    const [before, after] = [entryAt(act.before, to), entryAt(act.after, to)]
    expect(after, 'it changed the entry').not.toEqual(before)
    const isRight = {
      stamp: after.stamp !== before.stamp,
      alive: after.belief === LIVE,
      suspect: after.belief === SUSPECT,
      failed: isFailed(after.belief),
      gone: isFailed(after.belief),
    }
    expect(isRight[content], content).toBe(true)
    const later = acts.filter(({ node, after }) => node === to && after > act.after)
    expect(
      later.filter(({ kind }) => kind === 'down'),
      'the node has not crashed since',
    ).toEqual([])
    expect(later.filter(bringsStamp), 'no later message gave the stamp').toEqual([])
    const tellsVerdict = ({ kind, changes }) =>
      kind === 'deliver' && changes.some(({ member, to }) => member === focus && [SUSPECT, DEAD].includes(to))
    expect(later.filter(tellsVerdict), 'no later message gave the belief').toEqual([])
  }
  // A ping to a member that has stopped is drawn up to it, although nobody reads it.
  for (const message of [...probe, ...lost].filter(({ isLost }) => isLost))
    expect(find('drop', message)).toBeDefined()
  const sent = messagesSentBetween(trace, 0, trace.rounds - 1)
  for (const { from, to, seq } of probe)
    expect(sent).toContainEqual(expect.objectContaining({ from, to, seq }))
  expect(lost.every(({ isLost }) => isLost)).toBe(true)

  if (run.protocol.bySilence && !cluster.topicSides)
    for (const node of cluster.order.filter((node) => node !== focus && cluster.observes(node))) {
      const last = acts.findLast((act) => act.node === node && (act.kind === 'up' || bringsStamp(act)))
      expect(
        deliveries.some(({ to }) => to === node),
        `the arrow to n${node}`,
      ).toBe(last?.kind === 'deliver')
    }
  return { deliveries, probe, lost }
}

const PROTOCOLS = LOCAL_REGISTRY.protocols.filter(detectsFailures).map(({ name }) => name)

invariant(
  'every arrow is the delivered message that gave its entry, and every cross a lost one',
  IS_FULL ? share(1000) : 8,
  { protocols: PROTOCOLS, nodes: { min: 3, max: 14 }, rounds: { min: 4, max: 30 } },
  async ({ scenario, rounds }, rng) => {
    const run = openLocalRun(scenario)
    const lastTick = rounds * scenario.params.ticksPerRound
    await drawAt(run, lastTick)
    checkNews(run)
    await drawAt(
      run,
      rng(() => fc.nat(lastTick)),
    )
    run.viewState.dispatch({ type: 'select', node: rng(() => fc.nat(scenario.nodes - 1)) })
    checkNews(run)
  },
)

const PARAMS = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const KILL = { at: 80, kind: 'kill', node: 5 }
const loss = (percent) => ({ at: 0, kind: 'loss', percent })
const SWIM = { protocol: 'swim', params: { roundMs: 250 } }
const CRASH = [220, { actions: [KILL] }]
const FALSE_POSITIVE = [200, { params: { ...PARAMS, tFailMs: 1000 }, actions: [loss(30)] }]
const AFTER_LOSS = [200, { actions: [{ ...loss(100), at: 80, to: '5' }] }]
const SUSPICION = [600, { ...SWIM, actions: [loss(25)] }]
const PARTITION = [240, { actions: [{ at: 80, kind: 'partition', members: '0-5' }] }]

async function openAt(tick, raw) {
  const run = openLocalRun(scenarioOf({ nodes: 12, seed: 3, params: PARAMS, ...raw }))
  await drawAt(run, tick)
  return run
}

const pairsOf = (messages) => messages.map(({ from, to }) => `${from}>${to}`)
const wordsIn = ({ scene }) => textsOf(flattenScene(scene))

test.each(someOf(PROTOCOLS, 2))('a crash under loss has true news with %s', async (protocol) => {
  const params = protocol === 'redis' ? { nodeTimeoutMs: 2000 } : {}
  const run = await openAt(0, { protocol, nodes: 8, params, actions: [loss(10), { ...KILL, at: 100 }] })
  let arrows = 0
  for (const tick of [150, 250, 400]) {
    await drawAt(run, tick)
    arrows += checkNews(run).deliveries.length
  }
  expect(arrows).toBeGreaterThan(0)
})

describe('at rest among twelve nodes', () => {
  const numbersIn = (picture) => wordsIn(picture).filter((word) => /^\d$/.test(word))
  const WITH_SENTENCES = [{}, en, { hasSentences: true }]

  test.each([130, 133])(
    'a crash shows one path to the ringed node, and no other message, at tick %i',
    async (tick) => {
      const picture = await drawGraph(await openAt(tick, CRASH[1]), ...WITH_SENTENCES)
      const { input } = picture
      expect([input.calls, input.messages]).toEqual([[], []])
      expect(hopArrows(input).map(({ hop }) => hop)).toEqual(input.path)
      expect([input.path[0].from, input.path.at(-1).to]).toEqual([5, ringedNode(input)])
      expect(input.path.map(({ number }) => number)).toEqual([1, 2, 2])
      expect(numbersIn(picture)).toEqual(['1', '2', '2'])
      expect(wordsIn(picture)).not.toContain('n5’s timestamp, sent earlier')
    },
  )

  test('without a path or the panel, no node has the ring', async () => {
    const raw = { protocol: 'central', params: {}, actions: [{ at: 80, kind: 'kill', node: 0 }] }
    const { input } = await drawGraph(await openAt(200, raw))
    expect(input.cluster.explained()).not.toBeNull()
    expect([input.path, input.explained]).toEqual([[], null])
  })

  test('without its sentences, the path has one label and no numbers', async () => {
    const picture = await drawGraph(await openAt(130, CRASH[1]))
    expect(numbersIn(picture)).toEqual([])
    expect(wordsIn(picture).filter((word) => word === 'n5’s timestamp, sent earlier')).toHaveLength(1)
  })

  test('a race draws no path', async () => {
    const run = await openAt(130, CRASH[1])
    const { input } = drawCluster(run, readTracedCluster(run, en), { compared: { only: () => false } })
    expect([input.path, input.explained]).toEqual([[], null])
  })

  test('a belief that no message explains has no path, so the present is shown', async () => {
    const { input } = await drawGraph(await openAt(241, { ...SWIM, actions: [{ ...KILL, at: 240 }] }))
    expect(input.path).toEqual([])
    expect(input.messages.length).toBeGreaterThan(0)
  })

  test('a false positive shows a loss from before its verdict, and none from after it', async () => {
    const lostOn = async (tick, raw) => {
      const { input } = await drawGraph(await openAt(tick, raw))
      const crosses = wholePicture(input).filter(({ shape }) => shape === 'cross')
      expect(crosses).toHaveLength(input.path.filter(({ isLost }) => isLost).length)
      return input.path.flatMap(({ isLost, to }) => (isLost ? to === input.explained : []))
    }
    // n3's newer timestamp for n5 is lost at 4.85 s, and n5 has decided at 4.53 s.
    expect(await lostOn(...FALSE_POSITIVE)).toEqual([])
    expect(await lostOn(...AFTER_LOSS)).toEqual([true])
  })

  test('a suspicion begins with the ping, its lost ack and one helper', async () => {
    const picture = await drawGraph(await openAt(...SUSPICION), ...WITH_SENTENCES)
    const { path } = picture.input
    expect(
      path.slice(0, 5).map(({ content, from, to, isLost }) => `${content} ${from}>${to} ${isLost}`),
    ).toEqual([
      'probe 7>1 false',
      'probe 1>7 true',
      'helper 7>10 false',
      'helper 10>1 false',
      'helper 1>10 true',
    ])
    expect(new Set(path.slice(5).map(({ content }) => content))).toEqual(new Set(['suspect']))
    expect(numbersIn(picture).sort()).toEqual(['1', '1', '2', '2', '2', '3'])
  })

  test('a partition shows messages of both sides ending at its wall', async () => {
    const { deliveries, lost } = checkNews(await openAt(...PARTITION))
    expect(deliveries).toEqual([])
    expect(lost.map(({ from, to }) => [from < 6, to < 6]).sort()).toEqual([
      [false, true],
      [false, true],
      [true, false],
      [true, false],
    ])
  })

  test('three sides have one lost message each, which keeps to the limit of four', async () => {
    const actions = ['0-3', '4-7'].map((members) => ({ at: 80, kind: 'partition', members }))
    const { lost } = checkNews(await openAt(160, { actions }))
    expect(lost.map(({ from }) => Math.floor(from / 4)).sort()).toEqual([0, 1, 2])
  })

  test.each([AFTER_LOSS, SUSPICION])('no cross lies on another arrow at tick %i', async (tick, raw) => {
    const run = await openAt(tick, raw)
    for (const screen of [SCREENS.laptop, SCREENS['small laptop']]) {
      const arrows = hopArrows((await drawGraph(run, screen)).input)
      const crosses = arrows.filter(({ hop }) => hop.isLost)
      expect(crosses.length).toBeGreaterThan(0)
      for (const cross of crosses) {
        const others = arrows.filter((arrow) => arrow !== cross)
        const points = others.flatMap(({ route }) => range(0, 1, 0.01).map((part) => pointOn(route, part)))
        expect(min(points, (point) => distance(point, cross.route[2]))).toBeGreaterThan(7)
      }
    }
  })

  test('a suspicion in Redis has no arrow, because each node reaches it by itself', async () => {
    const run = await openAt(130, {
      protocol: 'redis',
      params: { nodeTimeoutMs: 2000 },
      actions: [{ ...KILL, at: 100 }],
    })
    expect(readTracedCluster(run, en).caption().text).toBe('n5 is down, and 11 of 11 nodes suspect it.')
    expect(checkNews(run)).toEqual({ deliveries: [], probe: [], lost: [] })
  })
})

test('in Redis, only a node that has a verdict passes one on', async () => {
  const raw = { protocol: 'redis', params: { nodeTimeoutMs: 2000 }, actions: [{ ...KILL, at: 100 }] }
  const run = await openAt(130, raw)
  let mostCounted = 0
  for (const tick of range(130, 180)) {
    await drawAt(run, tick)
    const cluster = readTracedCluster(run, en)
    const told = cluster.news().deliveries.filter(({ content }) => content === 'failed')
    for (const { from } of told) expect(cluster.belief(from, 5)).toBe(DEAD)
    const failed = cluster.order.filter((node) => node !== 5 && cluster.belief(node, 5) === DEAD)
    mostCounted = Math.max(mostCounted, failed.length - told.length)
  }
  expect(mostCounted).toBeGreaterThan(0)
})

describe('after a leave', () => {
  const LEAVE = { at: 80, kind: 'leave', node: 5 }
  const reasonsIn = ({ input }) =>
    input.speech.shared.map(({ stances }) => reasonOf(input.cluster, stances, en))

  test.each(['all-to-all', 'central', 'ring', 'swim'])(
    '%s blames a timer only for a crash',
    async (protocol) => {
      const params = protocol === 'swim' ? { roundMs: 250, acquainted: true } : { tFailMs: 1000 }
      const pictureAfter = async (action) =>
        drawGraph(await openAt(320, { protocol, params, actions: [action] }))
      expect(reasonsIn(await pictureAfter(LEAVE))).toEqual([undefined])
      expect(reasonsIn(await pictureAfter(KILL))).toEqual([expect.stringMatching(/timer|in time/)])
    },
  )

  test('no arrow quotes a goodbye, which may be lost or never sent', async () => {
    const contentsAfter = async (raw) => {
      const { deliveries } = checkNews(await openAt(300, { ...raw, actions: [LEAVE] }))
      return [...new Set(deliveries.map(({ content }) => content))]
    }
    expect(await contentsAfter({ ...SWIM, params: { roundMs: 250, acquainted: true } })).toEqual(['gone'])
    expect(await contentsAfter({ protocol: 'redis', params: { nodeTimeoutMs: 2000 } })).toEqual(['failed'])
  })
})

test('a bubble names the node that its arrow comes from', async () => {
  const run = await openAt(840, { ...SWIM, actions: [loss(30)] })
  const cluster = readTracedCluster(run, en)
  const told = cluster.news().deliveries.filter(({ to }) => cluster.belief(to, cluster.focus) === SUSPECT)
  expect(told.length).toBeGreaterThan(0)
  for (const { from, to } of told)
    expect(reasonOf(cluster, [stanceOf(cluster, to)], en)).toMatch(
      new RegExp(`^told by n${from}$|^got no answer`),
    )
})

test('among bubbles, the rule stays below the caption while a node retries a seed', async () => {
  const run = await openAt(200, { actions: [{ at: 80, kind: 'partition', members: '3' }] })
  const cluster = readTracedCluster(run, en)
  expect(cluster.calls().some(({ isSeedRetry }) => isSeedRetry)).toBe(true)
  expect(linesBelowCaption(cluster, 'links', en, true)).toEqual([en.sentences.rules.partition])
})

test('playback, a healthy cluster and one with its lists keep their calls', async () => {
  const crashed = await openAt(...CRASH)
  const inputs = [
    drawCluster(crashed, { ...readTracedCluster(crashed, en), motion: 'playing' }).input,
    (await drawGraph(await openAt(220, {}))).input,
    (await drawGraph(await openAt(220, { nodes: 6, actions: [KILL] }))).input,
  ]
  expect(inputs.map(({ news, calls }) => [news, calls.length])).toEqual([
    [null, 11],
    [null, 12],
    [null, 5],
  ])
})

describe('a suspicion among more than 24 nodes', () => {
  const choicesOf = (run) => arrangeChoices(readTracedCluster(run, en), 'links', en).map(({ name }) => name)

  test('has a tree only in SWIM, and only when it is chosen', async () => {
    const raw = { protocol: 'swim', params: { roundMs: 250, acquainted: true }, actions: [KILL] }
    const run = await openAt(120, { ...raw, nodes: 25 })
    expect(choicesOf(run)).toEqual(['links', 'tree', 'age'])
    expect((await drawGraph(run)).input.layoutName).toBe('links')
    expect(choicesOf(await openAt(120, { ...raw, nodes: 24 }))).toEqual(['links', 'age'])
    expect(choicesOf(await openAt(120, { nodes: 25, actions: [KILL] }))).toEqual(['links', 'age'])
    run.viewState.set({ arrange: 'tree' })
    for (const tick of [40, 120, 600]) {
      await drawAt(run, tick)
      const { input } = await drawGraph(run)
      expect(input.layoutName).toBe('tree')
      expect(keyRow(input.cluster, 'tree', en).startsWith('Arrows show')).toBe(tick > 80)
      expect(input.layout.links.map(({ b }) => b)).toEqual(
        expect.arrayContaining(input.news.deliveries.map(({ to }) => to)),
      )
    }
  })

  slowTest('shows one path in the mesh, and every branch in the tree', async () => {
    const run = await openAt(600, { ...SWIM, nodes: 64, actions: [loss(12)] })
    const { news, path } = (await drawGraph(run)).input
    expect([news.deliveries, path[0].from]).toEqual([[], 22])

    run.viewState.set({ arrange: 'tree' })
    const picture = await drawGraph(run)
    const { input, scene } = picture
    expect(input.layout.links.map(({ a, b }) => `${a}>${b}`).sort()).toEqual(
      ['22>50', ...pairsOf(input.news.deliveries)].sort(),
    )
    expect(scene.shapes.filter(({ shape, fill }) => shape === 'circle' && fill === 'suspect')).toHaveLength(
      58,
    )
    expect(wordsIn(picture)).toEqual(expect.arrayContaining(['n50 is running', 'running, not told yet']))
  })
})
