import { describe, expect, test } from 'vitest'
import { DEAD, LIVE, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import { LINK_COPY, MANUAL_COPY } from '../../../../src/sim/core/records/event.ts'
import { lanesOf } from '../../../../src/sim/trace/queries/lanes.ts'
import { traceBy, WRITTEN_BYTES } from '../../../support/handwritten-trace.ts'

const trace = traceBy(
  (pen) => {
    pen.tick(0).up(0).learn(0, 5).learn(1, 3).judge(1, UNKNOWN, LIVE).send(1, 0, 3, 2).up(1).up(2)
    pen.tick(2).moved(0, 0, 1, 12).copied(0, MANUAL_COPY, 1, 14)
    pen.tick(4).wake(1).send(2, 0, 8)
    pen.tick(8).drop(1, 0, 2, 17)
  },
  (pen) => {
    pen.tick(12).deliver(0, 0, 1).learn(0, 5).judge(0, UNKNOWN, DEAD)
    pen.tick(15).down(2, 1)
  },
  () => {},
  (pen) => pen.tick(34).deliver(0, LINK_COPY, 1).tick(36).wake(0),
)

describe('the lanes of a round', () => {
  test('list the nodes’ steps with their effects', () => {
    const { steps } = lanesOf(trace, 0)
    expect(steps.map(({ kind, node, tick, order }) => `${order} ${tick} ${kind} ${node}`)).toEqual([
      '0 0 up 0',
      '1 0 up 1',
      '2 0 up 2',
      '3 4 wake 1',
    ])
    expect(steps[0]).toMatchObject({
      // A node learns its own stamp without a message.
      reason: 0,
      from: -1,
      seq: -1,
      learned: 1,
      judged: [{ subject: 1, from: UNKNOWN, to: LIVE }],
      sent: [{ to: 1, seq: 0, dueTick: 3, kind: 2, bytes: WRITTEN_BYTES, isStream: false }],
    })
    const [read, ended] = lanesOf(trace, 1).steps
    expect(read).toMatchObject({ kind: 'deliver', node: 1, from: 0, seq: 0, learned: 1, sent: [] })
    expect(ended).toMatchObject({ kind: 'down', node: 2, reason: 1 })
  })

  test('also list lost, rescheduled and duplicated messages', () => {
    const { losses, diversions } = lanesOf(trace, 0)
    expect(losses).toEqual([{ tick: 8, from: 1, seq: 0, to: 2, reason: 17 }])
    expect(diversions).toEqual([
      { from: 0, seq: 0, to: 1, dueTick: 12 },
      { from: 0, seq: MANUAL_COPY, to: 1, dueTick: 14 },
    ])
  })
})
