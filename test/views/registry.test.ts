import { expect, test } from 'vitest'
import { legendOf, VIEW_NAMES } from '../../src/views/registry.ts'

test('a comparison has the legend of the view that both runs show', () => {
  expect(legendOf({ view: 'compare', beside: null, compared: 'spread' })).toBe(null)
  expect(legendOf({ view: 'compare', beside: null, compared: null })).toBe('all')
})

test('with two views, the legend covers both', () => {
  expect(legendOf({ view: 'matrix', beside: null, compared: null })).toBe('beliefs')
  expect(legendOf({ view: 'matrix', beside: 'graph', compared: null })).toBe('all')
  expect(legendOf({ view: 'table', beside: 'matrix', compared: null })).toBe('beliefs')
})

test('a file may name every view of earlier releases, including compare mode', () => {
  const published = ['graph', 'matrix', 'space-time', 'spread', 'compare', 'code', 'table']
  expect(VIEW_NAMES).toEqual(expect.arrayContaining(published))
})
