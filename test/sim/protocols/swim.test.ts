import { expect, test } from 'vitest'
import { applyUpdate } from '../../../src/sim/protocols/swim/apply-update.ts'
import { GOSSIP, PUSH_PULL } from '../../../src/sim/protocols/swim/messages.ts'
import { aliveUpdate } from '../../../src/sim/protocols/swim/update.ts'
import { memberOf } from '../../support/member.ts'

test.each([
  [32, 12],
  [33, 6],
])('among %i, a push-pull that is due every millisecond runs %i times in twelve', (nodes, times) => {
  const member = memberOf({ nodes, params: { acquainted: true, pushPullMs: 1 } })
  member.beginPeriod()
  expect(member.advance(12).filter(({ kind }) => kind === PUSH_PULL)).toHaveLength(times)
})

test('a member with queued updates wakes for gossip, however short the interval', () => {
  const member = memberOf({ nodes: 4, params: { acquainted: true, gossipIntervalMs: 1, gossipNodes: 1 } })
  member.state.gossipTick = 1
  applyUpdate(member.state, aliveUpdate(1, 1, 0, 0), member.settings, member.env)
  member.beginPeriod()
  expect(member.advance(2).map(({ kind }) => kind)).toEqual([GOSSIP, GOSSIP])
})
