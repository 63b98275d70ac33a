import { expect, test } from 'vitest'
import { parseNumberList } from '../../../src/app/experiments/plan-draft.ts'

test('parses a list of numbers with any separator', () => {
  expect(parseNumberList(' 8, 16;32、64 ')).toEqual([8, 16, 32, 64])
  expect(parseNumberList('')).toEqual([])
  expect(parseNumberList('8 x')).toEqual([8, Number.NaN])
})

test('continues an arithmetic series from two numbers, or a geometric one from three', () => {
  expect(parseNumberList('10 20 … 50')).toEqual([10, 20, 30, 40, 50])
  expect(parseNumberList('0 5...17')).toEqual([0, 5, 10, 15, 17])
  expect(parseNumberList('8 16 32 … 256')).toEqual([8, 16, 32, 64, 128, 256])
  expect(parseNumberList('2 4 6 … 12')).toEqual([2, 4, 6, 8, 10, 12])
  expect(parseNumberList('1 2 … 4 8 16 … 64')).toEqual([1, 2, 3, 4, 8, 16, 32, 64])
})

test('rejects an invalid or endless series', () => {
  for (const typed of ['…', '8 … 16', '8 16 …', '8 8 … 16', '16 8 … 32', '8 16 … 4'])
    expect(parseNumberList(typed).some(Number.isNaN), typed).toBe(true)
  expect(parseNumberList('1 2 … 1e12').length).toBeLessThan(2000)
})
