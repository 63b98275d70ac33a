import { expect, test } from 'vitest'
import { silencesOf } from '../../../../src/sim/trace/queries/silences.ts'
import { traceBy } from '../../../support/handwritten-trace.ts'

/** Node 1 hears of node 0 at 3 and 12, notes something between, and ends at 15; node 2 hears of it at 25. */
const trace = traceBy(
  (pen) => {
    pen.tick(0).up(0).learn(0, 5).up(1).up(2)
    pen.tick(3).deliver(0, 0, 1).learn(0, 5).learn(2, 9).note(0, 1, 70).note(0, 0, 8)
    pen.tick(7).wake(1).note(0, 1, 71)
  },
  (pen) => pen.tick(11).wake(1).note(0, 1, 72).tick(12).deliver(0, 1, 1).learn(0, 6).tick(15).down(1).up(1),
  (pen) => pen.tick(25).deliver(0, 2, 2).learn(0, 7),
)
const ofNode0 = (from: number, to: number, until: number) => silencesOf(trace, { from, to }, 0, until)

test('a silent interval runs between two heartbeats or two notes', () => {
  expect(ofNode0(0, 2, 15).get(1)).toEqual([
    { fromTick: 3, heardTick: 3, notes: [8, 70] },
    { fromTick: 7, heardTick: 3, notes: [8, 71] },
    { fromTick: 11, heardTick: 3, notes: [8, 72] },
    { fromTick: 12, heardTick: 12, notes: [8, 72] },
  ])
})

test('an ended observer has no intervals, and a heartbeat at the position itself is excluded', () => {
  expect([...ofNode0(0, 3, 100).keys()]).toEqual([0, 2])
  expect(ofNode0(0, 3, 25).has(2)).toBe(false)
  expect(ofNode0(0, 2, 26).has(2), 'that is in a later round').toBe(false)
  expect(ofNode0(0, 3, 12).get(1)).toHaveLength(3)
})

test('notes from before the rounds read are unknown', () => {
  expect(ofNode0(1, 2, 15).get(1)).toEqual([{ fromTick: 12, heardTick: 12, notes: [] }])
})
