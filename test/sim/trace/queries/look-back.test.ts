import { describe, expect, test } from 'vitest'
import { LINK_COPY } from '../../../../src/sim/core/records/event.ts'
import { isOffsetBefore } from '../../../../src/sim/trace/event-offset.ts'
import { findLearned, findSent, nodeStepsOf } from '../../../../src/sim/trace/queries/look-back.ts'
import { traceBy } from '../../../support/handwritten-trace.ts'

/** Node 0 sends twice; node 1 reads the first, ends, and restarts. */
const trace = traceBy(
  (pen) => pen.tick(0).up(0).learn(0, 5).send(1, 0, 12, 2).send(2, 1, 13).up(1),
  (pen) => pen.tick(12).deliver(0, 0, 1).learn(0, 5).tick(15).down(1).up(1),
)
const later = { round: 1, at: 0 }

describe('a backward search finds', () => {
  test('the sending of a message, also from its duplicate', () => {
    const sent = { tick: 0, offset: { round: 0, at: 6 }, kind: 2 }
    expect([findSent(trace, 0, 0, later), findSent(trace, 0, LINK_COPY, later)]).toEqual([sent, sent])
    expect(findSent(trace, 0, 1, later)).toEqual({ tick: 0, offset: { round: 0, at: 10 }, kind: 0 })
  })

  test('no message that has not been sent', () => {
    expect([findSent(trace, 0, 7, later), findSent(trace, 1, 0, later)]).toEqual([null, null])
    expect(findSent(trace, 0, 0, { round: 0, at: 6 })).toBeNull()
  })

  test('how a node learned a stamp since it last started', () => {
    const learned = { tick: 12, offset: { round: 1, at: 5 }, from: 0, seq: 0 }
    expect(findLearned(trace, 1, 0, 5, { round: 1, at: 10 })).toEqual(learned)
    expect(findLearned(trace, 1, 0, 6, { round: 1, at: 10 }), 'another stamp').toBeNull()
    expect(findLearned(trace, 1, 0, 5, { round: 1, at: 12 }), 'that was its former self').toBeNull()
    expect(findLearned(trace, 0, 0, 5, later)).toMatchObject({ from: -1, seq: -1, tick: 0 })
  })
})

test('a node’s steps are its own actions, each ending at the next step of any node', () => {
  const steps = traceBy((pen) => {
    pen.tick(0).up(0).learn(0, 5).up(1)
    pen.tick(3).drop(0, 0, 1).froze(1).resumed(1).wake(1).learn(1, 5).down(0)
  })
  expect(nodeStepsOf(steps, 0, 0)).toEqual([
    { start: 2, end: 6, tick: 0, isBound: true },
    { start: 18, end: 19, tick: 3, isBound: true },
  ])
  expect(nodeStepsOf(steps, 0, 1)).toEqual([
    { start: 6, end: 9, tick: 0, isBound: true },
    { start: 14, end: 18, tick: 3, isBound: false },
  ])
  expect(nodeStepsOf(steps, 1, 1)).toEqual([])
})

test('offsets are ordered by round and then by word', () => {
  const offsets = [
    [0, 9],
    [1, 2],
    [1, 3],
  ].map(([round = 0, at = 0]) => ({ round, at }))
  const actual = offsets.map((one) => offsets.map((other) => isOffsetBefore(one, other)))
  expect(actual).toEqual([
    [false, true, true],
    [false, false, true],
    [false, false, false],
  ])
})
