import { expect, test } from 'vitest'
import { LIVE } from '../../../src/sim/core/members/belief.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

const NODES = 4

/** How many members each node believes live at the end. */
function liveCounts(protocol, params, actions = []) {
  const scenario = scenarioOf({ protocol, nodes: NODES, params, actions })
  const trace = traceOf(scenario, play(scenario, 120))
  const frame = trace.firstFrame()
  trace.seek(frame, 120 * scenario.params.ticksPerRound - 1)
  return Array.from(
    { length: NODES },
    (_, node) => frame.beliefs.slice(node * NODES, (node + 1) * NODES).filter((one) => one === LIVE).length,
  )
}

test.each(['timestamps', 'heartbeats', 'swim', 'phi', 'redis', 'all-to-all', 'ring'])(
  'a %s cluster forms around a single seed',
  (protocol) => {
    expect(liveCounts(protocol, { seeds: 1 })).toEqual([4, 4, 4, 4])
  },
)

test('a single memberlist seed that restarts late stays alone, unlike one of two', () => {
  const outage = [
    { at: 200, kind: 'kill', node: 0 },
    { at: 1400, kind: 'restart', node: 0 },
  ]
  expect(liveCounts('swim', { dialect: 'memberlist', seeds: 1 }, outage)).toEqual([1, 3, 3, 3])
  expect(liveCounts('swim', { dialect: 'memberlist', seeds: 2 }, outage)).toEqual([4, 4, 4, 4])
})
