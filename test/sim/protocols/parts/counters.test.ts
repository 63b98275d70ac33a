import { expect, test } from 'vitest'
import { heartbeats } from '../../../../src/sim/protocols/heartbeats.ts'
import { mergeCounter, resumeHeartbeats } from '../../../../src/sim/protocols/parts/counters.ts'
import { isolatedNode } from '../../../support/isolated-node.ts'

test('after a restart with memory, the downtime does not count towards timeouts', () => {
  const node = isolatedNode(heartbeats, { nodes: 3, clockMs: 100 })
  const { state } = node
  state.heardMs.set([100, 70, 40])
  state.deadlineMs = 500
  node.at(1100)
  resumeHeartbeats(state, node.env, 1)
  expect([...state.heardMs]).toEqual([1100, 1070, 1040])
  expect(state.deadlineMs).toBe(1500)
})

test('a counter is accepted if it has grown and is within the skew limit', () => {
  const { state, env } = isolatedNode(heartbeats, { nodes: 2, params: { generation: true, maxFutureMs: 5 } })
  expect([6, 5, 5].map((count) => mergeCounter(state, 1, count, env.params, env))).toEqual([
    false,
    true,
    false,
  ])
})
