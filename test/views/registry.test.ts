import { expect, test } from 'vitest'
import { legendOf } from '../../src/views/registry.ts'

test('a comparison has the legend of the view that both runs show', () => {
  expect(legendOf({ view: 'compare', beside: null, compared: 'spread' })).toBe(null)
  expect(legendOf({ view: 'compare', beside: null, compared: null })).toBe('all')
})

test('with two views, the legend covers both', () => {
  expect(legendOf({ view: 'matrix', beside: null, compared: null })).toBe('beliefs')
  expect(legendOf({ view: 'matrix', beside: 'graph', compared: null })).toBe('all')
  expect(legendOf({ view: 'table', beside: 'matrix', compared: null })).toBe('beliefs')
})
