import { expect, test } from 'vitest'
import { createPooledCopier } from '../../../../src/sim/engine/fast/fast-host.ts'

test('a copy is unaffected by changes to the list and by later copies', () => {
  const copy = createPooledCopier()
  const list = new Float64Array(700)
  const copies = Array.from({ length: 8 }, (_, i) => copy(list.fill(i)))
  for (const [i, one] of copies.entries()) expect(one).toEqual(new Float64Array(700).fill(i))
  expect(copy(new Float64Array(5000).fill(9)), 'however long it is').toEqual(new Float64Array(5000).fill(9))
})

test('copies share a pool until it is full', () => {
  const copy = createPooledCopier()
  const rooms = [1, 2047, 1].map((length) => copy(new Float64Array(length)).buffer)
  expect(rooms.map((room) => room === rooms[0])).toEqual([true, true, false])
})
