import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { BELIEFS, LIVE, STALE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import { believedSidesOf } from '../../../src/sim/trace/queries/sides.ts'
import { centreOf } from '../../../src/ui/draw/geometry.ts'
import { sortAxes } from '../../../src/views/matrix/axes.ts'
import {
  cellStyle,
  EMPTY_CELL,
  isInked,
  SELF_CELL,
  SHADES,
  styleShapes,
} from '../../../src/views/matrix/cell-style.ts'
import {
  boxOf,
  cellAt,
  FIRST_CELL,
  fittedLayout,
  isInGrid,
  type MatrixViewport,
  scrollingLayout,
} from '../../../src/views/matrix/geometry.ts'
import { cellStyles } from '../../../src/views/matrix/scene.ts'

const rooms: fc.Arbitrary<MatrixViewport> = fc.record({
  width: fc.integer({ min: 200, max: 2000 }),
  height: fc.integer({ min: 150, max: 1200 }),
  scale: fc.constantFrom(1, 1.5, 2),
  textScale: fc.constantFrom(1, 1.25),
  coarse: fc.boolean(),
})

const layoutOf = (nodes, room, around?) =>
  fittedLayout({ rows: nodes, columns: nodes }, room, around ?? FIRST_CELL, around !== undefined)

describe('the geometry of the matrix', () => {
  test('keeps all cells within bounds, and a heat map aligned to device pixels', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 256 }), rooms, (nodes, room) => {
        const { grid, margin } = layoutOf(nodes, room)
        const { cell, x: left, y: top } = grid
        if (grid.entryScale === null)
          expect(Number.isInteger(Math.round(cell.width * room.scale * 1e6) / 1e6)).toBe(true)
        expect(left).toBeGreaterThanOrEqual(margin)
        expect([grid.rows, grid.columns]).toEqual([nodes, nodes])
        // A cell is at least one device pixel.
        if (cell.width * room.scale > 1) {
          expect(left + nodes * cell.width).toBeLessThanOrEqual(room.width)
          expect(top + nodes * cell.height).toBeLessThanOrEqual(room.height)
        }
      }),
    )
  })

  test('grows with the type of a presentation', () => {
    const room = { width: 1920, height: 780, scale: 1, coarse: false }
    const [plain, presented] = [1, 2].map((textScale) => layoutOf(5, { ...room, textScale }).textPx)
    expect(presented).toBe(2 * plain)
  })

  test('finds every cell at its centre, in the matrix and in the lens', async () => {
    let lenses = 0
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 256 }), rooms, fc.nat(), fc.nat(), (nodes, room, a, b) => {
        const spot = { row: a % nodes, column: b % nodes }
        const { grid, lens } = layoutOf(nodes, room, spot)
        expect(cellAt(grid, centreOf(boxOf(grid, spot)))).toEqual(spot)
        expect(cellAt(grid, { x: grid.x - 1, y: grid.y })).toBe(null)
        if (lens === null) return
        lenses++
        expect(lens.x + lens.columns * lens.cell.width).toBeLessThanOrEqual(
          Math.max(room.width, grid.x + nodes * grid.cell.width),
        )
        expect(cellAt(lens, centreOf(boxOf(lens, spot))), 'it shows the cell that is looked at').toEqual(spot)
      }),
    )
    expect(lenses).toBeGreaterThan(0)
  })

  test('has a lens when cells are too small to read or to tap', () => {
    const room = { width: 1000, height: 560, scale: 1, textScale: 1, coarse: false }
    expect(layoutOf(12, room).lens).toBe(null)
    expect(layoutOf(256, room).lens).toMatchObject({ rows: 9, entryScale: 1 })
    const phone = { ...room, width: 390, height: 200, coarse: true }
    expect(layoutOf(12, phone, { row: 0, column: 0 }).lens).not.toBe(null)
  })

  test('shows the last cell whole when long names are scrolled to their end', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 300 }), rooms, (count, room) => {
        const names = Array(count).fill('web-10')
        const { extent } = scrollingLayout(names, count, room, { x: 0, y: 0 })
        const end = { x: extent.width - room.width, y: extent.height - room.height }
        const { grid } = scrollingLayout(names, count, room, end)
        const last = { row: count - 1, column: count - 1 }
        const { x, y, width, height } = boxOf(grid, last)
        expect(isInGrid(grid, last)).toBe(true)
        expect(x + width).toBeLessThanOrEqual(room.width)
        expect(y + height).toBeLessThanOrEqual(room.height)
      }),
    )
  })
})

describe('no two beliefs look alike without their colours', () => {
  const beliefs = BELIEFS.map((_, belief) => belief)

  test('as shapes', () => {
    const forms = beliefs.map((belief) =>
      JSON.stringify(styleShapes(cellStyle(belief, 0), 0, 0, 24), (key, value) =>
        key === 'ink' || key === 'fill' ? value !== null && (value === 'paper' ? 'paper' : 'inked') : value,
      ),
    )
    expect(new Set(forms).size).toBe(beliefs.length)
  })

  test('as pixels, down to two by two', () => {
    for (const size of [2, 3, 4, 6, 9, 13]) {
      const forms = beliefs.map((belief) =>
        Array.from({ length: size * size }, (_, at) =>
          isInked(belief, at % size, Math.floor(at / size), size) ? '#' : '.',
        ).join(''),
      )
      expect(new Set(forms).size, `${size} pixels`).toBe(beliefs.length)
    }
  })
})

describe('a cell', () => {
  const beliefs = [LIVE, LIVE, STALE, LIVE, LIVE, LIVE, LIVE, LIVE, UNKNOWN]
  const cluster = {
    belief: (observer, member) => beliefs[observer * 3 + member],
    checkVerdict: () => null,
    observes: (node) => node !== 2,
    state: (node) => (node === 2 ? 'killed' : 'running'),
  }
  const entries = { age: (observer, member) => (observer * 3 + member) / 9 }
  const stylesOf = ({ hidden = new Set(), order = [0, 1, 2] }) => {
    const styleAt = cellStyles({ cluster, pairs: { hidden, entries }, axes: { rows: order, columns: order } })
    return [0, 1, 2].flatMap((row) => [0, 1, 2].map((column) => styleAt(row, column)))
  }

  test('shows belief and age, but nothing on the diagonal or for a failed observer', () => {
    expect(stylesOf({})).toEqual([
      SELF_CELL,
      cellStyle(LIVE, 1 / 9),
      cellStyle(STALE, 0),
      cellStyle(LIVE, 3 / 9),
      SELF_CELL,
      cellStyle(LIVE, 5 / 9),
      EMPTY_CELL,
      EMPTY_CELL,
      SELF_CELL,
    ])
    expect([cellStyle(LIVE, 1), cellStyle(LIVE, 7)]).toEqual(Array(2).fill(LIVE * SHADES + SHADES - 1))
  })

  test('is empty when its belief is filtered out', () => {
    expect(stylesOf({ hidden: new Set([LIVE]) }).slice(0, 6)).toEqual([
      SELF_CELL,
      EMPTY_CELL,
      cellStyle(STALE, 0),
      EMPTY_CELL,
      SELF_CELL,
      EMPTY_CELL,
    ])
  })

  test('is placed by the sort order', () => {
    expect(stylesOf({ order: [1, 0, 2] }).slice(0, 3)).toEqual([
      SELF_CELL,
      cellStyle(LIVE, 3 / 9),
      cellStyle(LIVE, 5 / 9),
    ])
  })
})

describe('the nodes are sorted', () => {
  const frame = emptyFrame(5)
  frame.beliefs.fill(LIVE)
  frame.stamps.fill(0)
  frame.up[1] = 0
  for (const [a, b] of [
    [0, 2],
    [0, 4],
    [3, 2],
    [3, 4],
  ] as const) {
    frame.beliefs[a * 5 + b] = STALE
    frame.beliefs[b * 5 + a] = STALE
  }

  const ages = [0.3, 0.9, 0.31, 0.32, 0.05]
  const nodes = [0, 1, 2, 3, 4]
  const entries = { sides: () => believedSidesOf(frame), age: (_, member) => ages[member] }
  const sorted = (sort) => sortAxes({ observers: nodes, members: nodes, entries }, sort, (node) => node === 1)

  test('by side, failed nodes last, with a border between sides', () => {
    expect(sorted('side')).toEqual({ rows: [0, 3, 2, 4, 1], columns: [0, 3, 2, 4, 1], borders: [2, 4] })
  })

  test("by the age of the others' entries for them, in stable bands", () => {
    expect(sorted('age')).toMatchObject({ rows: [4, 0, 2, 3, 1], borders: [] })
    expect(sorted('id').rows).toEqual(nodes)
  })
})
