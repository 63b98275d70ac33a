/** In a step, every list shows the present. Only the message's card shows the past. */
import { range } from 'd3'
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readTracedCluster } from '../../../src/model/traced/cluster.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { OPENING } from '../../../src/session/opening.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { encloses, overlaps } from '../../../src/ui/draw/geometry.ts'
import { squareAt } from '../../../src/views/graph/layout/list-placement.ts'
import { graphScene } from '../../../src/views/graph/scene.ts'
import { sceneInputOf } from '../../../src/views/graph/scene-input.ts'
import { AT_ONCE, createStage } from '../../../src/views/graph/stage.ts'
import { someOf } from '../../support/cases.ts'
import { drawGraph, labelsOf, SCREENS, textsIn, viewportOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { pressStep } from '../../support/steps.ts'

const NODES = 5
/** Every protocol has room for its tables here. */
const ROOMY = { area: { width: 1800, height: 1100 } }

async function openFreshPage() {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, NODES))
  await drawAt(run, OPENING.tick)
  return run
}

/** Returns the entries that are written in the nodes' tables, at a share of the step's animation. */
function drawnEntries(run, progress) {
  const cluster = readTracedCluster(run, en)
  const staging = createStage().step(cluster, run.viewState.get(), viewportOf(ROOMY), AT_ONCE)
  const context = { t: en, compared: null, pointed: null, sideA: null }
  const input = sceneInputOf(
    run,
    cluster,
    { ...staging, progress: { ...staging.progress, step: progress } },
    context,
  )
  const { lists, merge } = cluster
  const names = lists.table?.rowNames ?? range(NODES).map(cluster.name)
  const ends = { 'merge sender': merge?.flight.from, 'merge receiver': merge?.flight.to }
  return graphScene(input).groups.flatMap(({ kind, label, shapes }) => {
    const node = ends[kind] ?? range(NODES).find((one) => lists.title(one) === label)
    if (node === undefined || cluster.state(node) !== 'running') return []
    const rowNames = labelsOf(shapes).filter(({ text, anchor }) => anchor === 'start' && names.includes(text))
    return rowNames.flatMap((name) => {
      const member = names.indexOf(name.text)
      const cells = labelsOf(shapes)
        .filter((cell) => cell !== name && Math.abs(cell.y - name.y) < 3)
        .map(({ text }) => text)
      const value = cells.includes('→') ? cells[cells.indexOf('→') + 1] : cells[0]
      return value === undefined ? [] : { node, member, value, cells }
    })
  })
}

test('at the fourth step of a fresh page, the sender’s list keeps what it has learned', async () => {
  const run = await openFreshPage()
  for (const _ of range(4)) await pressStep(run)
  const picture = await drawGraph(run)
  expect(textsIn(picture, 'merge sender', 'merge message', 'merge sent')).toEqual([
    'timestamp time left n0 0.75 n1 1.00 self n2 0.75 n3 1.00 n4 1.00',
    'request n0 0.75 n1 1.00 n2 0.50 n3 0.50 n4 0.75',
    'sent 0.1 s ago',
  ])
  expect(textsIn(await drawGraph(run, {}, zh), 'merge sent')).toEqual(['发送于 0.1 秒前'])
})

test('a card says when it was sent exactly if the sender’s list no longer matches it', async () => {
  const run = await openFreshPage()
  const cases = new Set()
  for (const _ of range(12)) {
    await pressStep(run)
    const picture = await drawGraph(run)
    const [list, card, note] = textsIn(picture, 'merge sender', 'merge message', 'merge sent')
    const entriesIn = (text) => text.match(/n\d \d\.\d\d/g).join()
    const isOutdated = entriesIn(list) !== entriesIn(card)
    expect(note !== undefined, card).toBe(isOutdated)
    cases.add(isOutdated)
  }
  expect(cases.size).toBe(2)
})

test.each(Object.keys(SCREENS))(
  'on a %s, that note touches its card and hides no list or name',
  async (screen) => {
    const run = await openFreshPage()
    let notes = 0
    for (const _ of range(10)) {
      await pressStep(run)
      const { input, scene } = await drawGraph(run, SCREENS[screen])
      const [note, card, ...lists] = ['sent', 'message', 'sender', 'receiver'].map(
        (part) => scene.groups.find(({ kind }) => kind === `merge ${part}`)?.shapes[0],
      )
      if (!note) continue
      const { from, to } = input.cluster.merge.flight
      // On a phone, it may graze a faded node.
      const bodies = input.positions.map((position, node) =>
        squareAt(position, input.radius * (node === from || node === to ? 1 : 0.6)),
      )
      expect([card, ...lists, ...bodies].filter((box) => overlaps(note, box, -1))).toEqual([])
      expect(overlaps(note, card, 5)).toBe(true)
      expect(encloses(input.viewport.plotArea, note)).toBe(true)
      notes++
    }
    expect(notes).toBeGreaterThan(0)
  },
)

test.each(someOf(DECLARATIONS, 1).flatMap(({ name }) => someOf([1, 2, 3], 1).map((seed) => [name, seed])))(
  'no entry of %s goes back from one step to the next (seed %i)',
  async (protocol, seed) => {
    const run = openLocalRun(scenarioOf({ protocol, nodes: NODES, seed }))
    const { ticksPerRound } = run.trace
    await drawAt(run, seed * ticksPerRound)
    /** The position in the run from which each entry was last drawn. */
    const drawnFrom = new Map()
    let checked = 0
    for (const at of range(24)) {
      if (at === 8) await run.inject({ kind: 'loss', percent: 20 })
      if (at === 14) await run.inject({ kind: 'kill', node: seed })
      await pressStep(run)
      const { step, lists } = (await drawGraph(run, ROOMY)).input.cluster
      if (!step) continue
      // Values such as ages and sums may fall, so an entry's direction is that of its true values.
      const moments = [step.before().lists, lists]
      for (const progress of [0, 0.5, 0.7, 0.9, 1])
        for (const { node, member, value, cells } of drawnEntries(run, progress)) {
          const entry = `step ${at} at ${progress}: n${node}’s row ${member} reads ${cells}`
          const key = `${node} ${member}`
          const moment = moments.findLastIndex((some) => some.row(node, member).value === value)
          expect(moment, entry).toBeGreaterThanOrEqual(progress === 1 ? 1 : 0)
          const position = moments[moment].frame.tick
          expect(position, entry).toBeGreaterThanOrEqual(drawnFrom.get(key) ?? 0)
          drawnFrom.set(key, position)
          checked++
        }
    }
    expect(checked).toBeGreaterThan(40)
  },
)
