/** Synthetic traces, for cases that the current engines do not produce. */
import { describe, expect, test } from 'vitest'
import { pathTo } from '../../../../src/sim/trace/queries/gossip-path.ts'
import { spreadOf } from '../../../../src/sim/trace/queries/infection.ts'
import { type Pen, traceBy } from '../../../support/handwritten-trace.ts'

const begin = (pen: Pen): unknown => pen.tick(0).up(0).learn(0, 5).send(1, 0, 3).up(1).up(2)

describe('the chain of messages', () => {
  test('ends unexplained at a message with a stamp that the sending process never had', () => {
    const trace = traceBy((pen) => {
      begin(pen)
      pen.tick(3).deliver(0, 0, 1).learn(0, 5)
      pen.tick(4).down(1).up(1).send(2, 0, 6)
      pen.tick(6).deliver(1, 0, 2).learn(0, 5)
    })
    expect(pathTo(trace, 2, 0, 10)).toMatchObject({ end: 'unexplained', origin: 1, originTick: -1 })
    expect(pathTo(trace, 2, 0, 10)?.hops).toHaveLength(1)
  })

  test('ends unexplained at a message that was read but never sent', () => {
    const trace = traceBy((pen) => {
      begin(pen)
      pen.tick(3).deliver(0, 4, 1).learn(0, 5)
    })
    expect(pathTo(trace, 1, 0, 10)).toEqual({
      stamp: 5,
      end: 'unexplained',
      origin: 0,
      originTick: -1,
      hops: [{ from: 0, to: 1, seq: 4, kind: -1, sentTick: -1, deliveredTick: 3 }],
    })
    expect(spreadOf(trace, 0, 5, 10).infections[1]).toMatchObject({
      from: 0,
      seq: 4,
      kind: -1,
      sentTick: -1,
      parent: null,
      hops: null,
    })
  })

  test('names the delivery that brought the stamp when a message arrives twice', () => {
    const trace = traceBy((pen) => {
      begin(pen)
      pen.tick(3).deliver(0, 0, 1).learn(0, 5)
      pen.tick(7).deliver(0, 0, 1)
    })
    expect(pathTo(trace, 1, 0, 10)?.hops).toEqual([
      { from: 0, to: 1, seq: 0, kind: 0, sentTick: 0, deliveredTick: 3 },
    ])
  })

  test('gives the tick at which a message was read, however long its receiver was paused', () => {
    const late = traceBy(
      begin,
      () => {},
      () => {},
      (pen) => pen.tick(37).deliver(0, 0, 1).learn(0, 5),
    )
    expect(pathTo(late, 1, 0, 40)?.hops).toMatchObject([{ sentTick: 0, deliveredTick: 37 }])
    expect(spreadOf(late, 0, 5, 40).infections[1]).toMatchObject({ hops: 1, sentTick: 0, tick: 37 })
    expect(spreadOf(late, 0, 5, 37).infections[1], 'not before it was read').toBeNull()
  })

  test('begins where a node knew the member without a message', () => {
    const given = traceBy((pen) =>
      pen.tick(0).up(0).up(1).learn(0, 5).send(2, 0, 3).tick(3).deliver(1, 0, 2).learn(0, 5),
    )
    expect(pathTo(given, 2, 0, 10)).toMatchObject({ end: 'whole', origin: 1, originTick: 0 })
    expect(spreadOf(given, 0, 5, 10).infections[2]).toMatchObject({ hops: null, from: 1 })
    expect(spreadOf(given, 0, 5, 10).infections[1]).toMatchObject({
      from: -1,
      seq: -1,
      kind: -1,
      sentTick: -1,
      parent: null,
      hops: null,
    })
  })
})

describe('the spread of a stamp', () => {
  test('counts a node that received a newer one, and names the sender', () => {
    const trace = traceBy((pen) => {
      begin(pen)
      pen.tick(2).wake(0).learn(0, 9).send(2, 1, 4)
      pen.tick(4).deliver(0, 1, 2).learn(0, 9)
    })
    const { infections, first } = spreadOf(trace, 0, 5, 10)
    expect(first).toMatchObject({ node: 0, tick: 0, stamp: 5 })
    expect(infections[2]).toMatchObject({ stamp: 9, hops: 1 })
    expect(infections[1], 'its message is lost').toBeNull()
  })

  test('can be queried for the next stamp before it exists', () => {
    const trace = traceBy(begin, (pen) => pen.tick(10).wake(0).learn(0, 15))
    expect(spreadOf(trace, 0, 6, 10).first).toBeNull()
    expect(spreadOf(trace, 0, 6, 11).first).toMatchObject({ node: 0, tick: 10, stamp: 15 })
  })
})
