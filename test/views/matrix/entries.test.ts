/** What the matrix writes in its cells, and how it shows a step. */
import { cross, range } from 'd3'
import { expect, test } from 'vitest'
import { LIVE } from '../../../src/sim/core/members/belief.ts'
import { centreOf, contains, overlaps } from '../../../src/ui/draw/geometry.ts'
import { boxOfLabel } from '../../../src/ui/draw/pen.ts'
import { cellStyle, opacityOfStyle } from '../../../src/views/matrix/cell-style.ts'
import { boxOf, cellAt, FIRST_CELL, fittedLayout } from '../../../src/views/matrix/geometry.ts'
import { pairPicture } from '../../../src/views/matrix/scene.ts'
import { someOf } from '../../support/cases.ts'
import { labelsOf, textsOf } from '../../support/graph.ts'
import { readMatrix } from '../../support/matrix.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

/** The canvas in windows of 1366×650 and 390×664. */
const LAPTOP = { width: 1010, height: 418 }
const PHONE = { width: 390, height: 290 }
const params = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const actions = [{ at: 80, kind: 'kill', node: 3 }]

async function open(raw, tick) {
  const run = openLocalRun(scenarioOf(raw))
  await drawAt(run, tick)
  return run
}

async function step(run) {
  await run.player.stepMessage(1)
  run.player.draw(10_000, false)
  readMatrix(run)
  await run.details.idle()
}

function draw(run, size = LAPTOP) {
  const matrix = readMatrix(run)
  const dimensions = { rows: matrix.axes.rows.length, columns: matrix.axes.columns.length }
  const layout = fittedLayout(dimensions, { ...size, scale: 1, textScale: 1, coarse: false }, FIRST_CELL)
  const { marks } = pairPicture({ ...matrix, layout, active: null, isFocused: false })
  const grid = layout.lens ?? layout.grid
  const textsAt = (row, column) =>
    labelsOf(marks)
      .filter((label) => contains(boxOf(grid, { row, column }), label))
      .map(({ text }) => text)
  const cellsWith = (isWanted) => marks.filter(isWanted).map((box) => cellAt(grid, centreOf(box)))
  return { ...matrix, grid, marks, textsAt, cellsWith }
}

const stampOf = ({ frame }, row, column) => (frame.stamps[row * frame.nodes + column] / 1000).toFixed(2)

test.each([
  [12, 12, LAPTOP],
  [5, 5, PHONE],
  [64, 9, LAPTOP],
])('of %i nodes, %i rows and columns have their timestamps', async (nodes, shown, size) => {
  const run = await open({ nodes, params }, 120)
  const { textsAt, marks } = draw(run, size)
  for (const [row, column] of cross(range(shown), range(shown)))
    expect(textsAt(row, column)[0]).toBe(stampOf(run, row, column))
  expect(labelsOf(marks).filter(({ size }) => size < 11)).toEqual([])
})

test('a taken entry shows its old and its new timestamp, and an arrow if the sender’s row still has it', async () => {
  const run = await open({ nodes: 12, params }, 60)
  await step(run)
  let taken = 0
  let replaced = 0
  for (const _ of range(11)) {
    const before = { frame: { nodes: 12, stamps: run.frame.stamps.slice() } }
    await step(run)
    const { cluster, textsAt, cellsWith, marks } = draw(run)
    const [{ from, to }] = cluster.step.calls
    const changed = range(12).filter((member) => stampOf(before, to, member) !== stampOf(run, to, member))
    expect(cellsWith(({ fill }) => fill === 'changed')).toEqual(
      changed.map((column) => ({ row: to, column })),
    )
    const held = changed.filter((member) => stampOf(run, from, member) === stampOf(run, to, member))
    expect(marks.filter(({ shape }) => shape === 'triangles')).toHaveLength(held.length + 1)
    for (const member of changed)
      expect(textsAt(to, member)).toEqual([`${stampOf(before, to, member)}→`, stampOf(run, to, member)])
    for (const member of range(12)) expect(textsAt(from, member)[0]).toBe(stampOf(run, from, member))
    if (held.length < changed.length) expect(textsOf(marks).join(' ')).toMatch(/sent 0\.1\ss\sago/)
    replaced += changed.length - held.length
    const dimmed = cellsWith(({ fill }) => fill === 'paper').map(({ row }) => row)
    expect(dimmed).toEqual(range(12).filter((node) => node !== from && node !== to))
    taken += changed.length
  }
  expect(taken).toBeGreaterThan(20)
  expect(replaced).toBeGreaterThan(0)
})

test('a timeout lights its cells, which keep the dead node’s last timestamp', async () => {
  const run = await open({ nodes: 5, params, actions }, 150)
  await step(run)
  const { textsAt, cellsWith } = draw(run)
  expect(cellsWith(({ ink, line }) => ink === 'ink' && line === 2)).toEqual(
    [0, 1, 2, 4].map((row) => ({ row, column: 3 })),
  )
  expect(textsAt(0, 3)).toEqual(['1.75', 'stale'])
  expect(cellsWith(({ fill }) => fill === 'changed')).toEqual([])
  expect(textsAt(3, 2)).toEqual([expect.stringMatching(/^killed/)])
})

test('a followed timestamp fills the cells that hold it', async () => {
  const run = await open({ nodes: 12, params }, 80)
  run.viewState.dispatch({ type: 'follow', update: { member: 2, stamp: 1500 } })
  const holders = range(12).filter((node) => Number(stampOf(run, node, 2)) >= 1.5)
  expect(holders.length).toBeGreaterThan(1)
  expect(holders.length).toBeLessThan(12)
  const filled = draw(run).cellsWith(({ fill, ink }) => fill === 'follow' && ink === 'follow')
  expect(filled).toEqual(holders.map((row) => ({ row, column: 2 })))
})

test.each(someOf(['timestamps', 'swim', 'phi', 'redis', 'rumour', 'peer-sampling'], 2))(
  'no labels of %s collide or are clipped',
  async (protocol) => {
    for (const [nodes, size] of [
      [12, LAPTOP],
      [5, PHONE],
    ]) {
      const run = await open({ protocol, nodes, actions }, protocol === 'rumour' ? 0 : 80)
      for (const _ of range(8)) {
        await step(run)
        const boxes = labelsOf(draw(run, size).marks).map((label) => ({
          ...boxOfLabel(label),
          text: label.text,
        }))
        expect(
          boxes.filter((box, at) => boxes.slice(0, at).some((other) => overlaps(box, other, -1))),
        ).toEqual([])
        expect(boxes.filter(({ x, y, width }) => x < 0 || y < 0 || x + width > size.width)).toEqual([])
      }
    }
  },
)

test('in the heat map, an entry at three quarters of its timeout has under a third of a fresh one’s ink', () => {
  const [fresh, old] = [0.25, 0.75].map((age) => opacityOfStyle(cellStyle(LIVE, age)))
  expect(old).toBeLessThan(fresh / 3)
})
