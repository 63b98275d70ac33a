/** The graph of anti-entropy and push-sum shows each node's table, and nothing about members. */

import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { capabilitiesOf } from '../../../src/model/capabilities.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { overlayShapes } from '../../../src/views/graph/layers/overlay.ts'
import { legendItems } from '../../../src/views/legend/items.ts'
import { isUnsupported, viewsFor, whyUnsupported } from '../../../src/views/registry.ts'
import { areasByLevel, drawGraph, labelsAt, textsOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const params = { latencyMinTicks: 2, latencyMaxTicks: 2 }
const open = async (protocol: string, tick: number, more = {}) => {
  const run = openLocalRun(scenarioOf({ protocol, nodes: 2, params, ...more }))
  await drawAt(run, tick)
  return run
}
/** A node's texts at each level of detail, without its name. */
async function levelsOf(run, node: number) {
  const texts = {}
  for (const [level, area] of areasByLevel(run)) {
    if (level === 'dot') continue
    texts[level] = textsOf(labelsAt(await drawGraph(run, { area }), node))
      .filter((text) => text !== `n${node}`)
      .join('|')
  }
  return texts
}

/** Points at each message in turn, and returns its card. */
async function cardsOf(run) {
  const cards = []
  for (const { from, seq } of (await drawGraph(run)).input.messages) {
    const { scene } = await drawGraph(run, {}, undefined, { pointed: { kind: 'message', from, seq } })
    cards.push(...scene.groups.filter(({ kind }) => kind === 'message'))
  }
  return cards.map(({ shapes }) => textsOf(shapes).join('|'))
}

test('a push-sum node shows its sum, weight and estimate, and a message the half that it carries', async () => {
  const run = await open('push-sum', 1)
  expect(await levelsOf(run, 1)).toEqual({
    table: 'own value 2|sum|1.00|weight|0.50|estimate|2.00',
    card: '1.00 / 0.50|≈ 2.00',
    number: '2.00',
  })
  expect(await cardsOf(run)).toEqual([
    'share n0 → n1|sum|5.00|weight|0.50',
    'share n1 → n0|sum|1.00|weight|0.50',
  ])
  expect(readTracedCluster(run, en).caption().text).toBe(
    'Estimates range from 2.00 to 10.00. The true mean is 6.00.',
  )
  await drawAt(run, 3)
  expect(readTracedCluster(run, en).caption().text).toBe('Every estimate is 6.00. The true mean is 6.00.')
})

test('a replica shows each key’s value and version, and what has just changed', async () => {
  const actions = [
    { at: 20, kind: 'write', node: 1, key: 'b', value: 7 },
    { at: 21, kind: 'delete', node: 1, key: 'a' },
  ]
  const run = await open('anti-entropy', 22, { actions })
  expect(await levelsOf(run, 1)).toEqual({
    table: 'value|version|a|1|→|†|0.53|b|–|→|7|0.50|c|–',
    card: 'a|b|c|†|7|–',
    number: '† 7 –',
  })
  expect(readTracedCluster(run, en).caption().text).toBe(
    'Stored: a’s tombstone at 1 of 2 nodes; b = 7 at 1 of 2 nodes.',
  )
  expect(readTracedCluster(run, en).describe(1)).toMatch(
    /; a: tombstone \(deleted at n1, 0.53.s\); b: 7 .*; c: no entry$/,
  )
})

test('a digest shows versions only, and its reply the keys that it asks for', async () => {
  const run = await open('anti-entropy', 1, { params: { ...params, exchange: 'digest' } })
  expect(await cardsOf(run)).toEqual(['digest n0 → n1|a|@0.00', 'digest n1 → n0'])
  await drawAt(run, 3)
  expect(await cardsOf(run)).toEqual(['reply n0 → n1|a|1 @0.00', 'reply n1 → n0|a|wanted'])
})

test('a node is more purple the nearer it is to the goal', async () => {
  const shadesAt = async (protocol, tick) =>
    [0, 1].map(readTracedCluster(await open(protocol, tick), en).metric.shade)
  expect(await shadesAt('anti-entropy', 1)).toEqual([1, 0])
  expect(await shadesAt('anti-entropy', 9)).toEqual([1, 1])
  // Both estimates are two thirds off, and then exact.
  expect(await shadesAt('push-sum', 1)).toEqual([expect.closeTo(0.088, 2), expect.closeTo(0.088, 2)])
  expect(await shadesAt('push-sum', 3)).toEqual([1, 1])
})

test.each(['anti-entropy', 'push-sum'])(
  'with %s, nothing speaks of beliefs, and the matrix says why not',
  async (name) => {
    const run = await open(name, 31, { nodes: 4, actions: [{ at: 15, kind: 'kill', node: 2 }] })
    const { input, scene } = await drawGraph(run)
    const said = [
      ...legendItems(run, en).map(({ text }) => text),
      ...scene.groups.flatMap(({ label, shapes }) => [label, ...textsOf(shapes)]),
      ...[0, 2].map(input.cluster.describe),
      readTracedCluster(run, en).caption().text,
    ]
    expect(said.filter((text) => /member|alive|stale|believe|unknown|know|rumour/.test(text))).toEqual([])
    expect(scene.shapes.filter(({ shape, ink }) => shape === 'arc' || ink === 'live')).toEqual([])
    const has = capabilitiesOf(run)
    expect(viewsFor(has).map((view) => view.name)).toEqual(['graph', 'space-time', 'spread', 'code', 'table'])
    expect(isUnsupported('compare', has)).toBe(false)
    expect(whyUnsupported('matrix', has, en.views)).toBe(
      'Matrix needs member lists, and this protocol keeps none.',
    )
  },
)

test('while only one key is in use, every level of detail shows its version', async () => {
  const run = await open('anti-entropy', 21, {
    actions: [{ at: 20, kind: 'write', node: 1, key: 'a', value: 7 }],
  })
  expect(await levelsOf(run, 1)).toMatchObject({ card: 'a|version|7|0.50', number: '7 @0.50' })
})

test('a large overlay lists the selected node’s entries with their ages', async () => {
  const run = await open('peer-sampling', 100, { nodes: 32, params: { viewSize: 8, overlay: 'random' } })
  run.viewState.dispatch({ type: 'select', node: 0 })
  const { scene } = await drawGraph(run)
  const card = scene.groups.find(({ kind }) => kind === 'selected view')
  expect(textsOf(card.shapes).join('|')).toMatch(/^n0 knows\|age(\|n\d+\|\d+){8}$/)
})

test('the links between survivors lie above those to dead nodes, and are stronger', async () => {
  const actions = [1, 3, 5, 7].map((node) => ({ at: 50, kind: 'kill', node }))
  const more = { nodes: 32, params: { viewSize: 8, overlay: 'random' }, actions }
  const { input } = await drawGraph(await open('peer-sampling', 100, more))
  const [dead, live] = overlayShapes(input).filter(({ shape }) => shape === 'strokes')
  expect([dead.ink, live.ink]).toEqual(['alarm', 'soft'])
  expect(live.opacity).toBeGreaterThan(dead.opacity)
})
