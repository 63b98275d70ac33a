import { expect, test } from 'vitest'
import { joinSeed } from '../../../../src/sim/protocols/swim/push-pull.ts'
import { STATUS_DEAD } from '../../../../src/sim/protocols/swim/state.ts'
import { knows, memberOf } from '../../../support/member.ts'

test('in the paper an isolated member contacts a seed, preferring an unknown one', () => {
  const member = memberOf({ nodes: 4 })
  for (const other of [1, 2]) knows(member, other, 0, STATUS_DEAD)
  const called = (...seeds: number[]) =>
    joinSeed(member.state, member.settings, { ...member.env, seeds })[0]?.to
  expect([called(1), called(1, 2, 3), called(3, 2, 1)]).toEqual([1, 3, 3])
})
