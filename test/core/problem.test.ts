import { expect, test } from 'vitest'
import { bad, good, inBrief } from '../../src/core/problem.ts'

test('an untrusted value is abbreviated without calling its methods', () => {
  const trap = { toString: () => expect.fail('called') }
  expect([trap, null, 3.5, undefined, 'x'.repeat(50)].map(inBrief)).toEqual([
    'object',
    'object',
    '3.5',
    'undefined',
    'x'.repeat(40),
  ])
})

test('a result is a value or an error', () => {
  expect(good(3)).toEqual({ ok: true, value: 3 })
  expect(bad('not-json')).toEqual({ ok: false, problem: { code: 'not-json', values: {} } })
})
