import { expect, test } from 'vitest'
import {
  addInterval,
  clearIntervals,
  emptyArrivals,
  meanMs,
  phiAt,
  recordArrival,
  variance,
} from '../../../../src/sim/protocols/phi/arrivals.ts'
import { phi } from '../../../../src/sim/protocols/phi.ts'
import { isolatedNode } from '../../../support/isolated-node.ts'

const rulesOf = (form: string) =>
  isolatedNode(phi, { nodes: 1, params: { form, estimateMs: 1001 } }).env.params

test('without any heartbeat, φ is 0 in Pekko and null in the other forms', () => {
  const forms = ['pekko', 'cassandra', 'chitchat']
  expect(forms.map((form) => phiAt(emptyArrivals(), 9000, rulesOf(form)))).toEqual([0, null, null])
  expect(variance(emptyArrivals())).toBe(0)
})

test('Pekko starts with two intervals, a quarter below and above the estimate', () => {
  const arrivals = emptyArrivals()
  recordArrival(arrivals, 5, rulesOf('pekko'))
  expect(arrivals.intervals).toEqual([751, 1251])
})

test('clearing the window resets it fully, and the mean is at least a microsecond', () => {
  const [arrivals, rules] = [emptyArrivals(), rulesOf('cassandra')]
  addInterval(arrivals, 700, rules)
  clearIntervals(arrivals)
  addInterval(arrivals, 0, rules)
  expect([meanMs(arrivals, rules), variance(arrivals)]).toEqual([0.001, 0])
})
