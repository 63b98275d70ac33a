import { expect, test } from 'vitest'
import {
  accusersAt,
  appendMember,
  compactColumns,
  NOBODY,
  removeSuspicionAt,
  type SuspicionColumns,
  suspicionIndex,
} from '../../../../src/sim/protocols/compact/suspicions.ts'

function columnsOf(...members: number[]): SuspicionColumns {
  const columns = compactColumns(undefined, 2)
  for (const member of members) appendMember(columns, member)
  columns.numbers.set(members.flatMap((member) => [member, member, member]))
  columns.accusers.set(members.flatMap((member) => [member, member]))
  return { ...columns, count: members.length }
}

test('an unsuspected member has no index, not even in the spare capacity', () => {
  const columns = columnsOf(5, 7)
  expect([7, 7, 5, 6, 0].map((member) => suspicionIndex(columns, member))).toEqual([1, 1, 0, -1, -1])
  expect(suspicionIndex(undefined, 5)).toBe(-1)
})

test('the used range starts at the first remaining suspicion', () => {
  const columns = columnsOf(5, 6, 7, 8)
  const begins = [1, 0, 3, 2].map((place) => {
    removeSuspicionAt(columns, place)
    return columns.begin
  })
  expect(begins).toEqual([0, 2, 2, 4])
})

test('compacting removes the gaps and leaves a spare capacity of 50 % plus four', () => {
  const columns = columnsOf(5, 6, 7, 8)
  for (const place of [1, 3]) removeSuspicionAt(columns, place)
  const { members, numbers, accusers, begin, end, count } = compactColumns(columns, 2)
  expect([begin, end, count]).toEqual([0, 2, 2])
  expect([members, accusers, numbers].map((column) => column.join(''))).toEqual([
    '5700000',
    '55770000000000',
    '555777000000000000000',
  ])
})

test('one suspicion’s accusers end where the next one’s begin', () => {
  const accusers = Uint16Array.of(1, 2, 3, NOBODY, 5, 6)
  expect([0, 2, 4].map((first) => accusersAt(accusers, first, 2))).toEqual([[1, 2], [3], [5, 6]])
})
