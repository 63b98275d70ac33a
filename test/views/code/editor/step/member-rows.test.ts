import { expect, test } from 'vitest'
import { sortVariables } from '../../../../../src/views/code/editor/step/member-rows.ts'

const sort = (value: unknown) => sortVariables([{ name: 'x', value }], 3)

test.each([
  ['an object', { 0: 5, 2: 7 }, [5, undefined, 7]],
  ['an empty object', {}, [undefined, undefined, undefined]],
  ['a Map with strings for ids', new Map([['1', 9]]), [undefined, 9, undefined]],
  ['a Set', new Set([2]), [undefined, undefined, true]],
  ['a list of times', [250, 500], [250, 500, undefined]],
  ['a list of counters', [0, 0, 1], [0, 0, 1]],
])('%s has a column for each member', (_, value, cells) => {
  expect(sort(value)).toEqual({ rows: [{ name: 'x', cells }], others: [] })
})

test.each([
  ['a number', 2],
  ['a list of ids', [2, 1]],
  ['a Map by sequence number', new Map([[41, 0]])],
  ['a record', { target: 1 }],
  ['a queue of updates', [{ id: 2 }, { id: 0 }]],
  ['a partial view', [{ member: 2 }, { member: 0 }]],
])('%s is not keyed by member', (_, value) => {
  expect(sort(value)).toEqual({ rows: [], others: [{ name: 'x', value }] })
})

test('beside a perMember list, only a list with an entry for every member is keyed by member', () => {
  const { rows, others } = sortVariables(
    [
      { name: 'heard', value: new Float64Array(3) },
      { name: 'histories', value: [{ last: 1 }, { last: 2 }, { last: 3 }] },
      { name: 'relays', value: [{ target: 2 }] },
      { name: 'intervals', value: [250, 250] },
    ],
    3,
  )
  expect(rows.map(({ name }) => name)).toEqual(['heard', 'histories[…].last'])
  expect(others.map(({ name }) => name)).toEqual(['relays', 'intervals'])
})

test('records have a row for each field, and an object shows the tables inside it', () => {
  expect(sort({ timeout: 9, seen: { 1: { at: 4, beat: 2 } } })).toEqual({
    rows: [
      { name: 'x.seen[…].at', cells: [undefined, 4, undefined] },
      { name: 'x.seen[…].beat', cells: [undefined, 2, undefined] },
    ],
    others: [{ name: 'x.timeout', value: 9 }],
  })
})
