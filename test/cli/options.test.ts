import { expect, test } from 'vitest'
import { parseValue } from '../../src/cli/options.ts'
import { number, type Unit } from '../../src/sim/core/parameters/parameter.ts'

test.each<[Unit, string, unknown]>([
  ['count', '6.000', 6],
  ['count', '1e3', 1000],
  ['count', '10,000', 10_000],
  ['percent', '10%', 10],
  ['ms', '5s', 5000],
  // Returned as text, which fails validation.
  ['ms', '1,500s', '1,500s'],
  ['count', '5s', '5s'],
])('a flag in %s reads %s as %j', (unit, text, value) => {
  expect(parseValue(number('flag', { unit, default: 0, minimum: 0, maximum: 60_000 }), text)).toBe(value)
})
