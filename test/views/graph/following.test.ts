/** A followed update: labels, arrows, caption, chart and steps, against the frames of the trace. */
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { readFollowedUpdate } from '../../../src/model/followed-update.ts'
import { nextUpdateOf } from '../../../src/model/simulated/followed.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { followedIn } from '../../../src/session/topic/followed.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { frameAt } from '../../../src/sim/trace/derived.ts'
import { actsOf } from '../../../src/sim/trace/queries/acts.ts'
import { arrangeChoices, layoutFor } from '../../../src/views/graph/arrangements.ts'
import { spreadLines } from '../../../src/views/graph/layers/spread.ts'
import { drawGraph, labelsAt, SCREENS, textsOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { pressStep } from '../../support/steps.ts'

const OPENING = defaultScenario(WORKER_REGISTRY, 12)

async function following(scenario, tick = 120) {
  const run = openLocalRun(OPENING)
  expect(await run.load({ nodes: 12, seed: 3, ...scenario })).toMatchObject({ ok: true })
  await drawAt(run, tick)
  if (!followedIn(run)) run.viewState.dispatch({ type: 'follow', update: nextUpdateOf(run, run.frame, 2) })
  return run
}

function holdersAt(run, position) {
  const { member, stamp } = followedIn(run)
  const { stamps, nodes, up } = frameAt(run.trace, position)
  return [...up.keys()].filter((node) => stamps[node * nodes + member] >= stamp)
}

/** The messages of a round after which their receiver had the update for the first time. */
const deliveriesOf = (run, round) =>
  actsOf(run.trace, round).filter(
    ({ kind, node, before, after }) =>
      kind === 'deliver' && !holdersAt(run, before).includes(node) && holdersAt(run, after).includes(node),
  )

describe.each([
  ['push-pull timestamps', OPENING, 12],
  ['five tables', { nodes: 5 }, 12],
  ['staggered rounds', { params: { stagger: true } }, 12],
  ['heartbeats', { protocol: 'heartbeats' }, 12],
  ['a rumour', { protocol: 'rumour', params: { k: 100 } }, 0],
])('%s', (_, scenario, start) => {
  test('labels, arrows, caption and chart agree with the trace in every round', async () => {
    const run = await following(scenario, 10 * start)
    const { nodes } = run.frame
    const gotAfter = new Map()
    const counts = [1]
    const earlier = []
    for (let rounds = 1; counts.at(-1) < nodes; rounds++) {
      await drawAt(run, 10 * (start + rounds))
      const latest = deliveriesOf(run, start + rounds - 1).map(({ from, node }) => [from, node])
      for (const [, node] of latest) gotAfter.set(node, String(rounds))
      counts.push(holdersAt(run, run.frame.tick).length)

      const picture = await drawGraph(run)
      const { order, caption } = picture.input.cluster
      const labelled = (node) =>
        textsOf(labelsAt(picture, node))
          .join(' ')
          .match(/after (\d+) round/)?.[1]
      expect(order.map(labelled)).toEqual(order.map((node) => gotAfter.get(node)))
      const lines = spreadLines(picture.input)
      expect(lines.latest.toSorted()).toEqual(latest.toSorted())
      expect(lines.earlier.toSorted()).toEqual(earlier.toSorted())
      const named = caption().text.split(' got ')[0].match(/n\d+/g) ?? []
      if (latest.length <= 6)
        expect(named.toSorted()).toEqual(latest.map(([, node]) => `n${node}`).toSorted())
      const reach =
        counts.at(-1) < nodes
          ? `${counts.at(-1)} of ${nodes} ha\\w+ it after`
          : `All ${nodes} have it. It took`
      expect(caption().text).toMatch(new RegExp(` ${reach} ${rounds} round`))
      expect(readFollowedUpdate(run, en).curve()).toMatchObject({ counts, nodes })
      earlier.push(...latest)
    }
  })

  test('Next step adds one node at a time, Back retraces that, and then all steps return', async () => {
    const run = await following(scenario, 10 * start)
    const { nodes } = run.frame
    const captions = []
    for (let count = 2; count <= nodes; count++) {
      captions.push(await pressStep(run))
      expect(holdersAt(run, run.frame.tick)).toHaveLength(count)
      expect(captions.at(-1)).toContain(`Now ${count} of ${nodes} have it.`)
    }
    const ordinary = await pressStep(run)
    expect(ordinary).not.toContain('have it')
    await pressStep(run)
    for (const caption of [ordinary, ...captions.toReversed()]) expect(await pressStep(run, -1)).toBe(caption)
  })
})

test('a step explains a node that gets the update and passes it on in one round', async () => {
  const run = await following(OPENING)
  const captions = []
  for (let count = 2; count <= 12; count++) captions.push(await pressStep(run))
  expect(captions.join('\n')).toMatch(/(n\d+) replies to .* \1 got it earlier in this round\./)
})

test('an update that never comes leaves the ordinary steps', async () => {
  const run = await following({ protocol: 'swim', nodes: 4 })
  expect(readTracedCluster(run, en).caption().text).toBe(
    'Following n2’s next incarnation number. It comes when n2 refutes a suspicion.',
  )
  await pressStep(run)
  expect(Math.ceil(run.frame.tick / 10)).toBe(13)
})

test('in push gossip, every call of a node that has the rumour is either an arrow or wasted', async () => {
  const run = await following({ protocol: 'rumour', params: { k: 100 } }, 0)
  for (let round = 2; round <= 8; round++) {
    await drawAt(run, 10 * round)
    const { latest, wasted } = spreadLines((await drawGraph(run)).input)
    const callers = [...latest, ...wasted].map(([from]) => from)
    expect(callers.toSorted()).toEqual(holdersAt(run, 10 * round - 10).toSorted())
  }
})

test('a node that restarts and is told again has one arrow', async () => {
  const actions = [1, 3, 4].flatMap((node) => [
    { at: 190, kind: 'kill', node },
    { at: 200, kind: 'restart', node },
  ])
  const run = await following({ nodes: 6, actions })
  await drawAt(run, 300)
  const { latest, earlier } = spreadLines((await drawGraph(run)).input)
  expect([...latest, ...earlier].map(([, to]) => to).toSorted()).toEqual([0, 1, 3, 4, 5])
})

test.each([5, 12, 24])('%i nodes keep their places and size', async (nodes) => {
  const run = await following({ nodes }, 200)
  const geometry = async () => {
    const { positions, radius } = (await drawGraph(run, SCREENS.phone)).input
    return { positions, radius }
  }
  await drawAt(run, 230)
  const followed = await geometry()
  run.viewState.dispatch({ type: 'follow', update: null })
  expect(await geometry()).toEqual(followed)
})

test.each([
  [24, 'links'],
  [25, 'tree'],
])('%i nodes are arranged by %s, and each other layout is one click away', async (nodes, usual) => {
  const run = await following({ protocol: 'rumour', nodes }, 10)
  const cluster = readTracedCluster(run, en)
  const choices = arrangeChoices(cluster, run.viewState.get().arrange, en)
  expect(choices.filter(({ isPressed }) => isPressed)).toMatchObject([{ name: usual }])
  expect(choices.map(({ arrange }) => layoutFor(cluster, arrange))).toEqual(['links', 'tree', 'age'])
})

test.each([
  ['its origin dies first', [{ at: 120, kind: 'kill', node: 2 }], /and n2 is down/],
  ['all have removed its origin', [{ at: 140, kind: 'kill', node: 2 }], /^No node has .* is down/],
  ['a node restarts later', [{ at: 300, kind: 'restart', node: 3 }], /^(?!.*rounds)All 8/],
])('the caption stays true if %s', async (_, actions, caption) => {
  const run = await following({ nodes: 8, actions })
  await drawAt(run, 900)
  expect(readTracedCluster(run, en).caption().text).toMatch(caption)
})
