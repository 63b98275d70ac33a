/** A mesh of 64 nodes on a small laptop: names, calls and the key. */
import { min, range } from 'd3'
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { spreadOf } from '../../../src/sim/trace/queries/infection.ts'
import { pointOn } from '../../../src/ui/draw/curve.ts'
import { contains, distance } from '../../../src/ui/draw/geometry.ts'
import { spreadShapes } from '../../../src/views/graph/layers/spread.ts'
import { exportedCaption, keyRow } from '../../../src/views/graph/picture-key.ts'
import { curveBetween } from '../../../src/views/graph/routes.ts'
import { flattenScene } from '../../../src/views/graph/scene.ts'
import { drawnLinks } from '../../../src/views/graph/styles.ts'
import { slowTest } from '../../support/cases.ts'
import { drawGraph, labelsAt, SCREENS, textsIn, textsOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const NODES = range(64)
const params = { exchange: 'push-pull', tFailMs: 3000, latencyMinTicks: 4, latencyMaxTicks: 4 }

async function draw(tick, actions = [], followed = null, protocol = undefined) {
  const run = openLocalRun(scenarioOf({ nodes: 64, ...(protocol ? { protocol } : { params }), actions }))
  await drawAt(run, tick)
  run.viewState.dispatch({ type: 'follow', update: followed })
  return { run, ...(await drawGraph(run, SCREENS['small laptop'])) }
}

test('each node has only its name, and the key says which calls are drawn', async () => {
  const picture = await draw(90)
  for (const node of NODES) expect(textsOf(labelsAt(picture, node))).toEqual([`n${node}`])
  expect(exportedCaption(picture.input.cluster, 'links', en)).toMatch(
    /newer its timestamp for n0.*only the calls to and from n0/,
  )
  expect(keyRow(picture.input.cluster, 'links', en)).toContain('only the calls to and from n0')
  expect(keyRow(picture.input.cluster, 'age', en)).toMatch(/^Each dot is a node. The further out/)
})

test.each([
  ['while playing', 92, true],
  ['when paused within a round', 92, false],
  ['when paused between rounds', 90, false],
])('%s, the key claims only the calls that are drawn', async (_, tick, plays) => {
  const { run } = await draw(tick)
  if (plays) run.player.play()
  const { cluster, messages, calls } = (await drawGraph(run, SCREENS['small laptop'])).input
  run.player.pause()
  const areOwn = [...messages, ...calls].every(({ from, to }) => from === 0 || to === 0)
  expect(areOwn).toBe(tick === 90)
  expect(keyRow(cluster, 'links', en).includes('only the calls')).toBe(areOwn)
})

slowTest('a call from n0 to any node stays on the stage, and crosses no other node', async () => {
  const { input } = await draw(90)
  for (const to of NODES.slice(1)) {
    const points = range(0, 1, 0.005).map((share) => pointOn(curveBetween(input, 0, to), share))
    expect(points.every((point) => contains(input.viewport.plotArea, point))).toBe(true)
    const others = input.positions.filter((_, node) => node !== 0 && node !== to)
    expect
      .soft(
        min(others, (other) => min(points, (point) => distance(point, other))),
        `n${to}`,
      )
      .toBeGreaterThan(input.radius)
  }
})

test('one bubble names the verdicts, which leave no stubs', async () => {
  const picture = await draw(230, [{ at: 80, kind: 'kill', node: 20 }])
  expect(textsIn(picture, 'bubble-shared')[0]).toMatch(/^Each of these presumes n20 dead/)
  expect(new Set(drawnLinks(picture.input).flatMap(({ states }) => states))).toEqual(new Set(['alive']))
})

test('the sides of a partition have a wall between them, and look alike', async () => {
  const picture = await draw(240, [{ at: 80, kind: 'partition', members: '0-31' }])
  expect(picture.input.walls).toHaveLength(2)
  expect(textsIn(picture, 'bubble-shared')).toEqual(
    Array(2).fill('Each of these presumes the other side dead its own timer ran out: timestamp too old'),
  )
})

test('the infection tree names its source, and tells replies from calls', async () => {
  const { run, input, scene } = await draw(110, [], { member: 0, stamp: 2000 })
  expect(textsOf(flattenScene(scene))).toContain('source n0')
  const replies = spreadOf(run.trace, 0, 2000, 110).infections.filter(
    (one) => run.protocol.messageKinds[one?.kind]?.shape === 'answer',
  )
  const hollowHeads = spreadShapes(input).flatMap(({ hollow, points }) => (hollow ? points : []))
  expect(hollowHeads).toHaveLength(6 * replies.length)
  expect(input.cluster.caption().text).toContain(
    `Replies told ${replies.filter(({ tick }) => tick >= 100).length} of them.`,
  )
})
