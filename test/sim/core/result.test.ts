import { expect, test } from 'vitest'
import { abbreviateValue, err, ok } from '../../../src/sim/core/result.ts'

test('an untrusted value is abbreviated without calling its methods', () => {
  const trap = { toString: () => expect.fail('called') }
  expect([trap, null, 3.5, undefined, 'x'.repeat(50)].map(abbreviateValue)).toEqual([
    'object',
    'null',
    '3.5',
    'undefined',
    'x'.repeat(40),
  ])
})

test('a result is a value or an error', () => {
  expect(ok(3)).toEqual({ ok: true, value: 3 })
  expect(err('not-json')).toEqual({ ok: false, error: { code: 'not-json', values: {} } })
})
