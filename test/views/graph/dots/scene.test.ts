import { describe, expect, test } from 'vitest'
import { en } from '../../../../src/locales/en.ts'
import { ABSENT, LIVE, STALE, UNKNOWN } from '../../../../src/sim/core/belief.ts'
import { emptyFrame } from '../../../../src/sim/trace/frame.ts'
import { overlaps } from '../../../../src/ui/draw/geometry.ts'
import type { Scene, Shape } from '../../../../src/ui/draw/shape.ts'
import {
  DOT_SYMBOLS,
  dotStyles,
  HAS_UPDATE,
  KILLED,
  LACKS_UPDATE,
} from '../../../../src/views/graph/dots/dot-style.ts'
import { fitGrid, placeOf } from '../../../../src/views/graph/dots/grid.ts'
import {
  contactShapes,
  messageShapes,
  messagesToDraw,
  sideShapes,
} from '../../../../src/views/graph/dots/network-scene.ts'
import {
  listShapes,
  markShapes,
  type NodeSceneInput,
  nodeShapes,
} from '../../../../src/views/graph/dots/node-scene.ts'
import { dotSymbol } from '../../../../src/views/legend/symbols.ts'
import { sampleOf } from '../../../support/samples.ts'

const AREA = { width: 428, height: 428 }
const ORIGIN = { x: 0, y: 0 }
const only = <Kind extends Shape['shape']>(scene: Scene, kind: Kind) =>
  scene.filter((shape): shape is Extract<Shape, { shape: Kind }> => shape.shape === kind)

function inputOf(nodes: number, changes: Partial<NodeSceneInput> = {}): NodeSceneInput {
  const row = {
    member: 0,
    belief: LIVE,
    value: '0.25',
    detail: '',
    state: '',
    brief: '',
    left: null,
    leftMs: null,
  }
  const input = {
    sample: sampleOf(nodes),
    frame: emptyFrame(nodes),
    stamp: null,
    isRumour: false,
    muted: { beliefs: new Set<number>(), down: false },
    left: () => null,
    grid: fitGrid(nodes, AREA, 1),
    area: AREA,
    textScale: 1,
    lists: { row: () => row, members: [...Array(nodes).keys()] },
    ...changes,
  }
  return { ...input, styles: dotStyles(input) }
}

describe('a dot', () => {
  const sample = sampleOf(5, {
    stamps: [ABSENT, 250, 500],
    up: Uint8Array.of(1, 1, 0, 1, 1),
    beliefs: Uint8Array.of(LIVE, LIVE, UNKNOWN, STALE, UNKNOWN),
    has: Uint16Array.of(1, 2, 0, 1, 0),
  })

  test('shows who has the followed update, who suspects the member and who is down', () => {
    expect([...inputOf(5, { sample, stamp: 500 }).styles]).toEqual([
      LACKS_UPDATE,
      HAS_UPDATE,
      KILLED,
      STALE,
      UNKNOWN,
    ])
    expect([...inputOf(5, { sample }).styles]).toEqual([LIVE, LIVE, KILLED, STALE, UNKNOWN])
  })

  test("has the legend's symbol, and no two styles differ in colour only", () => {
    expect(DOT_SYMBOLS[STALE]?.(ORIGIN, 1)).toEqual(dotSymbol(STALE)(ORIGIN, 1))
    const colourless = (key: string, value: unknown) =>
      key === 'ink' || key === 'fill' ? value !== null : value
    const outlines = DOT_SYMBOLS.map((symbol) => JSON.stringify(symbol(ORIGIN, 1), colourless))
    const coloured = DOT_SYMBOLS.map((symbol) => JSON.stringify(symbol(ORIGIN, 1)))
    expect(new Set(outlines).size).toBe(new Set(coloured).size)
  })

  test('shrinks as its timeout runs out, and is not drawn if the legend hides its belief', () => {
    const radii = only(nodeShapes(inputOf(100, { left: (node) => 1 - node / 100 })), 'circle').map(
      ({ r }) => r,
    )
    expect(radii).toEqual([...radii].sort((a, b) => b - a))
    expect(radii[0]).toBeGreaterThan(2 * (radii[99] ?? 0))
    expect(nodeShapes(inputOf(100, { muted: { beliefs: new Set([LIVE]), down: false } }))).toEqual([])
  })

  test('gets its name and its entry when there is room', () => {
    expect(only(nodeShapes(inputOf(100)), 'label')).toEqual([])
    const texts = only(nodeShapes(inputOf(5, { sample })), 'label').map(({ text }) => text)
    expect(texts).toEqual(['0.25', 'n0', '0.25', 'n1', 'n2', '0.25', 'n3', '0.25', 'n4'])
  })
})

test("zoomed in, the selected node shows its own list and never another's, with failures first", () => {
  const sample = sampleOf(12, { close: 1, list: new Uint8Array(12).fill(LIVE).fill(STALE, 11) })
  const texts = (node: number, changes = {}) =>
    only(listShapes(inputOf(12, { sample, ...changes }), node, en), 'label').map(({ text }) => text)
  expect(texts(1).slice(0, 4)).toEqual(['n1’s member list', 'n11', '0.25', 'n0'])
  expect(texts(1).at(-1)).toBe('+4 more')
  expect([texts(2), texts(1, { grid: fitGrid(400, AREA, 1) })]).toEqual([[], []])
})

describe('a marked node', () => {
  const marked = (nodes: number[], textScale = 1) =>
    markShapes(
      inputOf(64, { textScale }),
      nodes.map((node) => ({ node, ink: 'ink' })),
    )

  test('has its name beside it, towards the centre', () => {
    const [left, right] = only(marked([0, 7]), 'label')
    expect(left?.x).toBeGreaterThan(70)
    expect(right?.x).toBeLessThan(358)
  })

  test("has a name that no ring and no neighbour's name hides", () => {
    const scene = marked([8, 16, 24], 3)
    const kinds = scene.map(({ shape }) => shape)
    expect(kinds.lastIndexOf('circle')).toBeLessThan(kinds.indexOf('label'))
    const tags = only(scene, 'rect')
    expect(tags.map((tag) => tags.filter((other) => overlaps(tag, other)).length)).toEqual([1, 1, 1])
  })

  test('shows a cross if it is down', () => {
    const input = inputOf(64, { sample: sampleOf(64, { up: new Uint8Array(64).fill(1, 1) }) })
    expect([0, 1].map((node) => only(markShapes(input, [{ node, ink: 'ink' }]), 'cross').length)).toEqual([
      1, 0,
    ])
  })
})

describe('a partition', () => {
  const grid = fitGrid(16, AREA, 1)
  const sidesOf = (inA: number) => Array.from({ length: 16 }, (_, node) => Number(node >= inA))
  const borderOf = (inA: number, isCut: boolean) =>
    only(sideShapes(sidesOf(inA), isCut, grid), 'strokes').at(-1)

  test('has a border only between its sides, with gaps where messages get across', () => {
    expect(borderOf(1, true)).toMatchObject({ ink: 'alarm', points: [114, 14, 114, 114, 14, 114, 114, 114] })
    expect([true, false].map((isCut) => (borderOf(8, isCut)?.points.length ?? 0) / 4)).toEqual([4, 2])
    expect(sideShapes(sidesOf(16), true, grid)).toEqual([])
  })

  test('has a letter in the centre of each side', () => {
    const labels = only(sideShapes(sidesOf(8), true, grid), 'label')
    expect(labels.map(({ text, x }) => `${text} ${x}`)).toEqual(['A 214', 'B 214'])
  })
})

describe('a message', () => {
  const grid = fitGrid(6, AREA, 1)
  const before = sampleOf(6, { has: Uint16Array.of(1, 1, 0, 0, 0, 0) })
  const next = sampleOf(6, { calls: Uint16Array.of(1, 2, 2, 3, 1, 4, 3, 5), lost: Uint8Array.of(0, 0, 1, 0) })

  test('is shown if it carries the followed update, or if its sender or receiver is selected', () => {
    const drawn = (node: number, stamp: number | null) =>
      messagesToDraw(before, next, node, stamp).map(({ from, to, ink }) => `${from} ${to} ${ink}`)
    expect(drawn(5, 250)).toEqual(['1 2 follow', '1 4 follow', '3 5 ink'])
    expect(drawn(3, null)).toEqual(['2 3 ink', '3 5 ink'])
  })

  test('moves from sender to receiver, or stops half-way as a cross if it is lost', () => {
    const at = (isLost: boolean, progress: number) =>
      messageShapes([{ from: 0, to: 5, isLost, ink: 'ink' }], progress, grid)[0]
    expect([at(false, 0), at(false, 1)]).toMatchObject([placeOf(grid, 0), placeOf(grid, 5)])
    expect([0.4, 0.6].map((progress) => at(true, progress)?.shape)).toEqual(['envelope', 'cross'])
    expect(at(true, 0.6)).toEqual(at(true, 0.9))
  })

  test('of the selected node leaves a line: solid if sent, dashed if received, with a cross if lost', () => {
    const lines = only(contactShapes(next, 2, grid), 'strokes').filter(({ ink }) => ink === 'ink')
    expect(lines.map(({ dash }) => dash.length > 0)).toEqual([false, true])
    expect([1, 2].map((node) => only(contactShapes(next, node, grid), 'cross').length)).toEqual([1, 0])
  })
})
