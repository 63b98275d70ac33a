import { expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/rng.ts'
import { createTupleTable } from '../../../../src/sim/protocols/compact/rows.ts'

test('a tuple has one id, however it was derived', () => {
  const { below } = createRng(1, 0, 0, 'combinations')
  const numbers = [0, 1, 2]
  const { withField, numberOf } = createTupleTable(numbers)
  const names = new Set<number>()
  for (let step = 0, name = 0; step < 300; step++) {
    const [field, value] = [below(3), below(3)]
    numbers[field] = value
    name = withField(name, field, value)
    names.add(name)
    expect(numbers.map((_, i) => numberOf(name, i)).join()).toBe(numbers.join())
  }
  expect(names.size).toBe(27)
})

test('changing one field keeps the others, even if the first tuple has that value in every field', () => {
  const { withField, numberOf } = createTupleTable([0, 0])
  const both = withField(withField(0, 1, 7), 0, 5)
  expect([numberOf(withField(both, 1, 0), 0), numberOf(withField(both, 0, 0), 1)]).toEqual([5, 7])
})

test('reusing an id changes no other tuple, and the first id is never reused', () => {
  const { withField, numberOf, use } = createTupleTable([0])
  for (let value = 1; value < 65_536; value++) use(withField(0, 0, value), value === 5 ? 0 : 1)
  use(withField(0, 0, -1), 1)
  expect([0, 4, 5, 6].map((name) => numberOf(name, 0))).toEqual([0, 4, -1, 6])
  expect(() => withField(0, 0, -2)).toThrow(RangeError)
})
