import { expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import { createTupleTable } from '../../../../src/sim/protocols/compact/rows.ts'

test('a tuple has one id, however it was derived', () => {
  const { below } = createRng(1, 0, 0, 'combinations')
  const numbers = [0, 1, 2]
  const { withField, fieldOf } = createTupleTable(numbers)
  const ids = new Set<number>()
  for (let step = 0, id = 0; step < 300; step++) {
    const [field, value] = [below(3), below(3)]
    numbers[field] = value
    id = withField(id, field, value)
    ids.add(id)
    expect(numbers.map((_, i) => fieldOf(id, i)).join()).toBe(numbers.join())
  }
  expect(ids.size).toBe(27)
})

test('changing one field keeps the others, even if the first tuple has that value in every field', () => {
  const { withField, fieldOf } = createTupleTable([0, 0])
  const both = withField(withField(0, 1, 7), 0, 5)
  expect([fieldOf(withField(both, 1, 0), 0), fieldOf(withField(both, 0, 0), 1)]).toEqual([5, 7])
})

test('reusing an id changes no other tuple, and the first id is never reused', () => {
  const { withField, fieldOf, use } = createTupleTable([0])
  for (let value = 1; value < 65_536; value++) use(withField(0, 0, value), value === 5 ? 0 : 1)
  use(withField(0, 0, -1), 1)
  expect([0, 4, 5, 6].map((id) => fieldOf(id, 0))).toEqual([0, 4, -1, 6])
  expect(() => withField(0, 0, -2)).toThrow(RangeError)
})
