import { describe, expect, test } from 'vitest'
import { overlaps } from '../../../src/ui/draw/geometry.ts'
import { SCREENS, stageOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

const open = (scenario) => openLocalRun(scenarioOf(scenario))

describe('the layout', () => {
  test('separates the sides of a partition, and joins them when it heals', async () => {
    const actions = [{ at: 10, kind: 'partition', members: '0,2,4,6,8,10', forTicks: 20 }]
    const run = open({ nodes: 12, actions })
    const { settle } = stageOf(run)
    const gapOf = ({ boxes }) => {
      const side = (parity) => boxes.filter((_, node) => node % 2 === parity)
      return Math.min(...side(1).map(({ x }) => x)) - Math.max(...side(0).map(({ x, width }) => x + width))
    }
    const whole = settle()
    expect(gapOf(whole)).toBeLessThan(0)
    await drawAt(run, 20)
    expect(gapOf(settle())).toBeGreaterThan(3 * whole.radius)
    await drawAt(run, 40)
    for (const [node, { x }] of settle().places.entries()) expect(x).toBeCloseTo(whole.places[node].x, 0)
  })

  test('moves nothing when a node is killed', async () => {
    const run = open({ nodes: 12, actions: [{ at: 10, kind: 'kill', node: 4 }] })
    const { settle } = stageOf(run)
    const { places } = settle()
    await drawAt(run, 20)
    expect(run.frame.up[4]).toBe(0)
    expect(settle().places).toEqual(places)
  })

  test.each([5, 12, 24, 64, 256])('lets %i nodes fill the area', (nodes) => {
    for (const view of Object.values(SCREENS)) {
      const { boxes, size } = stageOf(open({ nodes }), view).settle()
      const extentOf = (all) => Math.max(...all) - Math.min(...all)
      expect((extentOf(boxes.map(({ x }) => x)) + size.width) / view.area.width).toBeGreaterThan(0.85)
      expect((extentOf(boxes.map(({ y }) => y)) + size.height) / view.area.height).toBeGreaterThan(0.8)
    }
  })

  test('keeps a dragged node where it was put, moves the others aside, and lets all return', () => {
    const { stage, settle } = stageOf(open({ nodes: 12 }))
    const before = settle()
    stage.pin(0, before.places[5])
    const { places, boxes } = settle()
    expect(places[0].x).toBeCloseTo(before.places[5].x)
    expect(boxes.filter((box, node) => node !== 0 && overlaps(box, boxes[0]))).toEqual([])
    stage.release(0)
    for (const [node, { y }] of settle().places.entries()) expect(y).toBeCloseTo(before.places[node].y, 0)
  })

  test.each([0, 5, 6, 11])('makes room for the table of node %i when it is selected', (selected) => {
    const run = open({ nodes: 12 })
    run.viewState.set({ selected })
    const { boxes, open: table } = stageOf(run).settle()
    expect(table.node).toBe(selected)
    expect(boxes.filter((box, node) => node !== selected && overlaps(box, table.box))).toEqual([])
  })

  test('brings back detail when zoomed, without overlaps', () => {
    const run = open({ nodes: 64 })
    const { maxZoom } = stageOf(run).stage
    const levels = [1, maxZoom / 2.2, maxZoom].map((k) => {
      const { level, boxes } = stageOf(run, { zoom: { k, x: 0, y: 0 } }).settle()
      expect(boxes.some((box, i) => boxes.slice(0, i).some((other) => overlaps(box, other, -1)))).toBe(false)
      return level
    })
    expect(levels).toEqual(['ring', 'strip', 'table'])
  })
})
