import { expect, test } from 'vitest'
import { createRng } from '../../../../src/sim/core/math/rng.ts'
import { createOrders } from '../../../../src/sim/protocols/compact/probe-order.ts'
import type { ProbeOrder } from '../../../../src/sim/protocols/swim/by-member.ts'

const upTo = (count: number): number[] => [...Array(count).keys()]
const round = (nodes: number, first: number, stride: number): number[] =>
  upTo(nodes).map((place) => (first + place * stride) % nodes)

/** Returns the results of every query on an order. */
const answersOf = (order: ProbeOrder, nodes: number): string =>
  [
    [...order],
    order.copy?.() ?? order,
    order.length,
    upTo(nodes + 1).map((place) => order.at(place)),
    upTo(nodes).map((member) => order.indexOf(member)),
  ].join('\n')

test.each([13, 1, 2, 3, 8, 21, 34])(
  'an order of %i cycles with any stride that visits every member',
  (nodes) => {
    const order = createOrders(nodes, { row: nodes - 1 })
    for (let stride = 1; stride <= nodes; stride++) {
      const array = round(nodes, stride - 1, stride)
      if (new Set(array).size < nodes) continue
      order.setStrided(stride - 1, stride)
      expect(answersOf(order, nodes)).toBe(answersOf(array, nodes))
    }
  },
)

test.each(upTo(8))('the orders of adjacent nodes behave like independent arrays (seed %i)', (seed) => {
  const nodes = 7
  const { below } = createRng(seed, 0, 0, 'orders')
  const current = { row: 0 }
  const order = createOrders(nodes, current)
  const arrays = upTo(nodes).map((): number[] => [])
  for (let step = 0; step < 200; step++) {
    current.row = below(nodes)
    const array = arrays[current.row] as number[]
    const missing = upTo(nodes).filter((member) => !array.includes(member))
    const what = below(6)
    if (what === 0) {
      const [first, stride] = [below(nodes), 1 + below(nodes - 1)]
      order.setStrided(first, stride)
      array.splice(0, nodes, ...round(nodes, first, stride))
    } else if (what === 1 && missing[0] !== undefined)
      expect(order.push(missing[0])).toBe(array.push(missing[0]))
    else {
      const place = below(array.length + 1)
      const removed = Math.min(array.length - place, what < 4 ? 1 : below(3))
      const put = what < 4 ? [] : missing.slice(0, below(3))
      for (const one of [order, array]) one.splice(place, removed, ...put)
    }
    expect(answersOf(order, nodes)).toBe(answersOf(array, nodes))
  }
})

test('one member can replace another in a strided order', () => {
  const order = createOrders(4, { row: 1 })
  order.setStrided(0, 1)
  order.splice(0, 1)
  order.splice(1, 1, 0)
  expect([...order]).toEqual([1, 0, 3])
})
