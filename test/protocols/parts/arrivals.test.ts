import { expect, test } from 'vitest'
import {
  addInterval,
  arrive,
  forgetIntervals,
  meanMs,
  noArrivals,
  phiAt,
  variance,
} from '../../../src/protocols/parts/arrivals.ts'
import { phi } from '../../../src/protocols/phi.ts'
import { alone } from '../../support/alone.ts'

const rulesOf = (form: string) => alone(phi, { nodes: 1, params: { form, estimateMs: 1001 } }).env.params

test('of one that was never heard of Pekko thinks no ill, and the others can say nothing', () => {
  const forms = ['pekko', 'cassandra', 'chitchat']
  expect(forms.map((form) => phiAt(noArrivals(), 9000, rulesOf(form)))).toEqual([0, null, null])
  expect(variance(noArrivals())).toBe(0)
})

test('Pekko begins with two intervals, each a whole quarter away from the estimate', () => {
  const arrivals = noArrivals()
  arrive(arrivals, 5, rulesOf('pekko'))
  expect(arrivals.intervals).toEqual([751, 1251])
})

test('forgotten intervals leave nothing behind, and a mean is a microsecond at least', () => {
  const [arrivals, rules] = [noArrivals(), rulesOf('cassandra')]
  addInterval(arrivals, 700, rules)
  forgetIntervals(arrivals)
  addInterval(arrivals, 0, rules)
  expect([meanMs(arrivals, rules), variance(arrivals)]).toEqual([0.001, 0])
})
