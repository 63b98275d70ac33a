import { expect, test } from 'vitest'
import { legendOf } from '../../src/views/registry.ts'

test('a comparison has a legend only when it shows two runs', () => {
  expect(legendOf({ view: 'compare', beside: null, twin: null })).toBe(null)
  expect(legendOf({ view: 'compare', beside: null, twin: { seed: 8 } })).toBe('all')
})

test('with two views, the legend covers both', () => {
  expect(legendOf({ view: 'matrix', beside: null, twin: null })).toBe('beliefs')
  expect(legendOf({ view: 'matrix', beside: 'graph', twin: null })).toBe('all')
  expect(legendOf({ view: 'table', beside: 'matrix', twin: null })).toBe('beliefs')
})
