import { expect, test } from 'vitest'
import { activeFaultsOf } from '../../../src/sim/core/actions/active-fault.ts'
import { FAULTS } from '../../../src/sim/faults/registry.ts'
import { scenarioOf } from '../../support/play.ts'

const LASTING = [
  ...[1, 2].flatMap((node) => ['freeze', 'slow', 'offset', 'drift'].map((kind) => ({ at: 10, kind, node }))),
  ...['loss', 'garble'].map((kind) => ({ at: 10, kind, from: '0-3', to: '0-3' })),
]

/** Returns the active faults that an action on node 1 ends. */
function endedBy(kind: string): readonly string[] {
  const { actions } = scenarioOf({ nodes: 4, actions: [...LASTING, { at: 20, kind, node: 1 }] })
  const ended = activeFaultsOf(actions, FAULTS).filter(({ from, until }) => from === 10 && until === 20)
  return ended.map(({ action }) => `${action.kind} ${action.node ?? ''}`.trim())
}

test.each([
  ['kill', ['freeze 1']],
  ['crash', ['freeze 1']],
  ['restart', ['freeze 1']],
  ['freeze', ['freeze 1']],
  ['thaw', ['freeze 1']],
  ['slow', ['slow 1']],
  ['sync', ['offset 1', 'drift 1']],
])('%s ends %s', (kind, ended) => {
  expect(endedBy(kind)).toEqual(ended)
})
