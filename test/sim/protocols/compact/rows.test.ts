import { describe, expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import { createOrders } from '../../../../src/sim/protocols/compact/probe-order.ts'
import { createRows, createTupleTable } from '../../../../src/sim/protocols/compact/rows.ts'
import { share } from '../../../support/cases.ts'

const MEMBERS = 24
/** A few hundred steps cover every operation on rows this small. */
const STEPS = Math.max(400, share(2000))
const FIRST = [0, Number.NEGATIVE_INFINITY, 1]

test('rows hold the same values as arrays', () => {
  const rng = createRng(1, 0, 0, 'rows')
  const rows = createRows(MEMBERS, FIRST)
  const arrays = Array.from({ length: MEMBERS }, () =>
    FIRST.map((value) => new Float64Array(MEMBERS).fill(value)),
  )
  for (let step = 0; step < STEPS; step++) {
    const [row, field, member, value] = [MEMBERS, FIRST.length, MEMBERS, 4].map(rng.below) as [
      number,
      number,
      number,
      number,
    ]
    const numbers = arrays[row]?.[field] as Float64Array
    const what = rng.below(20)
    if (what === 0) {
      rows.clear(row)
      for (const [i, first] of FIRST.entries()) arrays[row]?.[i]?.fill(first)
    } else if (what === 1) {
      rows.fill(row, field, value)
      numbers.fill(value)
    } else {
      rows.write(row, field, member, value)
      numbers[member] = value
    }
    const held = FIRST.map((_, i) => Array.from({ length: MEMBERS }, (_, one) => rows.read(row, i, one)))
    expect(held).toEqual(arrays[row]?.map((those) => [...those]))
  }
})

test('a cleared row releases all its ids', () => {
  const rows = createRows(2, FIRST)
  for (let value = 0; value < 70_000; value++) {
    rows.write(0, 0, 1, value)
    rows.clear(0)
  }
  expect([rows.read(0, 0, 1), rows.read(1, 0, 1)]).toEqual([0, 0])
})

describe('interned tuples', () => {
  test('lose their ids when unused, so that ids do not run out', () => {
    const { withField, use, fieldOf } = createTupleTable([0, 0])
    const kept = withField(0, 1, 7)
    use(kept, 1)
    const isLost = (_: unknown, value: number): boolean => fieldOf(withField(0, 0, value), 0) !== value
    expect(Array.from({ length: 70_000 }, isLost)).not.toContain(true)
    expect([fieldOf(kept, 0), fieldOf(kept, 1)]).toEqual([0, 7])
    expect(withField(0, 1, 7)).toBe(kept)
  })

  test('are not found under an id that they have lost', () => {
    const { withField, use, fieldOf } = createTupleTable([0, 0])
    for (let value = 1; value < 65_534; value++) withField(0, 0, value)
    withField(0, 1, 7)
    withField(0, 0, 65_534)
    // No id is left now, so all tuples lose theirs.
    withField(0, 0, 65_535)
    const again = withField(0, 1, 7)
    use(again, 1)
    withField(0, 0, 65_536)
    expect([fieldOf(again, 0), fieldOf(again, 1)]).toEqual([0, 7])
  })

  test('are rejected when all ids are in use', () => {
    const { withField, use } = createTupleTable([0])
    use(0, 1)
    expect(() => {
      for (let value = 1; value < 70_000; value++) use(withField(0, 0, value), 1)
    }).toThrow(RangeError)
  })
})

test('a compact order behaves like an array', () => {
  const rng = createRng(2, 0, 0, 'order')
  const order = createOrders(MEMBERS, { row: 4 })
  order.setStrided(3, 5)
  const array = Array.from({ length: MEMBERS }, (_, place) => (3 + 5 * place) % MEMBERS)
  expect([[...order], order.indexOf(8), order.at(MEMBERS)]).toEqual([array, 1, undefined])
  for (let step = 0; step < STEPS; step++) {
    const member = rng.below(MEMBERS)
    const place = array.indexOf(member)
    if (order.indexOf(member) !== place) throw new Error(`${member} is not at ${place}`)
    if (place >= 0) for (const one of [order, array]) one.splice(place, 1)
    else if (rng.below(2) === 0) for (const one of [order, array]) one.push(member)
    else {
      const put = rng.below(array.length + 1)
      for (const one of [order, array]) one.splice(put, 0, member)
    }
    const { length } = array
    expect([...order, order.length, order.at(0), order.at(length)].join()).toBe(
      [...array, length, array[0], undefined].join(),
    )
  }
})

test('a strided order skips removed members', () => {
  const order = createOrders(64, { row: 7 })
  order.setStrided(5, 27)
  const array = Array.from({ length: 64 }, (_, place) => (5 + 27 * place) % 64)
  const rng = createRng(3, 0, 0, 'order')
  while (array.length > 0) {
    const place = rng.below(array.length)
    const [member] = array.splice(place, 1)
    order.splice(place, 1)
    expect([...order]).toEqual(array)
    expect(order.indexOf(member as number)).toBe(-1)
    expect(array.map((other) => order.indexOf(other))).toEqual([...array.keys()])
  }
})

test.each([1, 2, 3, 4])('rows stay independent as more and more members differ (seed %i)', (seed) => {
  const { below } = createRng(seed, 0, 0, 'rows')
  const rows = createRows(MEMBERS, [0, 0])
  const arrays = new Map([0, 1, 2, MEMBERS - 1].map((row) => [row, new Array<number>(MEMBERS).fill(0)]))
  for (let step = 0; step < 90; step++) {
    for (const [row, array] of arrays) {
      const [member, value] = [below(MEMBERS), below(9)]
      if (step % 45 === 0) rows.clear(row)
      if (step % 45 === 0 || step === 40) {
        rows.fill(row, 1, value)
        array.fill(value)
      }
      rows.write(row, 1, member, value)
      array[member] = value
    }
    const held = [...arrays].map(([row, array]) => array.map((_, member) => rows.read(row, 1, member)))
    expect(held.join('\n')).toBe([...arrays.values()].join('\n'))
  }
})

describe('the members that differ from a row’s fill value', () => {
  test.each([17, 0, 1, 16, 256, 257])('are listed as long as there are at most 256: %i', (count) => {
    const rows = createRows(300, FIRST)
    const members = Array.from({ length: count }, (_, nth) => nth)
    rows.fill(2, 0, 5)
    for (const value of [6, 7]) for (const member of members) rows.write(2, 2, member, value)
    rows.write(2, 0, 299, 5)
    expect(rows.othersIn(2)).toEqual(count > 256 ? null : members)
  })

  test.each([1, 20])('are unknown for a row that was not filled since it was cleared: %i', (count) => {
    const rows = createRows(MEMBERS, FIRST)
    rows.fill(2, 0, 5)
    rows.clear(2)
    for (let member = 0; member < count; member++) rows.write(2, 0, member, 6)
    expect(rows.othersIn(2)).toBeNull()
  })
})

test('when ids run out, those in rows are kept and all others are reclaimed', () => {
  const rows = createRows(300, [0])
  const writeAll = (row: number, count: number, value: number): void => {
    for (let member = 0; member < count; member++) rows.write(row, 0, member, value)
  }
  // Five ids stay in use: the first, and those of −1 to −4. Row 1 keeps its fill value.
  for (const value of [-5, -1]) rows.fill(0, 0, value)
  rows.fill(1, 0, -2)
  writeAll(1, 300, -3)
  for (const value of [-6, -4]) writeAll(2, 1, value)
  rows.fill(3, 0, -7)
  writeAll(3, 2, -8)
  writeAll(4, 20, -9)
  for (const row of [3, 4]) rows.clear(row)
  let written = 0
  expect(() => {
    for (; written < 70_000; written++)
      rows.write(5 + Math.floor(written / 300), 0, written % 300, written + 1)
  }).toThrow(RangeError)
  expect(written).toBe(65_536 - 5)
  expect([0, 1, 2, 3, 4].map((row) => rows.read(row, 0, 0))).toEqual([-1, -3, -4, 0, 0])
})

test('filling a row with exceptions covers exactly that row', () => {
  const rows = createRows(MEMBERS, [0])
  for (const row of [1, 0]) {
    rows.write(row, 0, 3, 9)
    rows.fill(row, 0, 5 + row)
  }
  expect([rows.read(0, 0, MEMBERS - 1), rows.read(1, 0, 0)]).toEqual([5, 6])
})
