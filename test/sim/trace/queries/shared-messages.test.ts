import { expect, test } from 'vitest'
import { hasSent } from '../../../../src/sim/trace/queries/shared-messages.ts'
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
