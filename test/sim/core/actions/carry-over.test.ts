import { expect, test } from 'vitest'
import { carryOverActions } from '../../../../src/sim/core/actions/carry-over.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { scenarioOf } from '../../../support/play.ts'

function carry(action: object, to: object, from: object = {}) {
  const before = scenarioOf({ nodes: 12, ...from, actions: [{ at: 40, ...action }] })
  const { retained, dropped } = carryOverActions(before, scenarioOf({ nodes: 12, ...to }), LOCAL_REGISTRY)
  expect(dropped).toEqual(retained.length === 0 ? before.actions : [])
  return retained[0] ?? null
}

test.each([
  [{ kind: 'kill', node: 4 }, 5, { node: 4 }],
  [{ kind: 'partition', members: '0-5' }, 5, { members: '0,1' }],
  [{ kind: 'partition', members: '0-5' }, 64, { members: '0-31' }],
  [{ kind: 'partition', members: '1,3,7' }, 5, { members: '1,3' }],
  [{ kind: 'partition', members: '1,3,7' }, 64, { members: '1,3,7' }],
  [{ kind: 'loss', percent: 20 }, 5, { from: '', to: '' }],
  [{ kind: 'loss', percent: 20, from: '0-5' }, 64, { from: '0-5' }],
])('%j applies to %i nodes', (action, nodes, expected) => {
  expect(carry(action, { nodes })).toMatchObject({ ...action, ...expected, at: 40 })
})

test.each([
  [{ kind: 'kill', node: 5 }, 5],
  [{ kind: 'partition', members: '7-9' }, 5],
  [{ kind: 'partition', members: '0-7' }, 5],
  [{ kind: 'partition', members: '0-5' }, 1],
  [{ kind: 'loss', percent: 20, from: '7' }, 5],
  [{ kind: 'drop', from: 0, seq: 1 }, 12],
])('%j does not apply to %i nodes', (action, nodes) => {
  expect(carry(action, { nodes })).toBeNull()
})

test('a fault keeps its round and its length under another protocol and time base', () => {
  const to = { protocol: 'swim', params: { ticksPerRound: 40 } }
  const carried = carry({ kind: 'freeze', node: 1, forTicks: 10 }, to, { params: { ticksPerRound: 20 } })
  expect(carried).toMatchObject({ at: 80, forTicks: 20 })
})

test('a write stays only with a protocol that stores keys', () => {
  const [write, store] = [{ kind: 'write', node: 1 }, { protocol: 'anti-entropy' }]
  expect(carry(write, store, store)).toMatchObject(write)
  expect(carry(write, { protocol: 'swim' }, store)).toBeNull()
})
