import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { type Axis, layoutChart, logAxisFromZero } from '../../src/ui/chart/layout.ts'
import { type Target, targetAfterKey, targetAt } from '../../src/ui/chart/navigation.ts'
import { seriesStyle } from '../../src/ui/chart/series.tsx'

const UNIT: Axis = { domain: [0, 1] }
const layoutOf = (x: Axis, y: Axis, width = 600) => layoutChart({ width, height: 260, x, y }, en.format)
const labelsOf = (y: Axis) => layoutOf(UNIT, y).yTicks.map(({ text }) => text.replace('\u00a0', ' '))

test('a linear axis has round ticks and covers all values', () => {
  const { y, top, bottom } = layoutOf(UNIT, { domain: [0, 4.7], nice: true })
  expect([y(0), y(2.5), y(5)]).toEqual([bottom, (top + bottom) / 2, top])
  expect(labelsOf({ domain: [0, 4.7], nice: true })).toEqual(['0', '1', '2', '3', '4', '5'])
  expect(labelsOf({ domain: [0, 2], integer: true })).toEqual(['0', '1', '2'])
  expect(labelsOf({ domain: [0, 0.0002] })).toEqual(['0', '0.00005', '0.0001', '0.00015', '0.0002'])
})

test('times are labelled in one unit, ms or s', () => {
  expect(labelsOf({ domain: [0, 200], unit: 'ms' })).toEqual(['0 ms', '50 ms', '100 ms', '150 ms', '200 ms'])
  expect(labelsOf({ domain: [0, 2000], unit: 'ms' })).toEqual(['0 s', '0.5 s', '1 s', '1.5 s', '2 s'])
})

test('a logarithmic axis puts zero on the baseline, below all other values', () => {
  const axis = logAxisFromZero([0, 0.02, 30], en.format.brief)
  expect(labelsOf(axis)).toEqual(['0', '0.01', '0.1', '1', '10', '100'])
  const { y, top, bottom } = layoutOf(UNIT, axis)
  expect([y(0), y(1e-9), y(100)]).toEqual([bottom, bottom, top])
  expect(y(0.01)).toBeCloseTo(bottom - (bottom - top) / 5, 9)
})

test('category labels that would overlap alternate between two rows', () => {
  const axis: Axis = { domain: [-0.5, 3.5], ticks: [0, 1, 2, 3], format: () => 'Redis Cluster' }
  expect(layoutOf(axis, UNIT, 900).xTicks.map(({ row }) => row)).toEqual([0, 0, 0, 0])
  expect(layoutOf(axis, UNIT, 340).xTicks.map(({ row }) => row)).toEqual([0, 1, 0, 1])
})

test('twelve series differ without colour', () => {
  const cues = Array.from({ length: 12 }, (_, index) => seriesStyle(index)).map(
    (one) => one.dash + one.marker,
  )
  expect(new Set(cues).size).toBe(12)
})

test('the pointer and the arrow keys reach the points', () => {
  const at = (series: number, index: number, x: number): Target => {
    return { series, index, x, y: 100 * series, point: { x, y: 0 } }
  }
  const targets = [at(1, 0, 0), at(1, 1, 100), at(1, 2, 200), at(3, 0, 20), at(3, 1, 190)]
  const after = (from: number, key: string): number =>
    targets.indexOf(targetAfterKey(targets, targets[from] as Target, key) as Target)
  expect([after(0, 'ArrowRight'), after(2, 'ArrowRight'), after(2, 'ArrowLeft')]).toEqual([1, 2, 1])
  expect([after(1, 'Home'), after(1, 'End'), after(1, 'k')]).toEqual([0, 2, -1])
  expect([after(0, 'PageUp'), after(2, 'PageUp'), after(2, 'PageDown'), after(3, 'PageDown')]).toEqual([
    1, 2, 1, 3,
  ])
  expect([after(2, 'ArrowDown'), after(3, 'ArrowUp'), after(0, 'ArrowUp')]).toEqual([4, 0, 0])
  expect(targetAt(targets, 110, 90)).toBe(targets[1])
  expect(targetAt(targets, 100, 200)).toBeUndefined()
})
