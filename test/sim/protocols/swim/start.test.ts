import { expect, test } from 'vitest'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { memberOf } from '../../../support/member.ts'

test('a timer is set for the shortest interval, and none for zero', () => {
  const [off, on] = [0, 1].map((ms) => {
    const { state } = memberOf({ nodes: 2, params: { dialect: 'serf', pushPullMs: ms, reconnectMs: ms } })
    return [state.pushPullTick, state.reconnectTick]
  })
  expect({ off, on }).toEqual({ off: [NEVER, NEVER], on: [1, 1] })
})

test('only Serf reconnects', () => {
  expect(memberOf({ nodes: 2, params: { dialect: 'memberlist', reconnectMs: 5 } }).state.reconnectTick).toBe(
    NEVER,
  )
})
