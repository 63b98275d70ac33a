import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { distance, overlaps } from '../../../src/ui/draw/geometry.ts'
import { boxOfLabel } from '../../../src/ui/draw/pen.ts'
import { listBoxOf } from '../../../src/views/graph/layers/lists.ts'
import { NAMED_RADIUS } from '../../../src/views/graph/layout/fit.ts'
import { combinations, IS_FULL } from '../../support/cases.ts'
import { drawGraph, labelsOf, SCREENS } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const SETUPS = {
  timestamps: { params: { exchange: 'push-pull', tFailMs: 2000 } },
  heartbeats: { protocol: 'heartbeats' },
  swim: { protocol: 'swim' },
  phi: { protocol: 'phi' },
  redis: { protocol: 'redis' },
  rumour: { protocol: 'rumour' },
  central: { protocol: 'central', params: { tFailMs: 1000 } },
  ring: { protocol: 'ring', params: { tFailMs: 1000 } },
  'push-sum': { protocol: 'push-sum' },
  'peer sampling': { protocol: 'peer-sampling' },
  'a line': { params: { topology: 'line' } },
  'a grid': { params: { topology: 'grid' } },
  subnets: { params: { topology: 'subnets' } },
}

function firstOverlap(boxes) {
  for (const [i, one] of boxes.entries()) {
    // Less than a pixel is rounding.
    const other = boxes.slice(0, i).find((box) => overlaps(box, one, -1))
    if (other) return [other, one]
  }
  return null
}

function expectNoOverlap({ input, scene }, where) {
  const { positions, radius, viewport, layoutName } = input
  const lists = positions.flatMap((_, node) => listBoxOf(input, node) ?? [])
  expect(
    firstOverlap([...lists, ...scene.cards.map(({ box }) => box)]),
    `lists and cards, ${where}`,
  ).toBeNull()
  const labels = scene.groups
    .filter(({ kind }) => kind !== 'veil')
    .flatMap(({ shapes }) => labelsOf(shapes))
    .map((label) => ({ ...boxOfLabel(label), text: label.text, size: label.size }))
  const small = labels.filter(({ size }) => size < 9.99).map(({ text, size }) => `${text} ${size.toFixed(1)}`)
  expect(small, `under 10 px, ${where}`).toEqual([])
  expect(firstOverlap(labels), `labels, ${where}`).toBeNull()
  const { width: right, height: bottom } = viewport.size
  const outside = [...lists, ...labels].find(
    ({ x, y, width, height }) => x < -2 || y < -2 || x + width > right + 2 || y + height > bottom + 2,
  )
  expect(outside, `outside, ${where}`).toBeUndefined()
  if (layoutName === 'age') return
  const nearest = Math.min(...positions.flatMap((a, i) => positions.slice(0, i).map((b) => distance(a, b))))
  expect(nearest, `nodes, ${where}`).toBeGreaterThan(2 * radius)
}

const SETUP_NAMES = Object.keys(SETUPS)
const FULL_CASES = [
  ...combinations(SETUP_NAMES, [5, 4]),
  ...combinations(SETUP_NAMES, [12, 24, 40]),
  ...combinations(['timestamps', 'swim'], [8, 20]),
  ...combinations(['timestamps', 'rumour'], [256]),
]

describe('nothing on the graph overlaps', () => {
  test.each(IS_FULL ? FULL_CASES : combinations(['timestamps'], [5, 12]))(
    'for %s with %i nodes',
    async (name, nodes) => {
      const { ticksPerRound } = scenarioOf(SETUPS[name]).params
      const actions = [
        { at: 6 * ticksPerRound, kind: 'kill', node: 2 },
        { at: 16 * ticksPerRound, kind: 'partition', members: '0-1' },
      ]
      const run = openLocalRun(scenarioOf({ ...SETUPS[name], nodes, actions }))
      const check = async (when) => {
        for (const [[screen, view], t] of combinations(Object.entries(SCREENS), nodes > 24 ? [en] : [en, zh]))
          expectNoOverlap(await drawGraph(run, view, t), `${when}, ${screen}, ${t.language}`)
      }
      for (const round of nodes > 40 ? [6.1, 26] : [0, 6.1, 12, 15.5, 26]) {
        await drawAt(run, Math.round(round * ticksPerRound))
        await check(`round ${round}`)
      }
      run.viewState.set({ arrange: 'age' })
      await check('by age')
      if (nodes > 40) return
      run.viewState.load({ arrange: 'links', selected: 1 })
      await check('selected')
      await run.player.stepMessage(1)
      run.player.draw(0, false)
      await check('merging')
    },
  )
})

test.each([
  ['laptop', 5, 'table'],
  ['laptop', 6, 'table'],
  ['laptop', 12, 'card'],
  ['laptop', 40, 'dot'],
  ['laptop', 128, 'dot'],
  ['small laptop', 5, 'table'],
  ['small laptop', 12, 'card'],
  ['small laptop', 20, 'card'],
  ['presentation', 5, 'table'],
  ['presentation', 12, 'card'],
  ['phone', 4, 'table'],
  ['phone', 5, 'table'],
  ['phone', 8, 'number'],
  ['phone', 12, 'number'],
])('a %s shows %i nodes with a %s each', async (screen, nodes, level) => {
  const run = openLocalRun(scenarioOf({ nodes, params: { exchange: 'push-pull' } }))
  for (const tick of [0, 80]) {
    await drawAt(run, tick)
    expect((await drawGraph(run, SCREENS[screen])).input.level, `tick ${tick}`).toBe(level)
  }
})

test.each(['0,1', '1,2', '0,2,4', '3'])('a phone keeps five tables when %s are cut off', async (members) => {
  const params = { exchange: 'push-pull', tFailMs: 2000 }
  const run = openLocalRun(
    scenarioOf({ nodes: 5, params, actions: [{ at: 100, kind: 'partition', members }] }),
  )
  await drawAt(run, 200)
  const picture = await drawGraph(run, { area: { width: 382, height: 348 } })
  expect(picture.input.level).toBe('table')
  expectNoOverlap(picture, members)
})

test('a phone on its side shows five nodes that are large enough for their names', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5, actions: [{ at: 100, kind: 'kill', node: 3 }] }))
  for (const tick of [80, 400]) {
    await drawAt(run, tick)
    const { input } = await drawGraph(run, { area: { width: 422, height: 114 } })
    expect(input.radius, `tick ${tick}`).toBeGreaterThanOrEqual(NAMED_RADIUS)
  }
})

test('zooming in brings the tables back', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 12 }))
  await drawAt(run, 80)
  const { x, y } = (await drawGraph(run)).input.positions[3]
  const { input } = await drawGraph(run, { zoom: { k: 4, x: 500 - 4 * x, y: 300 - 4 * y } })
  expect([input.level, listBoxOf(input, 3) !== null]).toEqual(['table', true])
})
