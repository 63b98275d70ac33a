/** A click on a node shows what it thinks: its list leads the panel, and a failure stays the topic. */

import { range } from 'd3'
import { beforeAll, expect, test, vi } from 'vitest'
import { toggleFollow } from '../../../src/app/playground/commands.ts'
import { RunPanel } from '../../../src/app/playground/run-panel.tsx'
import { en as t } from '../../../src/locales/en.ts'
import { readPairs } from '../../../src/model/pairs.ts'
import { readCluster } from '../../../src/model/read.ts'
import { ringedNodeOf } from '../../../src/model/simulated/ringed-node.ts'
import { chooseObserver, explainedObserverOf } from '../../../src/model/why/observer.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { targetNode, topicOf } from '../../../src/session/topic/topic.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { outlineShapes, ringShapes } from '../../../src/views/graph/layers/outlines.ts'
import { drawGraph } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { openPage } from '../../support/page.ts'
import { markupOf, plain } from '../../support/page-text/render.tsx'
import { scenarioOf } from '../../support/play.ts'

// The panel links to lessons.
beforeAll(() => {
  vi.stubGlobal('location', new URL('http://localhost/'))
  return () => vi.unstubAllGlobals()
})

const KILL = { at: 80, kind: 'kill', node: 3 }

async function open(actions = [], { nodes = 5, tick = 100 } = {}) {
  const run = openLocalRun(scenarioOf({ ...defaultScenario(WORKER_REGISTRY, nodes), actions }))
  await drawAt(run, tick)
  showWhy(run)
  return run
}

/** Does what the panel's effect does in a browser. */
const showWhy = (run) => ringedNodeOf(run.viewState).set({ explained: explainedObserverOf(run) })

const stateOf = (run) => ({
  selected: run.viewState.get().selected,
  topic: topicOf(run).member,
  explained: explainedObserverOf(run),
})

function click(run, node) {
  readCluster(run, t).click(node)
  showWhy(run)
  return stateOf(run)
}

const panelOf = (run) => markupOf(<RunPanel run={run} />, t, openPage(run))
const partsOf = (run) => panelOf(run).match(/(?<=class=")(node-data|why|trade-off|follow-panel)(?=")/g)

function rowsOf(run) {
  const [table] = panelOf(run).match(/class="node-data".*?<\/table>/)
  return [...table.matchAll(/<th scope="row".*?<\/th>/g)].map(([cell]) => Number(plain(cell).slice(1)))
}

test.each(['kill', 'freeze'])(
  'after a %s, clicks explain a node, turn to it, and deselect it',
  async (kind) => {
    const run = await open([{ ...KILL, kind }])
    for (const node of [0, 4, 1])
      expect(click(run, node)).toEqual({ selected: node, topic: 3, explained: node })
    expect(targetNode(run)).toBe(1)
    expect(partsOf(run).slice(0, 2)).toEqual(['node-data', 'why'])
    expect(click(run, 1)).toMatchObject({ selected: 1, topic: 1 })
    expect(click(run, 1)).toMatchObject({ selected: null, topic: 1 })
    expect(click(run, 3)).toMatchObject({ selected: 3, topic: 3 })
    expect(partsOf(run)[0]).toBe('why')
  },
)

test('a click on another stopped node turns to its failure', async () => {
  const run = await open([{ ...KILL, at: 70, node: 2 }, KILL])
  expect(click(run, 2)).toMatchObject({ selected: 2, topic: 2 })
})

test('a click brings Why back to the selected node after its menu has left it', async () => {
  const run = await open([KILL])
  click(run, 1)
  chooseObserver(run, 2, 3)
  showWhy(run)
  expect(click(run, 1)).toEqual({ selected: 1, topic: 3, explained: 1 })
})

test('one ring marks the clicked node', async () => {
  const run = await open([KILL])
  click(run, 1)
  const { input } = await drawGraph(run)
  expect([...ringShapes(input), ...outlineShapes(input)]).toHaveLength(1)
  expect(outlineShapes({ ...input, explained: 2 })).toHaveLength(1)
})

test('a cell of the matrix keeps the failure too', async () => {
  const run = await open([KILL])
  readPairs(run, readCluster(run, t), t).toggle({ observer: 2, subject: 3 })
  expect(stateOf(run)).toEqual({ selected: 2, topic: 3, explained: 2 })
  expect(run.viewState.get().pair).toEqual({ observer: 2, subject: 3 })
})

test('a stored view and a program still turn to the node that they select', async () => {
  const run = await open([KILL])
  run.viewState.open({ selected: 1 })
  expect(stateOf(run)).toMatchObject({ selected: 1, topic: 1 })
  run.viewState.open({})
  showWhy(run)
  run.viewState.dispatch({ type: 'select', node: 2 })
  expect(stateOf(run)).toMatchObject({ selected: 2, topic: 2 })
})

test('without Why, as in a lesson, a click turns to the node at once', async () => {
  const run = await open([KILL])
  ringedNodeOf(run.viewState).set({ explained: null })
  expect(click(run, 1)).toMatchObject({ selected: 1, topic: 1 })
})

test.each([false, true])(
  'in a healthy cluster the list replaces the figures (presented: %s)',
  async (present) => {
    const run = await open()
    run.viewState.set({ present })
    expect(click(run, 1)).toEqual({ selected: 1, topic: 1, explained: null })
    expect(partsOf(run)).toEqual(['node-data'])
    expect(plain(panelOf(run))).toContain('View as n1')
    expect(panelOf(run)).not.toContain('age-chart')
    expect(click(run, 1).selected).toBeNull()
    expect(targetNode(run)).toBe(1)
    expect(partsOf(run)).toEqual(['trade-off'])
  },
)

test('a followed update comes before its own node’s list, and after another’s', async () => {
  const run = await open()
  click(run, 1)
  toggleFollow(run, 1)
  await drawAt(run, 120)
  expect(partsOf(run)).toEqual(['follow-panel', 'node-data'])
  click(run, 2)
  expect(partsOf(run)).toEqual(['node-data', 'follow-panel'])
  run.viewState.set({ present: true })
  expect(click(run, 2).selected, 'a presenter’s buttons keep their aim').toBe(2)
})

test('above a dozen members, the failures come first, and healthy rows stay in place', async () => {
  const kills = [
    { ...KILL, node: 17 },
    { ...KILL, at: 300, node: 15 },
  ]
  const run = await open(kills, { nodes: 20, tick: 60 })
  click(run, 14)
  for (const tick of [60, 70, 80]) {
    await drawAt(run, tick)
    expect(rowsOf(run)).toEqual([14, ...range(11)])
  }
  await drawAt(run, 310)
  run.viewState.dispatch({ type: 'highlight', member: 15 })
  expect(rowsOf(run)).toEqual([15, 17, ...range(10)])
  expect(plain(panelOf(run))).toContain(t.lists.more(8))
})

test('a dozen members keep the order of their names', async () => {
  const run = await open([KILL], { nodes: 12, tick: 200 })
  click(run, 7)
  expect(rowsOf(run)).toEqual(range(12))
})
