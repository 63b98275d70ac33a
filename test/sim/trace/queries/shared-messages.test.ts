import { expect, test } from 'vitest'
import { INDEXED_ROUNDS } from '../../../../src/sim/trace/derived.ts'
import { hasSent, sharedDeliveries } from '../../../../src/sim/trace/queries/shared-messages.ts'
import { type Pen, traceBy } from '../../../support/handwritten-trace.ts'

const begin = (pen: Pen): Pen => pen.tick(0).up(0).send(1, 0, 3).up(1).up(2)

test('a message is in both runs if sender, receiver and tick match', () => {
  const trace = traceBy(
    (pen) => begin(pen),
    (pen) => pen.tick(14).wake(2).send(0, 0, 17),
  )
  const has = (from: number, to: number, sentTick: number) => hasSent(trace, { from, to, sentTick })
  expect([has(0, 1, 0), has(2, 0, 14)]).toEqual([true, true])
  expect([has(1, 0, 0), has(0, 2, 0), has(0, 1, 1), has(2, 0, 4), has(2, 0, 24)]).toEqual(
    Array(5).fill(false),
  )
})

test('the shared fraction of two runs’ deliveries counts each once', () => {
  const one = traceBy(
    (pen) => begin(pen).tick(3).deliver(0, 0, 1).tick(5).deliver(0, 1, 2),
    (pen) => pen.tick(12).deliver(1, 0, 0),
  )
  const other = traceBy(
    (pen) => begin(pen).tick(3).deliver(0, 7, 1).tick(6).deliver(0, 8, 2),
    (pen) => pen.tick(12).deliver(1, 0, 0).deliver(1, 1, 0),
  )
  const share = (from: number, position: number) => [
    sharedDeliveries(one, other, from, position),
    sharedDeliveries(other, one, from, position),
  ]
  expect(share(0, 10)).toEqual([1 / 3, 1 / 3])
  expect(share(0, 20)).toEqual([2 / 5, 2 / 5])
  expect(share(0, 12), 'what is read at the position is not read yet').toEqual([1 / 3, 1 / 3])
  expect(share(4, 12)).toEqual([0, 0])
  expect(share(3, 4)).toEqual([1, 1])
  expect(share(7, 12), 'nothing was read').toEqual([null, null])
})

test('equal deliveries are matched one to one, within the indexed rounds', () => {
  const reading = (seqs: readonly number[]) =>
    traceBy((pen) => seqs.reduce((next, seq) => next.deliver(0, seq, 1), pen.tick(3)))
  const shareAt = (position: number) => sharedDeliveries(reading([0, 1, 2]), reading([0, 1]), 0, position)
  expect([10 * INDEXED_ROUNDS, 10 * INDEXED_ROUNDS + 1].map(shareAt)).toEqual([2 / 3, null])
  expect(sharedDeliveries(reading([0]), traceBy(), 0, 10)).toBe(0)
})
