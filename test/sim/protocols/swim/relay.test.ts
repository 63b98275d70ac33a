import { expect, test } from 'vitest'
import { messageTo, PING_REQ, type SwimBody } from '../../../../src/sim/protocols/swim/messages.ts'
import { handlePingReq, sendNacks } from '../../../../src/sim/protocols/swim/probe.ts'
import { memberOf } from '../../../support/member.ts'

test('a helper drops an expired ping-req', () => {
  const { state, settings, env } = memberOf({ nodes: 3, params: { acquainted: true } })
  handlePingReq(
    state,
    1,
    messageTo(state, 0, PING_REQ, { target: 2 }, [], settings).body as SwimBody,
    settings,
    env,
  )
  const kept = [999, 1000].map((tick) => [sendNacks(state, settings, { ...env, tick }), state.relays.length])
  expect(kept).toEqual([
    [[], 1],
    [[], 0],
  ])
})
